package file

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A watch is a call that waits for a condition, for example for a record. It takes nothing.
type watch struct {
	condition []byte
	onThread  bool // the caller's thread may be the listener

	due      func() int64  // reads watchers.local; nil until the connection has a local state
	wakeUp   remote.WakeUp // the wake-up that can change the result of due
	when     int64         // the last result of due, until that is 0
	listener *listener     // nil until the watch must sleep
	changed  signal
	isAwake  bool // the caller holds mu, so it needs no wake-up
}

// isListener reports whether the watch's own thread sleeps in a slot.
func (w *watch) isListener() bool { return w.listener != nil && w.listener.caller == w }

// watchers are the watches of a connection, and their listeners.
type watchers struct {
	all       []*watch
	listeners []*listener // at most one for each wake-up

	local         *localState // which load and the watches read
	controlChange int64       // they know the control changes up to this position
	load          func() int  // see [remote.FileMachine.Load]; nil until a slot needs it

	watchdogRenewed int64 // when this connection was last the watchdog; see [lease]
}

// Watch implements [remote.Client]. It takes its locks itself.
func (c *client) Watch(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{condition: condition})
}

// WatchOnThread implements [remote.FileClient]. It takes its locks itself.
func (c *client) WatchOnThread(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{condition: condition, onThread: futex.Supported && !c.tuning.portable})
}

func (c *client) watch(ctx context.Context, w *watch) (err error) {
	w.when = remote.Never
	w.changed = make(signal, 1)
	defer func() { c.endWatch(w, err != nil) }()
	_ = c.attempt(func() error {
		c.watchers.all = append(c.watchers.all, w)
		return c.update()
	})
	for {
		left, s, err := c.prepareSleep(w)
		if left <= 0 || err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if s != nil {
			c.sleepOnThread(ctx, w, s, left)
			continue
		}
		var due <-chan time.Time
		if left < time.Hour {
			due = time.After(left)
		}
		select {
		case <-w.changed:
		case <-due:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// prepareSleep returns how long the watch must still wait, and the slot in which its own thread must sleep, or nil.
// It takes mu.
func (c *client) prepareSleep(w *watch) (left time.Duration, s *waitSlot, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if c.closing.Err() == nil && w.when > now.UnixMilli() {
		w.isAwake = true
		_ = c.attemptLocked(func() error { return c.listenFor(w, now) })
		w.isAwake = false
	}
	switch {
	case c.closing.Err() != nil:
		return 0, nil, broker.ErrClosed
	case c.failure != nil:
		return 0, nil, c.failure
	}
	if w.isListener() {
		s = w.listener.slot
	}
	until := w.when - now.UnixMilli()
	if w.when == remote.Never || until > 0 && w.listener != nil && w.listener.sharesTimer {
		return time.Hour, s, nil
	}
	return time.Duration(min(until, 1000)) * time.Millisecond, s, nil // the clock may be set meanwhile
}

// sleepOnThread returns when the slot is woken, ctx ends, or the limit is over.
func (c *client) sleepOnThread(ctx context.Context, w *watch, s *waitSlot, limit time.Duration) {
	defer context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		catchFault(func() { c.raise(w) })
	})()
	c.sleepIn(s, limit)
}

// raise wakes the call of a watch.
func (c *client) raise(w *watch) {
	switch {
	case w.isAwake:
	case w.isListener():
		c.interruptSlot(w.listener)
	default:
		w.changed.raise()
	}
}

// endWatch removes a watch. If its caller makes no call, another connection gets its wake-up time. It takes mu.
func (c *client) endWatch(w *watch, isAbandoned bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watchers.all = slices.DeleteFunc(c.watchers.all, func(other *watch) bool { return other == w })
	if w.isListener() {
		defer c.users.Done()
	}
	l := w.listener
	w.listener = nil
	if l == nil || c.failure != nil {
		return
	}
	catchFault(func() {
		c.updateListeners()
		t := remote.WakeUpTime{WakeUp: l.wakeUp, Due: w.when}
		if l.slot != nil { // after updateListeners, because from then on no other connection counts on the slot
			t.Due = min(t.Due, l.slot.due.Load())
		}
		if l.caller == w {
			c.removeListener(l)
		}
		if isAbandoned && l.wakeUp.IsForRecords() {
			c.shared.wake(t, c.system)
		}
	})
}

// update brings the local state up to date for the watches.
func (c *client) update() error {
	if c.recovering(func() error { return c.refresh(time.Now()) }) == nil {
		return nil
	}
	return c.locked(func() error { return c.prepare(time.Now()) })
}

// checkWatches wakes the watches whose time has changed.
func (c *client) checkWatches() {
	all := &c.watchers
	if len(all.all) == 0 && all.local == nil {
		return
	}
	defer c.updateListeners()
	if len(all.all) == 0 && all.local != c.local {
		all.local = nil // lets go of its memory
		all.load = nil
		return
	}
	if c.local == nil && c.recovering(c.catchUp) != nil {
		return
	}
	controlChange := min(c.shared.controlChange.Load(), c.local.at)
	isOutdated := all.local != c.local || all.controlChange < controlChange
	if isOutdated {
		all.local = c.local
		all.controlChange = controlChange
		all.load = nil
	}
	for _, w := range all.all {
		if w.when == 0 || w.wakeUp == remote.ControlChange && !isOutdated {
			continue
		}
		if when := c.dueOf(w, isOutdated); when != w.when {
			w.when = when
			c.raise(w)
			if w.listener != nil {
				w.listener.spurious = 0
			}
		}
	}
}

// dueOf returns the time of a watch. A watch ends if its wake-up has changed, and the caller then begins another.
func (c *client) dueOf(w *watch, isOutdated bool) int64 {
	if w.due == nil || isOutdated {
		w.due, w.wakeUp = c.local.machine.Watch(w.condition)
		if c.local.level < waitSlotLevel {
			w.wakeUp = remote.AnyChange
		}
		if w.listener != nil && w.listener.wakeUp != w.wakeUp {
			return 0
		}
	}
	return w.due()
}
