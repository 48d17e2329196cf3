package file

import (
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A listener is a thread that sleeps in the shared page for the watches with one wake-up. It has a [waitSlot] if it waits
// for records and a slot is free. Otherwise it sleeps in a [waitQueue].
//
// No control change wakes a slot, and a slot does not check the file. The listener for control changes does both for it.
type listener struct {
	wakeUp   remote.WakeUp
	isNeeded bool  // a watch waits
	when     int64 // the earliest time of these watches
	spurious int   // how often in a row it was woken at once, without a change of a watch

	// The rest is only for a slot.
	slot        *waitSlot
	caller      *watch    // whose own thread sleeps in the slot, or nil for a goroutine
	armed       time.Time // when the slot was last armed
	announced   int64     // the value of when that the slot shows
	sharesTimer bool      // another slot looks at that time, so the watches need no timer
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
	isNew := w.listener == nil
	if isNew {
		w.listener = c.listenerFor(w.wakeUp, w)
		w.listener.isNeeded = true
	}
	if w.listener.slot != nil {
		c.listenerFor(remote.ControlChange, nil)
		if w.listener.caller != nil && !w.isListener() { // that thread may not have seen the mark woken yet
			return nil
		}
		return c.armSlot(w.listener, now)
	}
	if isNew { // the listener may have skipped a change, because no watch needed it
		return c.update()
	}
	return nil
}

// listenerFor returns the listener for a wake-up, and starts it if necessary. w may be nil.
func (c *client) listenerFor(which remote.WakeUp, w *watch) *listener {
	if l := c.watchers.find(which); l != nil {
		return l
	}
	queue, name := c.shared.queueFor(which, c.session) // here, because that may fault
	l := &listener{wakeUp: which}
	c.watchers.listeners = append(c.watchers.listeners, l)
	// If the process dies, the others free the slots of the sessions that the file knows.
	if which.IsForRecords() && c.local != nil && c.local.saved.Sessions[remote.Session(c.session)] {
		l.slot = c.shared.takeSlot(c.session)
	}
	switch s := l.slot; {
	case s == nil:
		c.users.Go(func() { c.listenInQueue(l, queue, name) })
	case w.onThread:
		l.caller = w
		c.users.Add(1)
	default:
		c.users.Go(func() { c.listenInSlot(l, s) })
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
	if s := l.slot; s != nil {
		l.slot = nil
		s.free()
	}
}

// updateListeners tells the listeners and their slots what the watches wait for.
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
		if l.slot != nil {
			c.updateSlot(l)
		}
	}
}

// wakeWatchers wakes all watches and listeners, because the connection closes or ends.
func (c *client) wakeWatchers() {
	for _, w := range c.watchers.all {
		w.changed.raise()
	}
	if !catchFault(c.wakeListeners) {
		_ = c.lockFile.Truncate(pageSize) // another program has cut the page off, and a wake-up needs it
		catchFault(c.wakeListeners)
	}
}

func (c *client) wakeListeners() {
	for _, l := range c.watchers.listeners {
		if l.slot != nil {
			c.interruptSlot(l)
		} else {
			queue, _ := c.shared.queueFor(l.wakeUp, c.session)
			queue.wake(c.system, math.MaxInt32)
		}
	}
}
