package event

import (
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/futex"
)

// A sleeper lets a call sleep until another call wakes it. It may also wake without a cause.
type sleeper struct {
	rung  chan struct{} // nil if the thread sleeps in the kernel
	flag  futex.Flag
	lock  *topicLock
	takes bool // false for Wait
	woken bool // and counted in sleepers.looking; the lock guards it
}

// endless is a pause that needs no timer.
const endless time.Duration = math.MaxInt64

// sleep returns after ring, after the pause, or when ctx ends.
func (s *sleeper) sleep(ctx context.Context, pause time.Duration) {
	if s.rung == nil {
		defer context.AfterFunc(ctx, s.ring)()
		s.flag.Wait(pause)
		return
	}
	var over <-chan time.Time
	if pause != endless {
		timer := time.NewTimer(pause)
		defer timer.Stop()
		over = timer.C
	}
	select {
	case <-s.rung:
	case <-over:
	case <-ctx.Done():
	}
}

func (s *sleeper) ring() {
	if s.rung == nil {
		s.flag.Set()
		return
	}
	select {
	case s.rung <- struct{}{}:
	default:
	}
}

// A topicLock is the mutex of a topic. The calls that wake sleepers most often set quiet, so that a sleeper
// is rung only after the unlock. Otherwise its thread would often find the mutex locked, and would have to be woken once more.
type topicLock struct {
	sync.Mutex
	quiet bool     // set by a holder that ends with unlockAndRing
	due   *sleeper // that unlockAndRing rings, or nil
}

func (l *topicLock) unlockAndRing() {
	due := l.due
	if l.quiet = false; due == nil {
		l.Unlock()
		return
	}
	l.due = nil
	l.Unlock()
	due.ring()
}

// wake needs the lock.
func (s *sleeper) wake() {
	if l := s.lock; l.quiet && l.due == nil {
		l.due = s
	} else {
		s.ring()
	}
}

// sleepers are the calls that sleep until a member has a record. The topic's lock guards them.
type sleepers struct {
	takers  []*sleeper // calls of Next; the last one is woken first, because its thread is the warmest
	others  []*sleeper // calls of Wait, which all wake
	unused  []*sleeper // with a channel
	looking int        // calls that will look for records and then call passOn; meanwhile no taker is woken

	// Only one taker sleeps until a rest, a hand-over or a delay ends.
	alarm   *sleeper
	alarmAt int64
}

// get returns a sleeper that is not in use.
func (q *sleepers) get(lock *topicLock, inKernel, takes bool) *sleeper {
	if inKernel && futex.Supported {
		return &sleeper{lock: lock, takes: takes}
	}
	last := len(q.unused) - 1
	if last < 0 {
		return &sleeper{rung: make(chan struct{}, 1), lock: lock, takes: takes}
	}
	s := q.unused[last]
	s.takes, q.unused = takes, q.unused[:last]
	return s
}

// put keeps a sleeper for get. s may be nil.
func (q *sleepers) put(s *sleeper) {
	if s != nil && s.rung != nil {
		q.unused = append(q.unused, s)
	}
}

// nextLook returns the time at which a taker wakes by itself to look for records, or never.
func (q *sleepers) nextLook() int64 {
	if q.alarm == nil {
		return never
	}
	return q.alarmAt
}

// add adds a sleeper, and reports whether it must wake by itself at this time.
func (q *sleepers) add(s *sleeper, at int64) bool {
	if !s.takes {
		q.others = append(q.others, s)
		return at != never
	}
	if q.takers = append(q.takers, s); at >= q.nextLook() {
		return false
	}
	q.alarm, q.alarmAt = s, at
	return true
}

// remove follows every sleep. s may be nil, or removed already.
func (q *sleepers) remove(s *sleeper) {
	if s == q.alarm {
		q.alarm = nil
	}
	switch {
	case s == nil:
	case s.woken:
		s.woken = false
		q.looking--
	case s.takes:
		q.takers = without(q.takers, s)
	default:
		q.others = without(q.others, s)
	}
}

func without(list []*sleeper, s *sleeper) []*sleeper {
	if i := slices.Index(list, s); i >= 0 {
		return slices.Delete(list, i, i+1)
	}
	return list
}

// wake wakes all calls of Wait, and a call of Next.
func (q *sleepers) wake() {
	for _, s := range q.others {
		s.wake()
	}
	q.others = nil
	q.wakeOne()
}

// wakeOne wakes a call of Next, unless another call is going to look.
func (q *sleepers) wakeOne() {
	if last := len(q.takers) - 1; last >= 0 && q.looking == 0 {
		s := q.takers[last]
		q.takers = slices.Delete(q.takers, last, last+1)
		s.woken = true
		q.looking++
		s.wake()
	}
}
