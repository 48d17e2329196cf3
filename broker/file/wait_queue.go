package file

import (
	"math"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Some changes concern all waiting connections, and the shared page has only a fixed number of wait slots. So there are
// also wait queues, which work like condition variables between processes. A queue has no list of its sleepers. It only
// shows whether they have one name or several, so that a writer can avoid needless wake-ups.
//
// For example, all slots are taken, and two more workers of a group sleep in a queue under the name of that group. A
// record wakes one of them. Then a worker of another group hashes to the same queue. Now a record wakes all three,
// because the system might otherwise choose a worker of the wrong group.
//
// Invariants:
//   - A wake-up clears the name, so a listener registers before each sleep. A dead sleeper thus needs no clean-up.
//   - register reads wakeCount before it sets the name, and wake clears the name before it raises wakeCount. So if a
//     wake-up erases the name of a listener that is about to sleep, that sleep ends at once.

// A waitQueue is a place in the shared page at which any number of connections sleep until a [remote.WakeUp].
type waitQueue struct {
	// wakeCount counts the wake-ups. The listeners sleep on this word until it changes.
	wakeCount atomic.Uint32
	// sleeper is the name that was registered since the last wake-up. It is 0 if there is none, and the constant
	// several if the names differ.
	sleeper atomic.Uint32
}

const several = math.MaxUint32

// queueFor returns the queue for a wake-up, and the name under which the session sleeps there. For records, both follow
// from the wake-up, and groups may share a queue. Otherwise the name is the session.
func (p *sharedPage) queueFor(which remote.WakeUp, session uint32) (queue *waitQueue, name uint32) {
	switch which {
	case remote.AnyChange:
		return &p.anyChange, session
	case remote.ControlChange:
		return &p.queues[0], session
	}
	return &p.queues[1+uint64(which)%uint64(len(p.queues)-1)], uint32(which) | 1 // 0 would mean no sleeper
}

// register announces a sleeper, and returns the wake count on which it must wait. The next wake-up ends that wait.
func (q *waitQueue) register(name uint32) uint32 {
	wakeCount := q.wakeCount.Load()
	if !q.sleeper.CompareAndSwap(0, name) && q.sleeper.Load() != name {
		q.sleeper.Store(several)
	}
	return wakeCount
}

// wake wakes at most count sleepers, and returns their number if the system tells it.
func (q *waitQueue) wake(s system, count int) int {
	q.sleeper.Store(0)
	old := q.wakeCount.Add(1) - 1
	return s.wake(&q.wakeCount, old, count)
}

// wakeOthers wakes all sleepers, unless the only sleeper is this session.
func (q *waitQueue) wakeOthers(session uint32, s system) {
	if sleeper := q.sleeper.Load(); sleeper != 0 && sleeper != session {
		q.wake(s, math.MaxInt32)
	}
}

// wakeOne wakes the connection that has waited longest for a record of the group, and has no slot. If that connection
// is stopped, the others find the record with their next check.
func (p *sharedPage) wakeOne(group remote.WakeUp, s system) {
	switch queue, name := p.queueFor(group, 0); queue.sleeper.Load() {
	case several:
		queue.wake(s, math.MaxInt32)
	case name:
		if queue.wake(s, 1) > 0 { // wake has cleared the name, but others may still sleep
			queue.register(name)
		}
	}
}

// wakeAll wakes the sleepers of all queues.
func (p *sharedPage) wakeAll(s system) {
	p.anyChange.wake(s, math.MaxInt32)
	p.wakeControlAndGroups(s)
}

// wakeControlAndGroups wakes the sleepers of all queues except the queue for [remote.AnyChange].
func (p *sharedPage) wakeControlAndGroups(s system) {
	for i := range p.queues {
		p.queues[i].wakeOthers(0, s)
	}
}

// wake wakes the connections that must learn of a wake-up time. For records, one connection is enough: a slot that
// polls in time anyway, or the best other slot, or else a sleeper in a wait queue. A time in the future also wakes that
// connection now, because it must set its timer.
func (p *sharedPage) wake(t remote.WakeUpTime, s system) {
	if t.Due == remote.Never {
		return
	}
	switch now := time.Now().UnixMilli(); {
	case t.WakeUp == remote.ControlChange:
		p.wakeControlAndGroups(s)
	case !p.hasSlotInTime(t, now) && !p.wakeBestSlot(t.WakeUp, s, now):
		p.wakeOne(t.WakeUp, s)
	}
}

// sendWakeUps follows the release of the write lock. It wakes the connections for which the calls under that lock may
// matter.
func (c *client) sendWakeUps(hasWritten bool) {
	if hasWritten {
		c.shared.anyChange.wakeOthers(c.session, c.system)
	}
	for _, t := range c.wakeUpTimes {
		// If a watch of this connection waits for the record, no other process needs to wake and replay. The caller of
		// that watch takes the record, and its call wakes the next connection.
		if l := c.watchers.find(t.WakeUp); l == nil || !l.isNeeded || t.WakeUp == remote.ControlChange {
			c.shared.wake(t, c.system)
		}
	}
	c.wakeUpTimes = c.wakeUpTimes[:0]
}
