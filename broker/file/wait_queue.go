package file

import (
	"math"
	"math/bits"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The listener of a connection sleeps in a wait queue, which works like a condition variable between processes. There
// is a queue for each class of sessions, and new connections take the classes in turn. So a queue mostly has one
// sleeper, and otherwise the others wake in vain. A queue has no list of its sleepers. It only shows whether it has one
// or several, so that a writer need not wake its own listener.
//
// For example, A waits for a record, and has got no slot. So it adds its class to the set slotless. A sender finds no
// slot for the record's group, and the wake-up time names A as a claimant. So the sender wakes A's queue.
//
// Invariants:
//   - A wake-up clears the name and the bit in a set, so a listener registers before each sleep. A dead sleeper thus
//     needs no clean-up.
//   - A listener reads wakeCount before it sets the name and the bits, and a writer clears these before it raises
//     wakeCount. So if a wake-up erases them for a listener that is about to sleep, that sleep ends at once.

// A waitQueue is a place in the shared page at which the listeners of one class of sessions sleep.
type waitQueue struct {
	// wakeCount counts the wake-ups. The listeners sleep on this word until it changes.
	wakeCount atomic.Uint32
	// sleeper is the session that was registered since the last wake-up. It is 0 if there is none, and the constant
	// several if the sessions differ.
	sleeper atomic.Uint32
}

const several = math.MaxUint32

func (p *sharedPage) queueOf(session uint32) *waitQueue {
	return &p.queues[session%remote.SessionClasses]
}

// register announces a sleeper, and returns the wake count on which it must wait. The next wake-up ends that wait.
func (q *waitQueue) register(session uint32) uint32 {
	wakeCount := q.wakeCount.Load()
	if !q.sleeper.CompareAndSwap(0, session) && q.sleeper.Load() != session {
		q.sleeper.Store(several)
	}
	return wakeCount
}

// wake wakes all sleepers, and returns their number if the system tells it.
func (q *waitQueue) wake(s system) int {
	q.sleeper.Store(0)
	old := q.wakeCount.Add(1) - 1
	return s.wake(&q.wakeCount, old, math.MaxInt32)
}

// A listenerSet is a [remote.SessionSet] in the shared page.
type listenerSet struct{ bits atomic.Uint64 }

// add adds the session, and reports whether it was missing.
func (l *listenerSet) add(session uint32) bool {
	bit := uint64(remote.SetOf(remote.Session(session)))
	return l.bits.Load()&bit == 0 && l.bits.Or(bit)&bit == 0
}

const allSessions remote.SessionSet = 1<<remote.SessionClasses - 1

// othersIn returns the chosen sessions of the set. It leaves this connection out, unless that shares its queue.
func (c *client) othersIn(set *listenerSet, chosen remote.SessionSet) remote.SessionSet {
	found := remote.SessionSet(set.bits.Load()) & chosen & allSessions
	if found != 0 && c.shared.queueOf(c.session).sleeper.Load() == c.session {
		found &^= remote.SetOf(remote.Session(c.session))
	}
	return found
}

// wakeSet wakes the chosen listeners of the set, and removes them from it.
func (c *client) wakeSet(set *listenerSet, chosen remote.SessionSet) {
	for left := uint64(c.othersIn(set, chosen)); left != 0; left &= left - 1 {
		class := bits.TrailingZeros64(left)
		set.bits.And(^(uint64(1) << class))
		c.shared.queues[class].wake(c.system)
	}
}

// wakeOthers wakes the listeners of all other connections.
func (c *client) wakeOthers() {
	for i := range c.shared.queues {
		if q := &c.shared.queues[i]; q.sleeper.Load() != 0 && q.sleeper.Load() != c.session {
			q.wake(c.system)
		}
	}
}

// wake wakes the connections that must learn of a wake-up time for records. One connection is enough if it has a slot:
// a slot that polls in time anyway, or the best other slot. Otherwise it wakes all claimants that have slotless
// watches. A time in the future also wakes a connection now, because it must set its timer. awake is as in
// [sharedPage.wakeSlot].
func (c *client) wake(t remote.WakeUpTime, now int64, awake *remote.SessionSet) {
	p := c.shared
	if t.Due != remote.Never && !p.hasSlotInTime(t, now) && !p.wakeBestSlot(t.WakeUp, c.system, now, awake) {
		c.wakeSet(&p.slotless, t.Claimants)
	}
}

// recordWakeUpTimes writes the times into the shared page, where a connection finds them even if its wake-up gets lost.
// It needs the write lock, because otherwise an older time could overwrite a newer one.
func (c *client) recordWakeUpTimes(times []remote.WakeUpTime, now int64) {
	p := c.shared
	for _, t := range times {
		if t.WakeUp == remote.ControlChange {
			p.controlChange.Store(p.end.Load())
			continue
		}
		if t.Due != remote.Never && c.othersIn(&p.slotless, t.Claimants) != 0 {
			p.slotlessChange.Store(p.end.Load())
		}
		for s := range p.slotsFor(t.WakeUp) {
			// While there are records, the earlier time stays, so that the sleeper sees how long they have waited.
			if hasWaited := t.Due <= now && s.due.Load() <= now; !hasWaited {
				s.due.Store(max(t.Due, now))
			}
		}
	}
}

// sendWakeUps follows the release of the write lock. It wakes the connections for which the calls under that lock may
// matter.
func (c *client) sendWakeUps(hasWritten bool) {
	if hasWritten {
		c.wakeSet(&c.shared.anyChange, allSessions)
	}
	var now int64
	var awake remote.SessionSet
	for _, t := range c.wakeUpTimes {
		switch {
		case t.WakeUp == remote.ControlChange:
			c.wakeOthers()
		case t.Due == remote.Never:
		// If a watch of this connection waits for the record, no other process needs to wake and replay. The caller of
		// that watch takes the record, and its call wakes the next connection.
		case !c.watchers.lists[t.WakeUp].isNeeded():
			if now == 0 {
				now = time.Now().UnixMilli()
			}
			c.wake(t, now, &awake)
		}
	}
	c.wakeUpTimes = c.wakeUpTimes[:0]
}
