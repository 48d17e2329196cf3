package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
)

// load replaces the state by the newest snapshot, unless the state is newer.
func (r *Replica) load(ctx context.Context) error {
	if err := r.restoreSnapshot(ctx); err != nil {
		return err
	}
	return r.log.Load(ctx, func(from io.Reader) error {
		var size byteCount
		loaded, err := state.Read(r.latest, io.TeeReader(from, &size))
		if err != nil {
			r.options.Logger.Warn("cannot read a snapshot", "error", err)
			return err
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if loaded.Position <= r.state.Position {
			return nil
		}
		known := cmp.Or(r.state.Log, r.LogDigest().Log) // the digest outlasts a dropped state
		isOtherLog := known != 0 && loaded.Log != known
		if isOtherLog && loaded.Position >= r.reached { // an earlier snapshot may precede the log's ID
			return fmt.Errorf("%w: the snapshot belongs to another log than the entries that this replica has read",
				broker.ErrDamaged)
		}
		r.setState(loaded)
		r.reached = max(r.reached, loaded.Position)
		r.growth.snapshotSize = int(size)
		r.growth.addSnapshot(int(size), loaded.Records())
		r.keepDigest(digestOf(loaded))
		r.options.Logger.Info("loaded a snapshot", "position", loaded.Position, "bytes", int(size))
		return nil
	})
}

// checkDrain orders a checkpoint if its snapshot would replace a much larger one.
func (r *Replica) checkDrain() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.pager.unstored == nil && r.role.answered && r.growth.isDrained(r.state, r.options.SnapshotBytes) {
		r.pager.order()
	}
}

// The caller of these methods holds r.mu.

// setState replaces the state by a loaded or an empty one.
func (r *Replica) setState(s *state.State) {
	r.state = s
	r.growth.restart()
	r.pager.reset()
	r.collector.reset()
	r.space.reset()
}

// dropState makes the replica load a snapshot before it answers again.
func (r *Replica) dropState() {
	r.setState(state.New())
	r.turnUnhealthy()
}
