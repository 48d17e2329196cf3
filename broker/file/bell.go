package file

import (
	"math"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A bell is a place in the shared page at which connections sleep until a [remote.WakeUp].
type bell struct {
	rings   atomic.Uint32 // counts the wake-ups; the sleepers wait for a change of this word
	sleeper atomic.Uint32 // 0 if none sleeps here, otherwise the one session or group that does, or several
}

const several = math.MaxUint32

// find returns the queue for a wake-up, and the name under which the session sleeps there. Groups may share a queue.
func (b *board) find(which remote.WakeUp, session uint32) (place *bell, name uint32) {
	switch which {
	case remote.AnyChange:
		return &b.bell, session
	case remote.RareChange:
		return &b.bells[0], session
	}
	return &b.bells[1+int(which)%(len(b.bells)-1)], uint32(which)
}

// listen announces a sleeper, and returns the wake count on which it must wait. The next wake-up ends that wait.
func (b *bell) listen(name uint32) uint32 {
	rings := b.rings.Load()
	if !b.sleeper.CompareAndSwap(0, name) && b.sleeper.Load() != name {
		b.sleeper.Store(several)
	}
	return rings
}

// wake wakes at most count sleepers, and returns their number if the system tells it.
func (b *bell) wake(s system, count int) int {
	b.sleeper.Store(0)
	b.rings.Add(1)
	return s.wake(&b.rings, count)
}

// ring wakes all sleepers, unless the only sleeper is this session.
func (b *bell) ring(session uint32, s system) {
	if sleeper := b.sleeper.Load(); sleeper != 0 && sleeper != session {
		b.wake(s, math.MaxInt32)
	}
}

// ringOne wakes the connection that has waited longest for a record of the group. If that connection is stopped,
// the others find the record after checkInterval.
func (b *board) ringOne(group remote.WakeUp, s system) {
	switch place, name := b.find(group, 0); place.sleeper.Load() {
	case several:
		place.wake(s, math.MaxInt32)
	case name:
		if place.wake(s, 1) > 0 { // others may still sleep
			place.listen(name)
		}
	}
}

// wakeAll wakes the sleepers of all queues.
func (b *board) wakeAll(s system) {
	b.bell.wake(s, math.MaxInt32)
	b.ringOthers(s)
}

// ringOthers wakes all sleepers except those of [remote.AnyChange].
func (b *board) ringOthers(s system) {
	for i := range b.bells {
		b.bells[i].ring(0, s)
	}
}

// ring wakes the connections for which the changes under this write lock may matter.
func (c *client) ring() {
	c.board.bell.ring(c.session, c.system)
	for _, which := range c.rung {
		if which == remote.RareChange {
			c.board.ringOthers(c.system)
		} else if !c.watchers.has(which) { // otherwise this connection takes the record, and then wakes the next
			c.board.ringOne(which, c.system)
		}
	}
	c.rung = c.rung[:0]
}
