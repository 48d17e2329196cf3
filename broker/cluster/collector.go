package cluster

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// The servers keep two snapshots, and a replica may have to start from either. So a page may be deleted when the older
// snapshot has dropped it; no later checkpoint can need it again. Only deleteGarbage deletes the pages of checkpoints,
// and only if all of these hold:
//
//  1. The index that it has just read names, as the older snapshot, a checkpoint of this replica's own state.
//  2. That checkpoint has dropped the page.
//  3. No backup, check or query that this replica is answering needs the page.
//
// The first rule is for a replica that was frozen. Meanwhile the servers may have got another broker, or an earlier
// copy of this one, and by the replica's old tables their pages would look dropped.
//
// The rest of this file only finds candidates, and only in the replica that knows the running backups; see
// [role.deletesPages]. No later backup needs a candidate, so a replica may still delete them after it has lost that
// role. But if a replica takes over and deletes a page of the other one's backup, that backup starts again.

const (
	collectInterval = 5 * time.Second
	// sweepInterval is how long a page may stay that a slow replica has stored after its deletion.
	sweepInterval = time.Hour
	// deletesPerIndex is the number of pages that are deleted after one read of the index. A replica can freeze after
	// any check, so this bounds the pages that it deletes by an outdated index.
	deletesPerIndex = 16
)

// A collector is the part of a replica that deletes pages.
type collector struct {
	*shared
	pager *pager
	due   signal // the index was read

	// mu guards the rest.
	garbage map[pages.ID]bool    // the candidates for deleteGarbage
	sweptAt time.Time            // when it has last listed all pages, or zero if garbage may lack some
	readers map[*pages.Table]int // the number of long answers that read each table
}

// sweep lists all pages if c.garbage may lack some.
func (c *collector) sweep(ctx context.Context) error {
	c.mu.Lock()
	knowsOlder := c.pager.tables.find(c.pager.index.Older) == 0
	if !c.role.deletesPages(c.state) || !knowsOlder || time.Since(c.sweptAt) < sweepInterval {
		c.mu.Unlock()
		return nil
	}
	older := c.pager.tables[0]
	c.sweptAt = time.Now()
	c.mu.Unlock()
	names, err := c.log.ListPages(ctx)
	var dropped []pages.ID
	for _, name := range names {
		if id, isPage := pages.ParseName(name); isPage && older.HasDropped(id) {
			dropped = append(dropped, id)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.addGarbage(dropped)
	if err != nil {
		c.sweptAt = time.Time{}
	}
	return err
}

func (c *collector) deleteGarbage(ctx context.Context) error {
	c.mu.Lock()
	candidates := pages.Sorted(c.garbage)
	for table := range c.readers { // a later reader has a table that has dropped all of them
		candidates = slices.DeleteFunc(candidates, table.Needs)
	}
	c.mu.Unlock()
	for ids := range slices.Chunk(candidates, deletesPerIndex) {
		older, err := c.readOlderTable(ctx)
		if older == nil {
			return err
		}
		err = pages.Each(ids, func(id pages.ID) error {
			if !older.HasDropped(id) { // the candidate is of a state that was replaced meanwhile
				return nil
			}
			return c.log.DeletePage(ctx, id.String())
		})
		if err != nil {
			return err
		}
		c.mu.Lock()
		for _, id := range ids {
			delete(c.garbage, id)
		}
		c.mu.Unlock()
	}
	return nil
}

// readOlderTable returns the table of the servers' older snapshot, or nil if that is no checkpoint of this state.
func (c *collector) readOlderTable(ctx context.Context) (*pages.Table, error) {
	index, err := c.log.Snapshots(ctx)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := c.pager.tables.find(index.Older); i >= 0 {
		return c.pager.tables[i], nil
	}
	return nil, nil // the replica is behind, or the servers have another broker
}

// The caller of these methods holds c.mu.

// reset follows the replacement of the state.
func (c *collector) reset() {
	clear(c.garbage)
	c.sweptAt = time.Time{}
}

func (c *collector) addGarbage(ids []pages.ID) {
	for _, id := range ids {
		c.garbage[id] = true
	}
}

// addDropped takes the tables through the older snapshot's table, and adds the pages that each has dropped.
func (c *collector) addDropped(passed tableList) {
	for i := 1; i < len(passed); i++ {
		if c.role.deletesPages(c.state) {
			c.addGarbage(passed[i-1].Without(passed[i]))
		} else { // if it gets that job, the other replica may have left these pages
			c.sweptAt = time.Time{}
		}
	}
	c.due.raise()
}

// keepPages keeps this replica from deleting the pages of the current state until ctx ends.
func (c *collector) keepPages(ctx context.Context) {
	table := c.state.Pages
	if table == nil {
		return
	}
	c.readers[table]++
	context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.readers[table]--
		if c.readers[table] == 0 {
			delete(c.readers, table)
		}
	})
}

// isPrompt reports whether this replica deletes the pages that a checkpoint drops, and nothing holds that up.
func (c *collector) isPrompt() bool {
	return c.role.deletesPages(c.state) && !c.sweptAt.IsZero() && len(c.readers) == 0
}

// isDone reports whether waiting frees no more space: all garbage is deleted, or a backup may keep it for long.
func (c *collector) isDone() bool { return len(c.garbage) == 0 || len(c.readers) > 0 }
