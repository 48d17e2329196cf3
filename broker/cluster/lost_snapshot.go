package cluster

// If the servers lose the snapshots, a running replica has the only copy of the topics and groups, and of the pages in
// its cache.

import (
	"context"
	"errors"

	"github.com/eventbroker/eventbroker/broker/internal/pages"
)

var errSameLog = errors.New("the log has the entry of the snapshot")

// reportLostSnapshots returns true and appends a report if the index has gone back. The replicas then store their
// state and their cached pages, and agree on the lost pages. The caller holds r.mu.
func (r *Replica) reportLostSnapshots(index pages.Index) bool {
	last := r.pager.lastStored
	isLost := last != nil && index.Newest.Through < last.Meta.Position
	if isLost && r.Healthy() {
		r.faults.error("the servers have lost the snapshots; storing what this replica has")
		r.appendReport(0, r.state.Recovered)
	}
	return isLost
}

// restoreSnapshot is for a replica that has dropped its state before such a report. It stores the last snapshot again
// if the servers have lost it, but still have the log.
func (r *Replica) restoreSnapshot(ctx context.Context) error {
	r.mu.Lock()
	last := r.pager.lastStored
	isDropped := r.state.Position == 0
	r.mu.Unlock()
	if last == nil || !isDropped {
		return nil
	}
	index, err := r.log.Snapshots(ctx)
	if err != nil || index.Newest.Through >= last.Meta.Position {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, longestAttempt)
	defer cancel()
	err = r.log.Tail(limited, last.Meta.Position, func(e Entry) error {
		if e.Position == last.Meta.Position && e.Time.Equal(last.Meta.Time) {
			return errSameLog
		}
		return errGap
	})
	if !errors.Is(err, errSameLog) {
		return nil // following the log shows what is wrong with it
	}
	return r.pager.storeSnapshot(ctx, index.Newest, last, nil)
}
