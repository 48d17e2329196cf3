package sleep

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
)

// A Queue has the calls that sleep until one member has a record. A taker is a call that takes records; the
// other calls only wait for them. The caller of a method holds the [Lock] that it passes to Get.
type Queue struct {
	takers []*Sleeper // the last taker is woken first, because its thread is the warmest
	others []*Sleeper // are all woken together
	unused []*Sleeper // sleepers with a channel, for Get
	trying int        // calls that are about to try to take records; meanwhile no taker is woken

	timerOwner *Sleeper // the only taker that wakes by itself, or nil
	timerAt    int64    // when it wakes, in milliseconds since 1970
}

// Get returns a sleeper that is not in use. With inKernel, its thread sleeps in the kernel if the system allows it.
func (q *Queue) Get(lock *Lock, inKernel, takes bool) *Sleeper {
	if inKernel && futex.Supported {
		return &Sleeper{lock: lock, takes: takes}
	}
	last := len(q.unused) - 1
	if last < 0 {
		return &Sleeper{signals: make(chan struct{}, 1), lock: lock, takes: takes}
	}
	s := q.unused[last]
	q.unused = q.unused[:last]
	s.takes = takes
	return s
}

// Put keeps a sleeper for [Queue.Get]. s may be nil.
func (q *Queue) Put(s *Sleeper) {
	if s != nil && s.signals != nil {
		q.unused = append(q.unused, s)
	}
}

// Add adds a sleeper whose member has a record at this time, which may be [base.Never]. It reports whether the
// sleeper needs a timer for that time.
func (q *Queue) Add(s *Sleeper, at int64) bool {
	if !s.takes {
		q.others = append(q.others, s)
		return at != base.Never
	}
	q.takers = append(q.takers, s)
	if at >= q.NextTimer() {
		return false
	}
	q.timerOwner = s
	q.timerAt = at
	return true
}

// Remove must follow every sleep. s may be nil, or removed already.
func (q *Queue) Remove(s *Sleeper) {
	if s == q.timerOwner {
		q.timerOwner = nil
	}
	switch {
	case s == nil:
	case s.woken:
		s.woken = false
		q.trying--
	case s.takes:
		q.takers = without(q.takers, s)
	default:
		q.others = without(q.others, s)
	}
}

func without(sleepers []*Sleeper, s *Sleeper) []*Sleeper {
	if i := slices.Index(sleepers, s); i >= 0 {
		return slices.Delete(sleepers, i, i+1)
	}
	return sleepers
}

// NextTimer returns the time at which a taker wakes by itself, or [base.Never].
func (q *Queue) NextTimer() int64 {
	if q.timerOwner == nil {
		return base.Never
	}
	return q.timerAt
}

// BeginTry says that a call is about to try to take records. No taker is woken until [Queue.EndTry].
func (q *Queue) BeginTry() { q.trying++ }

// EndTry undoes [Queue.BeginTry].
func (q *Queue) EndTry() { q.trying-- }

// IsTrying reports whether a call is about to try to take records.
func (q *Queue) IsTrying() bool { return q.trying > 0 }

// CanWakeOne reports whether a taker sleeps, and no other call is about to try to take records.
func (q *Queue) CanWakeOne() bool { return len(q.takers) > 0 && q.trying == 0 }

// WakeOne wakes a taker if [Queue.CanWakeOne] reports true.
func (q *Queue) WakeOne() {
	if !q.CanWakeOne() {
		return
	}
	last := len(q.takers) - 1
	s := q.takers[last]
	q.takers = slices.Delete(q.takers, last, last+1)
	s.woken = true
	q.trying++
	s.wake()
}

// Wake wakes all calls that take nothing, and then calls [Queue.WakeOne].
func (q *Queue) Wake() {
	for _, s := range q.others {
		s.wake()
	}
	q.others = nil
	q.WakeOne()
}
