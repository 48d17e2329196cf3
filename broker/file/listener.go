package file

import (
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// lookInterval is the longest time for which a seat trusts the alarms. They miss the rare record that one member can
// take because of a call to another topic.
const lookInterval = 5 * time.Second

// A listener is a thread that sleeps in the shared page for the watches with one wake-up. It has a seat if it waits for
// records and a seat is free. Otherwise it sleeps in a [waitQueue].
//
// Seats have no timer, and no rare change wakes them. The connection's listener for rare changes does both jobs.
type listener struct {
	wakeUp remote.WakeUp
	seat   *seat     // may be nil
	caller *watch    // whose own thread sleeps in the seat, or nil for a goroutine
	armed  time.Time // when the seat was last armed

	isNeeded bool  // a watch waits
	when     int64 // the earliest time of these watches
	spurious int   // how often in a row it was woken at once, without a change of a watch
}

// find returns the listener for a wake-up, or nil.
func (w *watchers) find(which remote.WakeUp) *listener {
	for _, l := range w.listeners {
		if l.wakeUp == which {
			return l
		}
	}
	return nil
}

// listenFor makes sure that the changes of other connections reach a watch.
func (c *client) listenFor(w *watch, now time.Time) error {
	if w.listener == nil {
		w.listener = c.listenerFor(w.wakeUp, w)
		w.listener.isNeeded = true
	}
	l := w.listener
	if l.seat == nil {
		return nil
	}
	c.listenerFor(remote.RareChange, nil)
	return c.armSeat(l, now)
}

// listenerFor returns the listener for a wake-up, and starts it if necessary. w may be nil.
func (c *client) listenerFor(which remote.WakeUp, w *watch) *listener {
	if l := c.watchers.find(which); l != nil {
		return l
	}
	l := &listener{wakeUp: which}
	c.watchers.listeners = append(c.watchers.listeners, l)
	// If the process dies, the others free the seats of the sessions that the file knows.
	if which > remote.RareChange && c.local != nil && c.local.saved.Sessions[remote.Session(c.session)] {
		l.seat = c.shared.takeSeat(c.session)
	}
	switch s := l.seat; {
	case s == nil:
		c.users.Go(func() { c.listenInQueue(l) })
	case w.onThread:
		l.caller = w
		c.users.Add(1)
	default:
		c.users.Go(func() { c.listenInSeat(l, s) })
	}
	return l
}

// removeListener makes the listener's watches start another.
func (c *client) removeListener(l *listener) {
	c.watchers.listeners = slices.DeleteFunc(c.watchers.listeners, func(other *listener) bool { return other == l })
	for _, w := range c.watchers.all {
		if w.listener == l {
			w.listener = nil
			w.changed.raise()
		}
	}
	if s := l.seat; s != nil {
		l.seat = nil
		s.free()
	}
}

// updateListeners tells the listeners and their seats what the watches wait for.
func (c *client) updateListeners() {
	all := &c.watchers
	for _, l := range all.listeners {
		l.isNeeded = false
		l.when = remote.Never
	}
	for _, w := range all.all {
		if l := w.listener; l != nil && w.when != 0 {
			l.isNeeded = true
			l.when = min(l.when, w.when)
		}
	}
	for _, l := range all.listeners {
		switch {
		case l.seat == nil:
		case !l.isNeeded: // a goroutine sleeps on, because the next watch mostly comes soon
			l.seat.wakeUp.Store(0)
		case !l.seat.isWoken():
			l.seat.load.Store(uint32(c.load()))
			l.seat.looks.Store(l.when)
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

// armSeat prepares the next sleep in a seat, unless the watches are due.
func (c *client) armSeat(l *listener, now time.Time) error {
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
	l.seat.arm(l.wakeUp)
	return c.update()
}

// listenInSeat follows the file until it is woken and no watch needs it. It takes mu.
func (c *client) listenInSeat(l *listener, s *seat) {
	for again := true; again; {
		c.sleepIn(s, lookInterval)
		again = false
		_ = c.attempt(func() error {
			err := c.armSeat(l, time.Now())
			c.checkWatches()
			if again = l.isNeeded && c.closing.Err() == nil; !again {
				c.removeListener(l)
			}
			return err
		})
	}
}

// sleepIn needs no lock.
func (c *client) sleepIn(s *seat, limit time.Duration) {
	catchFault(func() { c.system.sleep(&s.owner, c.session, min(limit, lookInterval)) })
}

// wakeListener ends the sleep of a listener that has a seat.
func (c *client) wakeListener(l *listener) {
	if l.seat != nil {
		l.seat.owner.CompareAndSwap(c.session, c.session|woken)
		c.system.wake(&l.seat.owner, c.session, math.MaxInt32)
	}
}

// listenInQueue follows the file while watches need it. After many spurious wake-ups it pauses, so that the traffic of
// other connections costs this process little. It takes mu.
func (c *client) listenInQueue(l *listener) {
	queue, name := c.shared.queueFor(l.wakeUp, c.session)
	var wakeCount uint32
	var limit time.Duration
	isQuick := false
	for slept := false; ; slept = true {
		_ = c.attempt(func() error {
			isWoken := slept && queue.wakeCount.Load() != wakeCount
			if isWoken && !l.isNeeded && l.wakeUp > remote.RareChange {
				c.shared.wakeOne(l.wakeUp, c.system) // the wake-up was meant for a connection that waits
			}
			wakeCount = queue.register(name)
			now := time.Now()
			limit = c.nextCheck(now)
			switch {
			case l.wakeUp == remote.RareChange:
				return c.checkForSeats(now, limit == checkInterval, isWoken)
			case l.isNeeded:
				return c.update()
			}
			return nil
		})
		again, spurious := c.keepListening(l, isQuick)
		if !again {
			return
		}
		if spurious > 8 {
			time.Sleep(time.Millisecond)
		}
		began := time.Now()
		catchFault(func() { c.system.sleep(&queue.wakeCount, wakeCount, limit) })
		isQuick = time.Since(began) < time.Millisecond/2
	}
}

// keepListening reports whether listenInQueue must go on, and counts spurious wake-ups. It takes mu.
func (c *client) keepListening(l *listener, isQuick bool) (again bool, spurious int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	l.spurious++
	if !isQuick {
		l.spurious = 0
	}
	hasSeat := func(other *listener) bool { return other.seat != nil }
	again = l.isNeeded || l.wakeUp == remote.RareChange && slices.ContainsFunc(c.watchers.listeners, hasSeat)
	if again = again && c.closing.Err() == nil && c.failure == nil; !again {
		c.removeListener(l)
	}
	return again, l.spurious
}

// wakeWatchers wakes all watches and seats, because the connection closes or ends.
func (c *client) wakeWatchers() {
	for _, w := range c.watchers.all {
		w.changed.raise()
	}
	for _, l := range c.watchers.listeners {
		if !catchFault(func() { c.wakeListener(l) }) {
			_ = c.lockFile.Truncate(pageSize) // another program has cut the page off, and a wake-up needs it
			catchFault(func() { c.wakeListener(l) })
		}
	}
}
