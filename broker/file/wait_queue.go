package file

import (
	"math"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A waitQueue is a place in the shared page at which any number of connections sleep until a [remote.WakeUp].
type waitQueue struct {
	wakeCount atomic.Uint32 // counts the wake-ups; the sleepers wait for a change of this word
	sleeper   atomic.Uint32 // 0 if none sleeps here, otherwise the one session or group that does, or several
}

const several = math.MaxUint32

// queueFor returns the queue for a wake-up, and the name under which the session sleeps there. Groups may share a
// queue.
func (p *sharedPage) queueFor(which remote.WakeUp, session uint32) (queue *waitQueue, name uint32) {
	switch which {
	case remote.AnyChange:
		return &p.anyChange, session
	case remote.ControlChange:
		return &p.queues[0], session
	}
	return &p.queues[1+uint64(which)%uint64(len(p.queues)-1)], uint32(which) | 1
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
		if queue.wake(s, 1) > 0 { // others may still sleep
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

// wake wakes the connections that a wake-up time needs.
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

// sendWakeUps wakes the connections for which the calls under this write lock may matter.
func (c *client) sendWakeUps(hasWritten bool) {
	if hasWritten {
		c.shared.anyChange.wakeOthers(c.session, c.system)
	}
	for _, t := range c.wakeUpTimes {
		// A call that waits in this connection takes the record itself, and then wakes the next.
		if l := c.watchers.find(t.WakeUp); l == nil || !l.isNeeded || t.WakeUp == remote.ControlChange {
			c.shared.wake(t, c.system)
		}
	}
	c.wakeUpTimes = c.wakeUpTimes[:0]
}
