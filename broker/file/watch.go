package file

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call that waits, for example for a record, depends on the calls of other processes. It cannot wait with the write
// lock, so it begins a watch, and tries again when the watch returns. The section "Waiting" of FORMAT.md is the
// overview of how the processes wake each other; read it first.
//
// For example, a worker finds no record, so the time of its watch is [remote.Never]. Another process sends a record
// that is delayed until noon, and wakes the watch's [listener]. The listener replays the send, and checkWatches sets
// the time to noon. The watch sets a timer and returns at noon, and the worker calls next again.
//
// Invariants:
//   - A watch reserves nothing. Another worker may take the record first, and the caller then begins a new watch.
//   - Each [client.attempt] ends with checkWatches. So the watches see each change of the local state, whichever
//     goroutine has made or replayed it.
//   - A cancelled watch passes its wake-up on, because it may be the only watch that was woken for a record.

// A watch is one wait for a condition. The mu of its connection guards the fields that change.
type watch struct {
	// condition is the encoded argument of [remote.FileMachine.Watch].
	condition []byte
	// onThread allows the caller's own thread to be the listener.
	onThread bool

	// due computes from when the condition holds. It reads watchers.local, and is nil until there is a local state.
	due func() int64
	// wakeUp names the changes that can alter the result of due.
	wakeUp remote.WakeUp
	// when is the last result of due: a time in milliseconds since 1970, [remote.Never], or 0 for "now". Once it is 0,
	// it stays 0, and the watch returns.
	when int64
	// listener sleeps in the shared page for this watch. It is nil until the watch must sleep.
	listener *listener
	// changed wakes the caller, unless its thread is the listener.
	changed signal
	// isAwake is true while the caller holds mu in prepareSleep, where it needs no wake-up.
	isAwake bool
}

// isListener reports whether the watch's own thread sleeps in a slot.
func (w *watch) isListener() bool { return w.listener != nil && w.listener.caller == w }

// watchers holds the watches of a connection, and their listeners.
type watchers struct {
	all []*watch
	// listeners has at most one listener for each wake-up.
	listeners []*listener

	// local is the local state that load and the due functions of the watches read.
	local *localState
	// controlChange is the position up to which these functions know the control changes. A later control change or a
	// new local state makes them invalid, and checkWatches replaces them.
	controlChange int64
	// load is the result of [remote.FileMachine.Load]. It is nil until a wait slot needs it.
	load func() int

	// watchdogRenewed is when this connection last took or renewed the watchdog's [lease].
	watchdogRenewed int64
}

// Watch implements [remote.Client]. It takes its locks itself.
func (c *client) Watch(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{condition: condition})
}

// WatchOnThread implements [remote.FileClient]. It takes its locks itself.
func (c *client) WatchOnThread(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{condition: condition, onThread: futex.Supported && !c.tuning.portable})
}

// watch returns nil when the time of w has come. It fails if ctx or the connection ends. It takes mu.
func (c *client) watch(ctx context.Context, w *watch) (err error) {
	w.when = remote.Never
	w.changed = make(signal, 1)
	defer func() { c.endWatch(w, err != nil) }()
	// This update shows whether the watch must sleep at all, and for which wake-up. If its error ends the connection,
	// prepareSleep returns that error.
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

// prepareSleep gives the watch a listener, and returns how long it may sleep. An hour means that it needs no timer. s
// is the wait slot in which its own thread must sleep, or nil. prepareSleep takes mu.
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
	usesSharedTimer := until > 0 && w.listener != nil && w.listener.sharesTimer
	if w.when == remote.Never || usesSharedTimer {
		return time.Hour, s, nil
	}
	// A timer does not notice if the system's clock is set, so the watch reads the clock at least once a second.
	return time.Duration(min(until, 1000)) * time.Millisecond, s, nil
}

// sleepOnThread returns when the slot is woken, ctx ends, or the limit is over.
func (c *client) sleepOnThread(ctx context.Context, w *watch, s *waitSlot, limit time.Duration) {
	// A thread in the kernel cannot select on ctx, so another goroutine must wake it.
	defer context.AfterFunc(ctx, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		catchFault(func() { c.raise(w) })
	})()
	c.sleepIn(s, limit)
}

// raise wakes the caller of a watch, wherever it sleeps.
func (c *client) raise(w *watch) {
	switch {
	case w.isAwake:
	case w.isListener():
		c.interruptSlot(w.listener)
	default:
		w.changed.raise()
	}
}

// endWatch removes a watch. isAbandoned says that the caller will not try to take a record, so another connection is
// woken in its place. endWatch takes mu.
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
		// The slot may know of a record that the local state lacks. This read must follow updateListeners, because
		// until then other connections can still count on the slot.
		if l.slot != nil {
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

// update brings the local state up to date. It first tries without the write lock. That can fail in a healthy file,
// because other connections may reuse the space that it reads, so the second try takes the lock.
func (c *client) update() error {
	if c.recovering(func() error { return c.refresh(time.Now()) }) == nil {
		return nil
	}
	return c.locked(func() error { return c.prepare(time.Now()) })
}

// checkWatches computes the time of each watch from the local state, and wakes the watches whose time has changed.
func (c *client) checkWatches() {
	all := &c.watchers
	if len(all.all) == 0 && all.local == nil {
		return
	}
	defer c.updateListeners()
	if len(all.all) == 0 && all.local != c.local {
		all.local = nil // so that the old state can be garbage collected
		all.load = nil
		return
	}
	// A checkpoint or a failed change has dropped the local state, but the watches need one.
	if c.local == nil && c.recovering(c.catchUp) != nil {
		return
	}
	// A control change counts only when the local state has replayed it.
	controlChange := min(c.shared.controlChange.Load(), c.local.at)
	isOutdated := all.local != c.local || all.controlChange < controlChange
	if isOutdated {
		all.local = c.local
		all.controlChange = controlChange
		all.load = nil
	}
	for _, w := range all.all {
		if w.when == 0 || (w.wakeUp == remote.ControlChange && !isOutdated) {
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

// dueOf returns the time of a watch. It returns 0 if the watch now needs another wake-up than its listener has, for
// example because its member has left. The watch then ends, and its caller begins a new one.
func (c *client) dueOf(w *watch, isOutdated bool) int64 {
	if w.due == nil || isOutdated {
		w.due, w.wakeUp = c.local.machine.Watch(w.condition)
		if w.listener != nil && w.listener.wakeUp != w.wakeUp {
			return 0
		}
	}
	return w.due()
}
