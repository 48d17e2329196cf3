package cluster

import (
	"context"
	"io"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// maxUnconfirmed is the number of checkpoints that a replica makes while it is behind the stored snapshots. It then
// loads the newest one, because it could unpin no page.
const maxUnconfirmed = 4

// storeCheckpoints stores each checkpoint, or learns that another replica has. It also orders the checkpoints that free
// space.
func (r *Replica) storeCheckpoints(ctx context.Context) {
	for pause := time.Second; ctx.Err() == nil; {
		select {
		case <-r.changed:
		case <-time.After(pause):
		case <-ctx.Done():
		}
		if err := r.keepReserve(ctx); err != nil && ctx.Err() == nil {
			r.faults.warn("cannot keep a reserve of room; trying again", "error", err)
		}
		r.mu.Lock()
		s := r.state
		if r.Healthy() && r.hasWaited(garbageDelay) && r.hasGarbage() {
			r.wantsCheckpoint = true
			r.queued.raise()
		}
		hasPages := s.Pages != nil
		isUnstored := s.unstored != nil
		r.mu.Unlock()
		pause = time.Second
		if !hasPages {
			continue
		}
		if err := r.storeCheckpoint(ctx, s); isUnstored && err == nil {
			pause = retryPause
		} else if isUnstored && ctx.Err() == nil {
			r.faults.warn("cannot save a snapshot", "error", err)
		}
	}
}

func (r *Replica) storeCheckpoint(ctx context.Context, s *state) error {
	index, err := r.store.Snapshots(ctx)
	if err != nil {
		return err
	}
	r.mu.Lock()
	if r.state != s || r.reportLostSnapshots(index) || !r.compareIndex(index) || s.unstored == nil || !r.hasWaited(0) {
		r.mu.Unlock()
		return nil
	}
	copied := s.unstored
	pinned := s.reader.Pinned()
	r.mu.Unlock()
	if fits, err := r.makeSpaceFor(ctx, copied, pinned); !fits {
		return err
	}
	if err := r.storeSnapshot(ctx, index.Newest, copied, pinned); err != nil {
		r.handleRefusal(err)
		return err
	}
	r.changed.raise()
	return nil
}

// storeSnapshot stores the pinned pages, and then the snapshot. All other pages must belong to the newest snapshot.
func (r *Replica) storeSnapshot(
	ctx context.Context, newest pages.Snapshot, s *snapshot, pinned map[pages.ID][]byte,
) error {
	err := pages.Each(pages.Sorted(pinned), func(id pages.ID) error {
		return r.store.PutPage(ctx, id.String(), pinned[id])
	})
	if err != nil {
		return err
	}
	return r.store.SaveAfter(ctx, newest, s.meta.Pages.Snapshot, func(w io.Writer) error {
		var size byteCount
		err := s.write(io.MultiWriter(w, &size))
		if err == nil {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.snapshotSize = int(size)
		}
		return err
	})
}

// tableOf returns the index in s.tables of a stored snapshot, or -1.
func (s *state) tableOf(stored pages.Snapshot) int {
	return slices.IndexFunc(s.tables, func(t *pages.Table) bool { return t.Snapshot == stored })
}

// follows reports whether the state's last checkpoint may become the snapshot after this one. That also holds if the
// servers have lost later snapshots, because the replica then has the best state that is left.
func (s *state) follows(newest pages.Snapshot) bool {
	return newest.Through < s.tables[0].Through || s.tableOf(newest) >= 0
}

// compareIndex unpins what is stored, and returns the result of follows. If another replica has stored another state,
// that state wins. The caller holds r.mu.
func (r *Replica) compareIndex(index pages.Index) bool {
	s := r.state
	r.index = index
	if i := max(s.tableOf(index.Newest), s.tableOf(index.Older)); i >= 0 {
		s.reader.Unpin(s.tables[i])
		if s.tables[i] == s.Pages && s.unstored != nil {
			r.lastStored = s.unstored
			s.unstored = nil
			r.isTooLarge = false
			r.stored.raise()
		}
	}
	r.dropTablesBefore(s.tableOf(index.Older))
	switch {
	case s.follows(index.Newest):
		return true
	case index.Newest.Through <= s.Position:
		r.options.Logger.Error("another replica has stored another state; loading it. This is a fault of EventBroker",
			"position", index.Newest.Through)
		r.dropState()
	case len(s.tables) > 2+maxUnconfirmed:
		r.dropState()
	}
	return false
}

// waitForStore slows senders down while the pages are stored more slowly than the log grows. Otherwise the next
// checkpoint would outgrow the reserve. last is the size of the entry before; short entries of workers cause no wait.
func (r *Replica) waitForStore(ctx context.Context, last int) {
	if last < protocol.SmallPart/16 {
		return
	}
	r.mu.Lock()
	isBehind := r.state.unstored != nil && r.unsaved >= max(r.options.SnapshotBytes, 4*r.state.pagedSize, protocol.MaxPart)
	r.mu.Unlock()
	if isBehind {
		select {
		case <-r.stored:
		case <-time.After(attemptTime / 2 * time.Duration(min(last, protocol.MaxPart)) / protocol.MaxPart):
		case <-ctx.Done():
		}
	}
}
