package cluster

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
)

// maxRefusals is the number of entries in a row that full servers refuse before the replica turns unhealthy.
const maxRefusals = 10

// write appends one batch at a time. It repeats no lost batch, because clients repeat their requests.
func (r *Replica) write(ctx context.Context) {
	lostSize := 0
	refusals := 0
	for serial := uint64(1); r.waitForWork(ctx); serial++ {
		data, applied := r.nextBatch(serial)
		err := r.log.Append(data)
		if err != nil && lostSize > 0 {
			r.faults.refused(lostSize, err)
		}
		timeout := time.After(attemptTime)
		if r.isRefused(ctx, applied) {
			refusals++
			if refusals <= maxRefusals && r.requeue(serial) {
				continue
			}
		}
		select {
		case <-applied:
			lostSize = 0
			refusals = 0
			r.faults.stored(len(data), r.position())
			r.pager.waitForStore(ctx, len(data))
		case <-ctx.Done():
		case <-timeout:
			lostSize = max(lostSize, len(data))
			if err != nil {
				r.faults.refused(lostSize, err)
			}
			if r.healthy.Swap(false) {
				r.faults.outage("the log does not store entries; trying again", nil)
			}
		}
	}
}

// waitForWork returns true when a batch is due, and false when ctx ends.
func (r *Replica) waitForWork(ctx context.Context) bool {
	for ticked := false; ctx.Err() == nil; {
		r.mu.Lock()
		hasOrder := r.pager.isOrdered || r.space.nextChange != nil
		mustAdvanceTime := ticked && r.state.Clients() > 0
		due := len(r.queue) > 0 || hasOrder || mustAdvanceTime || !r.Healthy()
		r.mu.Unlock()
		if due {
			return true
		}
		select {
		case <-r.tick.C:
			ticked = true
		case <-r.queued:
		case <-ctx.Done():
		}
	}
	return false
}

// nextBatch returns the next entry, and a channel that is closed when the replica has applied it. The entry is the
// first of these that is due:
//
//  1. A probe, while the replica is behind an entry that needs a missing page.
//  2. A change of space, or a hold of the moves, if the replica is healthy.
//  3. The order of a checkpoint, if the replica is healthy.
//  4. A probe, if the replica is unhealthy and has no request.
//  5. The oldest request of the queue, with the later ones of its level that fit. Without a request, the entry only
//     advances the time.
func (r *Replica) nextBatch(serial uint64) (data []byte, applied <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := protocol.Batch{Replica: r.id, Serial: serial}
	appended := &pendingBatch{applied: make(chan struct{}), madeAt: time.Now(), ahead: r.peerAhead()}
	r.pendingBatches[serial] = appended
	delete(r.pendingBatches, serial-keptBatches)
	if r.state.Position < r.missing.position { // another replica could take requests for answered ones
		return protocol.EncodeProbe(b), appended.applied
	}
	level := r.ownLevel()
	if holds := r.space.mustHoldMoves(); (holds || r.space.nextChange != nil) && r.Healthy() {
		b.Space = r.space.nextChange
		b.HoldsMoves = holds
		return protocol.Encode(level, b), appended.applied
	}
	if r.pager.isOrdered && r.Healthy() {
		b.BlockSize, b.Rewrite = r.pager.takeOrder(r.space.roomForCopies())
		return protocol.Encode(level, b), appended.applied
	}
	size := overhead
	left := r.queue[:0]
	if len(r.queue) > 0 {
		level = r.queue[0].level
	}
	for _, p := range r.queue {
		logged := p.request
		hasLevel := p.level == level // an entry has one encoding
		if hasLevel {
			if r.space.refusesSends() {
				logged = r.state.WithoutSends(level, logged)
			}
			size += overhead + len(logged.Data)
		}
		if hasLevel && size <= MaxMessage {
			b.Requests = append(b.Requests, logged)
			appended.requests = append(appended.requests, p)
		} else {
			left = append(left, p)
		}
	}
	clear(r.queue[len(left):])
	r.queue = left
	if len(b.Requests) == 0 && !r.Healthy() {
		return protocol.EncodeProbe(b), appended.applied
	}
	r.pager.checkpointImports(&b)
	return protocol.Encode(level, b), appended.applied
}

// isRefused waits for an appended entry, and reports whether full servers have refused it. If so, it calls
// handleRefusal. Without a sign of a refusal, it gives up after attemptTime.
func (r *Replica) isRefused(ctx context.Context, applied <-chan struct{}) bool {
	wasSignaled := false
	for limit := attemptTime; ; limit = retryPause {
		select {
		case <-applied:
			return false
		case <-ctx.Done():
			return false
		case <-r.log.Refusals(): // it may concern an earlier entry, or another stream with the same subjects
			wasSignaled = true
		case <-time.After(limit):
			if wasSignaled {
				r.space.handleRefusal(broker.ErrDiskFull)
				sleep(ctx, retryPause)
			}
			return wasSignaled
		}
	}
}

// requeue queues the requests of a refused batch again, so that their clients need not notice the loss. It returns
// false if the batch has come after all.
func (r *Replica) requeue(serial uint64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	refused := r.pendingBatches[serial]
	if refused == nil {
		return false
	}
	delete(r.pendingBatches, serial)
	// A client waits only for its newest request, and a second request would need more room on the full servers.
	r.queue = append(slices.DeleteFunc(refused.requests, func(old pending) bool {
		return slices.ContainsFunc(r.queue, func(p pending) bool { return p.request.Client == old.request.Client })
	}), r.queue...)
	return true
}
