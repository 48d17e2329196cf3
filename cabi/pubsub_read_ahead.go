package main

// #include "shim.h"
import "C"

import (
	"math"
	"sync/atomic"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A readAhead is the [engine.ReadAhead] of a delivery. It writes whole frames into a slot, from which eb_pubsub_confirm
// takes them without a call of Go. The token chooses the slot; if another delivery has it, nothing is read ahead.
type readAhead struct {
	token  uint64
	thread int64              // the thread that is confirming
	slot   *C.shim_read_ahead // nil until the first copy. The delivery keeps it, because C may still read it after End
	count  int                // frames in the slot; 0 after End

	// The most frames that the slot gets, or 0 for no limit. It follows what was taken. Otherwise a handler that
	// uses its own topic would have a full slot copied for each message.
	limit int
}

// withdrawn is the sign bit of the slot's field taken.
const withdrawn = math.MinInt64

func (r *readAhead) Add(d *engine.Delivery, offset int64, payload string, attempt int) bool {
	size := deliverySize + len(d.Topic) + len(payload)
	isAtLimit := r.count == C.SHIM_AHEAD_FRAMES || (r.limit > 0 && r.count == r.limit)
	if isAtLimit || size > C.SHIM_AHEAD_BYTES || !r.claimSlot() {
		return false
	}
	s := r.slot
	start := int(s.starts[r.count])
	if start+size > C.SHIM_AHEAD_BYTES {
		return false
	}
	if r.count == 0 {
		word(&s.thread).Store(r.thread)
		word(&s.taken).Store(0)
	}
	putMessage(unsafe.Pointer(&s.frames[start]), r.token, d, offset, payload, attempt)
	r.count++
	s.starts[r.count] = C.int32_t(start + size)
	s.count = C.int64_t(r.count)
	return true
}

func (r *readAhead) End() int {
	taken := int(word(&r.slot.taken).Or(withdrawn))
	r.count, r.limit = 0, 4*taken+1
	return taken
}

func (r *readAhead) claimSlot() bool {
	if r.slot == nil {
		slots := &C.shim_read_aheads
		if s := &slots[r.token%C.SHIM_AHEAD_SLOTS]; word(&s.token).CompareAndSwap(0, int64(r.token)) {
			r.slot = s
		}
	}
	return r.slot != nil
}

// freeSlot follows the settlement of the delivery, which has called End.
func (r *readAhead) freeSlot() {
	if r.slot != nil {
		word(&r.slot.token).Store(0)
		r.slot = nil
	}
}

// stopReadAheads makes each confirmation in this process a call of Go, because only Go knows the unusable brokers.
func stopReadAheads() { word(&C.shim_has_panicked).Store(1) }

func word(p *C.int64_t) *atomic.Int64 { return (*atomic.Int64)(unsafe.Pointer(p)) }
