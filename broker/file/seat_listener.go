package file

import (
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// lookInterval is about how long a seat trusts the alarms. They miss the rare record that one member can take because
// of a call to another topic.
const lookInterval = 5 * time.Second

// armSeat prepares the next sleep in a seat, unless the watches are due.
func (c *client) armSeat(l *listener, now time.Time) error {
	if !l.seat.belongsTo(c.session) {
		return lockFileError(c.path)
	}
	isArmed := l.seat.waitsFor(l.wakeUp) && now.Sub(l.armed) < lookInterval
	if l.seat.isWoken() {
		isArmed = false
		// The seat stays marked during the long replay, so that the next records do not wake further processes.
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
	l.seat.arm(l.wakeUp)
	return c.update()
}

// updateSeat tells the other connections what the watches of a seat wait for.
func (c *client) updateSeat(l *listener) {
	s := l.seat
	if !l.isNeeded { // a goroutine sleeps on, because the next watch mostly comes soon
		s.wakeUp.Store(0)
		return
	}
	s.load.Store(uint32(c.load()))
	if s.isWoken() || l.when == l.announced {
		return
	}
	l.announced = l.when
	relied := l.relies
	// One timer is enough for a back-off or a delay. The seat gives its own up first, so that two seats cannot rely on
	// each other.
	s.looks.Store(remote.Never)
	alarm := remote.WakeUpTime{WakeUp: l.wakeUp, Due: l.when}
	l.relies = l.when != remote.Never && c.shared.hasSeatInTime(alarm, time.Now().UnixMilli())
	if l.relies {
		s.due.CompareAndSwap(remote.Never, l.when)
		return
	}
	s.looks.Store(l.when)
	if !relied {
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

// listenInSeat follows the file until it is woken and no watch needs it. It takes mu.
func (c *client) listenInSeat(l *listener, s *seat) {
	for again := true; again; {
		c.sleepIn(s, lookInterval)
		again = false
		_ = c.attempt(func() error {
			err := c.armSeat(l, time.Now())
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
func (c *client) sleepIn(s *seat, limit time.Duration) {
	catchFault(func() { c.system.sleep(&s.owner, c.session, min(limit, lookInterval)) })
}

// interruptSeat ends the sleep of a listener of this connection.
func (c *client) interruptSeat(l *listener) {
	if l.seat != nil { // nil after the end of the connection
		l.seat.owner.CompareAndSwap(c.session, c.session|woken)
		c.system.wake(&l.seat.owner, c.session, math.MaxInt32)
	}
}
