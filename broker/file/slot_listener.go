package file

import (
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// rearmInterval is about how long a slot trusts the wake-up times. They miss the rare record that one member can take because
// of a call to another topic.
const rearmInterval = 5 * time.Second

// armSlot prepares the next sleep in a slot, unless the watches are due.
func (c *client) armSlot(l *listener, now time.Time) error {
	if !l.slot.belongsTo(c.session) {
		return lockFileError(c.path)
	}
	isArmed := l.slot.waitsFor(l.wakeUp) && now.Sub(l.armed) < rearmInterval
	if l.slot.isWoken() {
		isArmed = false
		// The slot stays marked during the long replay, so that the next records do not wake further processes.
		if err := c.update(); endsConnection(err) {
			return err
		}
		c.checkWatches()
	}
	if isArmed || !l.isNeeded {
		return nil
	}
	l.armed = now
	l.announced = 0
	l.slot.arm(l.wakeUp)
	return c.update()
}

// updateSlot tells the other connections what the watches of a slot wait for.
func (c *client) updateSlot(l *listener) {
	s := l.slot
	if !l.isNeeded { // a goroutine sleeps on, because the next watch mostly comes soon
		s.wakeUp.Store(0)
		return
	}
	s.load.Store(uint32(c.load()))
	if s.isWoken() || l.when == l.announced {
		return
	}
	l.announced = l.when
	sharedTimer := l.sharesTimer
	// One timer is enough for a back-off or a delay. The slot gives its own up first, so that two slots cannot rely on
	// each other.
	s.nextPoll.Store(remote.Never)
	t := remote.WakeUpTime{WakeUp: l.wakeUp, Due: l.when}
	l.sharesTimer = l.when != remote.Never && c.shared.hasSlotInTime(t, time.Now().UnixMilli())
	if l.sharesTimer {
		s.due.CompareAndSwap(remote.Never, l.when)
		return
	}
	s.nextPoll.Store(l.when)
	if !sharedTimer {
		return
	}
	for _, w := range c.watchers.all {
		if w.listener == l { // it must set its timer now
			w.changed.raise()
		}
	}
}

// load returns how many records the members of this connection hold.
func (c *client) load() int {
	all := &c.watchers
	if all.load == nil && c.local != nil && all.local == c.local {
		all.load = c.local.machine.Load(remote.Session(c.session))
	}
	if all.load == nil {
		return 0
	}
	return all.load()
}

// listenInSlot follows the file until it is woken and no watch needs it. It takes mu.
func (c *client) listenInSlot(l *listener, s *waitSlot) {
	for again := true; again; {
		c.sleepIn(s, rearmInterval)
		again = false
		_ = c.attempt(func() error {
			err := c.armSlot(l, time.Now())
			if endsConnection(err) {
				return err
			}
			c.checkWatches()
			if again = l.isNeeded && c.closing.Err() == nil; !again {
				c.removeListener(l)
			}
			return nil
		})
	}
}

// sleepIn needs no lock.
func (c *client) sleepIn(s *waitSlot, limit time.Duration) {
	catchFault(func() { c.system.sleep(&s.owner, c.session, min(limit, rearmInterval)) })
}

// interruptSlot ends the sleep of a listener of this connection.
func (c *client) interruptSlot(l *listener) {
	if l.slot != nil { // nil after the end of the connection
		l.slot.owner.CompareAndSwap(c.session, c.session|woken)
		c.system.wake(&l.slot.owner, c.session, math.MaxInt32)
	}
}
