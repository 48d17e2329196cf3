package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// follow applies entries until an error. It reads the last entry again, to see that the log is
// still the same.
func (r *Replica) follow(ctx context.Context) error {
	return r.log.Tail(ctx, max(r.position(), 1), func(e Entry) error {
		r.mu.Lock()
		defer r.mu.Unlock()
		switch last := r.state.Position; {
		case e.Position == last+1:
			return r.apply(e)
		case e.Position > last:
			return fmt.Errorf("%w between %d and %d", errGap, last, e.Position)
		case e.Position == last && !e.Time.Equal(r.state.Time):
			return fmt.Errorf("%w: the log has replaced entry %d", broker.ErrDamaged, last)
		}
		return nil
	})
}

// decodeEntry turns a message of another program into a probe.
func (r *Replica) decodeEntry(stored Entry) (e protocol.Entry, err error) {
	latest := r.latest
	if stored.Unmarked { // replicas that know a higher level mark their entries
		latest = codec.First
	}
	e = protocol.Entry{Position: stored.Position, Time: stored.Time, Data: stored.Data}
	e.Batch, err = protocol.DecodeBatch(latest, e.Data)
	switch {
	case err == nil:
	case stored.Unmarked:
		r.faults.warn("skipped a message of another program in the log", "position", e.Position, "bytes", len(e.Data))
		e.Batch = protocol.Batch{}
		e.Data = protocol.EncodeProbe(e.Batch)
	case errors.Is(err, ErrFormat):
		return e, fmt.Errorf("entry %d: %w", e.Position, err)
	default:
		return e, fmt.Errorf("%w: entry %d: %w", broker.ErrDamaged, e.Position, err)
	}
	return e, nil
}

// The caller of these methods holds r.mu.

// apply applies the next entry, and lets each part of the replica react to it.
func (r *Replica) apply(stored Entry) error {
	e, err := r.decodeEntry(stored)
	if err != nil {
		return err
	}
	if e.Position == r.missing.position || r.state.IsReport(e.Batch) {
		return mustRecover
	}
	isAuthor := e.Replica == r.id
	appended := r.pendingBatches[e.Serial]
	answers := isAuthor && appended != nil
	if answers {
		r.checkEnd(appended.ahead, e.Position)
	}
	if e.BlockSize != 0 && r.state.Pages == nil && r.growth.snapshotSize > defaultSnapshotBytes {
		runtime.GC() // the pages of a whole broker then fit into the memory of the garbage
	}
	clockAtLastEntry := r.state.Time.Add(r.transit)
	applied, err := r.state.Apply(e)
	if err != nil {
		return r.abandonEntry(e.Position, err)
	}
	r.reached = max(r.reached, e.Position)
	r.role.update(&e, applied, isAuthor, answers)
	calls := r.growth.addEntry(&e)
	r.space.track(&e, applied, calls)
	r.pager.track(applied)
	r.keepDigest(digestOf(r.state))
	if r.stopped.Err() != nil { // the log is not the right one, so its results must not reach a client
		return context.Cause(r.stopped)
	}
	if answers {
		delete(r.pendingBatches, e.Serial)
		r.answerBatch(appended, applied.Answers)
		if r.pager.unstored == nil && r.pager.usage().isCheckpointDue() {
			r.pager.order()
		}
	}
	// A slow entry must not set the clock back. But the entry cannot be older than its batch, so more than that means
	// that the log's clock was set back.
	r.transit = 0
	if answers {
		age := clockAtLastEntry.Add(time.Since(r.applied)).Sub(e.Time)
		r.transit = min(max(age, 0), time.Since(appended.madeAt))
	}
	r.applied = time.Now()
	r.setTick(cmp.Or(simulated.TickInterval, tickInterval))
	r.watches.checkChanged()
	return nil
}

// answerBatch answers the requests of a batch that this replica wrote.
func (r *Replica) answerBatch(appended *pendingBatch, answers []*protocol.Answer) {
	defer close(appended.applied)
	for i, p := range appended.requests {
		if a := answers[i]; a != nil {
			p.answer(a)
			if a.Mismatch != "" {
				r.faults.logMismatch(&p.request, a.Mismatch)
			}
		}
	}
	r.healthy.Store(true)
	select {
	case <-r.ready:
	default:
		close(r.ready)
	}
}
