package file

import (
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Writers choose whom to wake by what the wait slots show, so a [listener] must keep its [waitSlot] up to date. It
// repeats four steps: arm the slot, catch up, announce the time of its next poll, and sleep. A goroutine does that in
// listenInSlot, and a caller's own thread in [client.watch].
//
// For example, A and B wait for the same group, whose only record is in a back-off until noon. A announces a poll at
// noon, and its watch sets a timer. B finds that announcement, and sets no timer. So only A wakes at noon.
//
// Invariants:
//   - The listener catches up after each arming, before it sleeps.
//   - Two slots never count on each other's timer.
//   - A slot that counts on another timer sets its due. So [client.checkSlots] wakes it if the other process hangs.

// rearmInterval is about how long a listener in a slot goes without a poll. A call has wake-up times only for its own
// topic, so they miss the rare record that a member can take because of a call to another topic.
const rearmInterval = 5 * time.Second

// armSlot prepares the next sleep in a slot. It does not arm a slot that is still armed, or that no watch needs.
func (c *client) armSlot(l *listener, now time.Time) error {
	if !l.slot.belongsTo(c.session) {
		return lockFileError(c.path)
	}
	isArmed := l.slot.waitsFor(l.wakeUp) && now.Sub(l.armed) < rearmInterval
	if l.slot.isWoken() {
		isArmed = false
		// The long replay comes before the arming. Meanwhile the slot still shows that its owner is polling, so the
		// next records wake no further process. If the replay ends all watches, the slot need not be armed at all.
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
	return c.update() // a change just before the arming has not woken the slot
}

// updateSlot tells the other connections what the watches of a slot wait for.
func (c *client) updateSlot(l *listener) {
	s := l.slot
	// Writers must skip a slot without watches. A goroutine keeps the slot, because the next watch mostly comes soon.
	if !l.isNeeded {
		s.wakeUp.Store(0)
		return
	}
	s.load.Store(uint32(c.load()))
	if s.isWoken() || l.when == l.announced {
		return
	}
	l.announced = l.when
	sharedTimer := l.sharesTimer
	// One timer is enough for a back-off or a delay. The slot withdraws its own timer before it searches for another,
	// because otherwise two slots could each count on the other.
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
		if w.listener == l { // the watch sleeps without a timer, and needs one now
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

// listenInSlot is the goroutine of a listener in a slot. It returns if no watch needs it after a sleep, or if the
// connection ends. It takes mu.
func (c *client) listenInSlot(l *listener, s *waitSlot) {
	for again := true; again; {
		c.sleepIn(s, rearmInterval)
		again = false
		_ = c.attempt(func() error {
			err := c.armSlot(l, time.Now())
			if endsConnection(err) {
				return err
			}
			c.checkWatches() // brings isNeeded up to date
			if again = l.isNeeded && c.closing.Err() == nil; !again {
				c.removeListener(l)
			}
			return nil
		})
	}
}

// sleepIn sleeps until the slot is woken, at most for the limit or rearmInterval. The caller must not hold mu.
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
