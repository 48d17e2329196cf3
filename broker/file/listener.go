package file

import (
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Another process can wake a thread only through a word of the shared page, and a thread can sleep on only one word.
// But a connection may have many watches. So all its watches with the same [remote.WakeUp] share one listener, which
// sleeps for them. When it is woken, it replays the new calls, and [client.checkWatches] wakes the watches.
//
// For example, a process has eight idle workers in a group ordered by key. Their eight watches share one listener in a
// [waitSlot]. A second listener waits for control changes in a [waitQueue].
//
// Invariants:
//   - A connection has at most one listener for each wake-up.
//   - A listener first announces itself in the shared page, then catches up, and only then sleeps. A writer first
//     commits, and then searches for sleepers. So the listener sees the change, or the writer sees the listener.
//   - A connection with a wait slot also has a listener for control changes. These changes wake no slot, and only the
//     listeners in wait queues make the checks of watchdog.go.

// A listener is a goroutine, or a caller's thread, that sleeps in the shared page. It has a [waitSlot] if it waits for
// records and a slot is free. Otherwise it sleeps in a [waitQueue]. The mu of its connection guards the fields that
// change.
type listener struct {
	// wakeUp is what the listener waits for. It never changes.
	wakeUp remote.WakeUp
	// isNeeded is true while a watch waits for this listener. A goroutine outlives its watches until it next wakes.
	isNeeded bool
	// when is the earliest time of these watches. It may be [remote.Never].
	when int64
	// spurious counts the consecutive sleeps in a wait queue that have ended at once, and have changed no watch.
	spurious int

	// slot is nil for a listener in a wait queue, which does not use the fields below either.
	slot *waitSlot
	// caller is the watch whose own thread sleeps in the slot. It is nil if a goroutine sleeps there.
	caller *watch
	// armed is when the slot was last armed.
	armed time.Time
	// announced is the time that updateSlot has last handled, so that it can skip a repetition. Arming resets it to 0.
	announced int64
	// sharesTimer is true if the owner of another slot polls by that time, so these watches set no timer.
	sharesTimer bool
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
		// The thread of another watch sleeps in this slot, and only that thread may arm it. Arming clears the bit
		// woken, so a thread that has not seen the bit yet would sleep through its wake-up.
		if w.listener.caller != nil && !w.isListener() {
			return nil
		}
		return c.armSlot(w.listener, now)
	}
	if isNew { // a listener replays only for its watches, so it may have skipped a change since the first update
		return c.update()
	}
	return nil
}

// listenerFor returns the listener for a wake-up, and starts it if necessary. w may be nil unless the wake-up is for
// records.
func (c *client) listenerFor(which remote.WakeUp, w *watch) *listener {
	if l := c.watchers.find(which); l != nil {
		return l
	}
	// This access faults if the lock file was truncated. The caller recovers from that, but a new goroutine would not.
	queue, name := c.shared.queueFor(which, c.session)
	l := &listener{wakeUp: which}
	c.watchers.listeners = append(c.watchers.listeners, l)
	// Only a session that the file knows gets a slot. Otherwise no connection would free the slot after a crash.
	if which.IsForRecords() && c.local != nil && c.local.saved.Sessions[remote.Session(c.session)] {
		l.slot = c.shared.takeSlot(c.session)
	}
	switch s := l.slot; {
	case s == nil:
		c.users.Go(func() { c.listenInQueue(l, queue, name) })
	case w.onThread:
		l.caller = w
		c.users.Add(1) // until endWatch, so that Close does not unmap the page under the thread
	default:
		c.users.Go(func() { c.listenInSlot(l, s) })
	}
	return l
}

// removeListener removes a listener and frees its slot. It wakes the remaining watches, which start a new listener.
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

// wakeListeners ends the sleep of each listener. In a wait queue it wakes all sleepers, because it cannot choose one.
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
