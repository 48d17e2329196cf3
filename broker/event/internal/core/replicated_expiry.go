package core

import (
	"cmp"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A client stops its sender when the timeout is over. A client that is dead, stopped or cut off cannot, so the broker
// also ends the wait itself: before the first call that comes after the deadline.

// stopTime is how many milliseconds a client gets to stop its sender, before other clients make a call for that.
const stopTime = 100

// LimitWait gives the sender of the current call a deadline. A timeout that is not positive means no limit.
func (r *Replicated) LimitWait(timeout time.Duration) {
	if timeout <= 0 {
		return
	}
	s := r.senders[r.number]
	s.deadline = r.time() + 1 + base.Milliseconds(min(timeout, base.MaxWait)) // the time is rounded down
	r.firstDeadline = min(r.firstDeadline, s.deadline)
}

// Expire ends the waits of senders, the windows of ids and the segments of histories whose time is over, and reports
// whether there were any. Call it directly after [Replicated.Begin], unless the call must leave no trace.
func (r *Replicated) Expire() bool {
	hasExpired := r.expireHistories()
	hasExpired = r.expireSenders() || hasExpired
	return r.expireIDs() || hasExpired
}

// DataExpiresAt returns when [Replicated.Expire] next drops a part of a history, or ids. It may be too early.
func (r *Replicated) DataExpiresAt() int64 { return min(r.firstHistoryEnd, r.firstPeriodEnd) }

func (r *Replicated) expireSenders() bool {
	now := r.time()
	if now < r.firstDeadline {
		return false
	}
	var late []*ownedSender
	r.firstDeadline = base.Never
	for _, s := range r.senders {
		switch {
		case s.deadline == 0 || !s.isWaiting():
		case s.deadline <= now:
			late = append(late, s)
		default:
			r.firstDeadline = min(r.firstDeadline, s.deadline)
		}
	}
	slices.SortFunc(late, func(a, b *ownedSender) int {
		return cmp.Or(cmp.Compare(a.deadline, b.deadline), cmp.Compare(a.call, b.call))
	})
	for _, s := range late {
		if !s.isWaiting() { // it has got the room of a batch with an earlier deadline
			continue
		}
		s.isExpired = true
		s.dequeue()
		if s.batch != nil {
			s.state.sendWaiting()
		}
	}
	return len(late) > 0
}

// pauseBatches makes the waiting batches of the session reserve no room, or reserve it again. It reports whether the
// session has such a batch.
func (r *Replicated) pauseBatches(isPaused bool) (found bool) {
	for _, s := range r.senders {
		if s.session == r.call.Session && s.batch != nil && s.batch.needsLease && s.isWaiting() {
			s.batch.isPaused = isPaused
			found = true
		}
	}
	return found
}
