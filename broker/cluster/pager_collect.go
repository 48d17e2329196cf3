package cluster

// A page is deleted when the older of the two snapshots has dropped it, by the same rule as the entries of the log.

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

const (
	collectInterval = 5 * time.Second
	// sweepInterval is how long a page may stay that a slow replica has stored after its deletion.
	sweepInterval = time.Hour
)

// collect deletes pages, and looks for lost pages that have come back, until ctx ends.
func (r *Replica) collect(ctx context.Context) {
	tick := time.NewTicker(collectInterval)
	defer tick.Stop()
	for {
		select {
		case <-r.collectable:
		case <-tick.C:
			r.retryLostPage(ctx)
		case <-ctx.Done():
			return
		}
		for _, step := range []func(context.Context) error{r.sweep, r.deleteGarbage} {
			if err := step(ctx); err != nil && ctx.Err() == nil {
				r.faults.warn("cannot delete pages; trying again", "error", err)
			}
		}
	}
}

// sweep lists all pages if r.garbage may lack some.
func (r *Replica) sweep(ctx context.Context) error {
	r.mu.Lock()
	if !r.collects() || r.state.tableOf(r.index.Older) != 0 || time.Since(r.sweptAt) < sweepInterval {
		r.mu.Unlock()
		return nil
	}
	older := r.state.tables[0]
	r.sweptAt = time.Now()
	r.mu.Unlock()
	names, err := r.store.ListPages(ctx)
	var dropped []pages.ID
	for _, name := range names {
		if id, isPage := pages.ParseName(name); isPage && older.HasDropped(id) {
			dropped = append(dropped, id)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.addGarbage(dropped)
	if err != nil {
		r.sweptAt = time.Time{}
	}
	return err
}

func (r *Replica) deleteGarbage(ctx context.Context) error {
	r.mu.Lock()
	ids := pages.Sorted(r.garbage)
	for table := range r.exports {
		ids = slices.DeleteFunc(ids, table.Needs)
	}
	r.mu.Unlock()
	return pages.Each(ids, func(id pages.ID) error {
		err := r.store.DeletePage(ctx, id.String())
		if err == nil {
			r.mu.Lock()
			defer r.mu.Unlock()
			delete(r.garbage, id)
		}
		return err
	})
}

// The caller of these methods holds r.mu.

// collects reports whether deleting is this replica's job. A replica that stands by does not know which pages the
// backups of the other one need, although it may append entries and order checkpoints.
func (r *Replica) collects() bool {
	return r.appendedLastClientRequest || (r.answeredLastBatch || r.orderedLastCheckpoint) && !r.state.mayBeExported()
}

// mayBeExported reports whether a client may be making a backup. A [Move] does not renew its lease meanwhile.
func (s *state) mayBeExported() bool {
	for _, c := range s.Sessions {
		if c.System == "" {
			return true
		}
	}
	return s.users() > 0
}

// isOfClient reports whether the request has an open session that is not a replica's own.
func (s *state) isOfClient(r protocol.Request) bool {
	c := s.Sessions[r.Client]
	return c != nil && c.Lease != expiryLease
}

func (r *Replica) addGarbage(ids []pages.ID) {
	for _, id := range ids {
		r.garbage[id] = true
	}
}

// dropTablesBefore takes the index of the older snapshot's table, or -1.
func (r *Replica) dropTablesBefore(older int) {
	s := r.state
	for i := range older {
		if r.collects() {
			r.addGarbage(s.tables[i].Without(s.tables[i+1]))
		} else {
			r.sweptAt = time.Time{}
		}
	}
	s.tables = slices.Delete(s.tables, 0, max(older, 0))
	r.collectable.raise()
}

// keepPages keeps this replica from deleting the pages of the current state until ctx ends.
func (r *Replica) keepPages(ctx context.Context) {
	table := r.state.Pages
	if table == nil {
		return
	}
	r.exports[table]++
	context.AfterFunc(ctx, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.exports[table]--
		if r.exports[table] == 0 {
			delete(r.exports, table)
		}
	})
}
