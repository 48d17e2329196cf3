package cluster

import (
	"context"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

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
			r.waitForStore(ctx, len(data))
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
		due := len(r.queue) > 0 || r.wantsCheckpoint || r.isDrained || r.nextChange != nil || !r.Healthy() ||
			ticked && r.state.clients() > 0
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

// nextBatch takes the oldest request from the queue, and later ones of the same level.
func (r *Replica) nextBatch(serial uint64) (data []byte, applied <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := protocol.Batch{Replica: r.id, Serial: serial}
	appended := &pendingBatch{applied: make(chan struct{}), ahead: r.peerAhead()}
	r.pendingBatches[serial] = appended
	delete(r.pendingBatches, serial-keptBatches)
	if r.state.Position < r.missing.position { // another replica could take requests for answered ones
		return protocol.EncodeProbe(b), appended.applied
	}
	if holds := r.mustHoldMoves(); (holds || r.nextChange != nil) && r.Healthy() {
		b.Space = r.nextChange
		b.HoldsMoves = holds
		return protocol.Encode(protocol.PagesLevel, b), appended.applied
	}
	if r.wantsCheckpoint && r.Healthy() { // in an entry of its own, because the requests may have a lower level
		r.wantsCheckpoint = false
		b.BlockSize = r.blockSize()
		return protocol.Encode(protocol.PagesLevel, b), appended.applied
	}
	size := overhead
	level := codec.First
	left := r.queue[:0]
	if len(r.queue) > 0 {
		level = r.queue[0].level
	}
	for _, p := range r.queue {
		logged := p.request
		if p.level == level {
			if r.refusesSends() {
				logged = r.state.withoutSends(level, logged)
			}
			size += overhead + len(logged.Data)
		}
		if p.level == level && size <= MaxMessage {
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
	r.checkpointImports(&b, level)
	return protocol.Encode(level, b), appended.applied
}
