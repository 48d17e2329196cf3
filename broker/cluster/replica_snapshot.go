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
		if err == nil && loaded.Pages != nil && r.pager.store == nil {
			err = errNoPages
		}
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

// checkDrain asks for a snapshot if that would replace a much larger one. The snapshot follows an entry of this
// replica, because each needs a position of its own.
func (r *Replica) checkDrain() {
	r.mu.Lock()
	defer r.mu.Unlock()
	isStoring := r.saving || r.pager.unstored != nil
	if !isStoring && r.role.answered && r.growth.isDrained(r.state, r.options.SnapshotBytes) {
		r.isDrained = true
		r.queued.raise()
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

// startSnapshotIfDue follows an entry of this replica. It orders a checkpoint, or saves a whole snapshot.
func (r *Replica) startSnapshotIfDue(ctx context.Context) {
	isDrained := r.isDrained
	r.isDrained = false
	if r.pager.usesPages() {
		if r.pager.unstored == nil && (isDrained || r.pager.usage().isCheckpointDue()) {
			r.pager.order()
		}
		return
	}
	hasGrown := r.growth.entryBytes >= max(r.options.SnapshotBytes, r.growth.snapshotSize)
	if !r.saving && (isDrained || hasGrown) {
		r.save(ctx)
	}
}

// save copies the state and stores it in the background. If that fails, the log only stays longer
// until the next snapshot.
func (r *Replica) save(ctx context.Context) {
	position := r.state.Position
	copied := r.state.Snapshot()
	records := r.state.Records()
	r.saving = true
	r.growth.entryBytes = 0
	r.tasks.Go(func() {
		var size byteCount
		err := r.log.Save(ctx, position, func(w io.Writer) error { return copied.Write(io.MultiWriter(w, &size)) })
		if err != nil && ctx.Err() == nil {
			r.options.Logger.Warn("cannot save a snapshot", "position", position, "error", err)
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.saving = false
		if err == nil {
			r.growth.snapshotSize = int(size)
		}
		r.growth.addSnapshot(r.growth.snapshotSize, records)
	})
}
