package cluster

import (
	"context"
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

// maxUnconfirmed is the number of checkpoints that a replica makes while it is behind the stored snapshots. It then
// loads the newest one, because it could unpin no page.
const maxUnconfirmed = 4

// storeCheckpoints stores each checkpoint, or learns that another replica has. It also keeps the reserve, and orders
// the checkpoints that free space.
func (r *Replica) storeCheckpoints(ctx context.Context) {
	for pause := time.Second; ctx.Err() == nil; {
		select {
		case <-r.changed:
		case <-time.After(pause):
		case <-ctx.Done():
		}
		if err := r.space.keepReserve(ctx); err != nil && ctx.Err() == nil {
			r.faults.warn("cannot keep a reserve of room; trying again", "error", err)
		}
		r.mu.Lock()
		s := r.state
		if r.Healthy() && r.pager.hasWaited(garbageDelay) && r.pager.hasGarbage(r.space.roomForCopies()) {
			r.pager.order()
		}
		hasPages := s.Pages != nil
		isUnstored := r.pager.unstored != nil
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

// storeCheckpoint reads the index, and stores the state's last checkpoint if that is due.
func (r *Replica) storeCheckpoint(ctx context.Context, s *state.State) error {
	index, err := r.log.Snapshots(ctx)
	if err != nil {
		return err
	}
	checkpoint, pinned := r.compareIndex(s, index)
	if checkpoint == nil {
		return nil
	}
	if fits, err := r.space.makeSpaceFor(ctx, checkpoint, pinned); !fits {
		return err
	}
	if err := r.pager.storeSnapshot(ctx, index.Newest, checkpoint, pinned); err != nil {
		r.space.handleRefusal(err)
		return err
	}
	r.changed.raise()
	return nil
}

// compareIndex acts on an index that was read while the replica had this state. It returns the checkpoint that the
// replica should store now, or nil. If another replica has stored another state, that state wins.
func (r *Replica) compareIndex(s *state.State, index pages.Index) (*state.Snapshot, map[pages.ID][]byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state != s { // the index may be older than the snapshot that was loaded meanwhile
		return nil, nil
	}
	if r.reportLostSnapshots(index) {
		return nil, nil
	}
	p := r.pager
	passed, isStored := p.setIndex(index)
	r.collector.addDropped(passed)
	if isStored {
		r.space.afterStore()
	}
	switch {
	case p.tables.mayFollow(index.Newest):
		if p.unstored != nil && p.hasWaited(0) {
			return p.unstored, s.Reader.Pinned()
		}
	case index.Newest.Through <= s.Position:
		r.options.Logger.Error("another replica has stored another state; loading it. This is a fault of EventBroker",
			"position", index.Newest.Through)
		r.dropState()
	case len(p.tables) > 2+maxUnconfirmed:
		r.dropState()
	}
	return nil, nil
}

// collect deletes pages, and looks for lost pages that have come back, until ctx ends.
func (r *Replica) collect(ctx context.Context) {
	tick := time.NewTicker(collectInterval)
	defer tick.Stop()
	for {
		select {
		case <-r.collector.due:
		case <-tick.C:
			r.retryLostPage(ctx)
		case <-ctx.Done():
			return
		}
		err := errors.Join(r.collector.sweep(ctx), r.collector.deleteGarbage(ctx))
		if err != nil && ctx.Err() == nil {
			r.faults.warn("cannot delete pages; trying again", "error", err)
		}
	}
}
