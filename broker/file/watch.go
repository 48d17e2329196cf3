package file

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A call that waits, for example for a record, depends on the calls of other processes. It cannot wait with the write
// lock, so it begins a watch, and tries again when the watch returns. The section "Waiting" of FORMAT.md is the
// overview of how the processes wake each other; read it first.
//
// For example, a worker finds no record, so the time of its watch is [remote.Never]. Another process sends a record
// that is delayed until noon, and wakes the connection's listener. The listener replays the send, and checkWatches sets
// the time to noon. The watch sets a timer and returns at noon, and the worker calls next again.
//
// Invariants:
//   - A watch reserves nothing. Another worker may take the record first, and the caller then begins a new watch.
//   - Each [client.attempt] ends with checkWatches. So the watches see each change of the local state, whichever
//     goroutine has made or replayed it.
//   - A cancelled watch passes its wake-up on, because it may be the only watch that was woken for a record.
//   - Of the watches with [remote.Status.IsQueued], only the first is sure to have the current time. When it ends, the
//     call of its caller changes their subject, or else endWatch checks the next.

// A watch is one wait for a condition. The mu of its connection guards the fields that change.
type watch struct {
	// encoded is the argument of [remote.Watchable.Watch].
	encoded []byte
	// onThread allows the caller's own thread to sleep in a slot.
	onThread bool

	// condition reads watchers.local. It is nil until there is a local state.
	condition remote.Condition
	// status is its last result that had subjects.
	status remote.Status
	// when is the time of the watch: in milliseconds since 1970, [remote.Never], or 0 for "now". Once it is 0, it stays
	// 0, and the watch returns.
	when  int64
	index int // in watchers.all
	entry remote.IndexEntry[*watch]

	// isAnnounced is false until the watch must sleep; see [client.announce].
	isAnnounced bool
	list        *waitList // nil unless the watch sleeps for records
	listIndex   int       // in list.waiting, or -1
	countedIn   *int      // a counter of the [listener], or nil

	// changed wakes the caller, unless its thread sleeps in a slot.
	changed signal
	// isAwake is true while the caller holds mu in prepareSleep, where it needs no wake-up.
	isAwake bool
}

// sleepsInSlot reports whether the watch's own thread sleeps in a slot.
func (w *watch) sleepsInSlot() bool { return w.list != nil && w.list.caller == w }

// watchers holds the watches of a connection.
type watchers struct {
	all     []*watch                    // in no order
	index   remote.WatchIndex[*watch]   // has those whose time is not 0
	lists   map[remote.WakeUp]*waitList // has those with a slot or a waiting watch
	slotted []*waitList                 // the lists with a slot

	// local is the local state that the conditions read.
	local *localState
	// The next round of checks has the watches of unchecked, or with checksAll all watches, even without a change.
	unchecked []*watch
	checksAll bool
	round     int64
}

// Watch implements [remote.Client]. It takes its locks itself.
func (c *client) Watch(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{encoded: condition})
}

// WatchOnThread implements [remote.FileClient]. It takes its locks itself.
func (c *client) WatchOnThread(ctx context.Context, condition []byte) error {
	return c.watch(ctx, &watch{encoded: condition, onThread: futex.Supported && !c.tuning.portable})
}

// watch returns nil when the time of w has come. It fails if ctx or the connection ends. It takes mu.
func (c *client) watch(ctx context.Context, w *watch) (err error) {
	w.when = remote.Never
	w.changed = make(signal, 1)
	defer func() { c.endWatch(w, err != nil) }()
	c.beginWatch(w)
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

// beginWatch adds a watch, and finds out whether it must sleep at all, and for which wake-up. If that ends the
// connection, prepareSleep returns the error. beginWatch takes mu.
func (c *client) beginWatch(w *watch) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := &c.watchers
	w.index = len(all.all)
	all.all = append(all.all, w)
	_ = c.attemptLocked(func() error {
		all.unchecked = append(all.unchecked, w)
		return c.update()
	})
}

// prepareSleep announces the watch, and returns how long it may sleep. An hour means that it needs no timer. s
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
	if w.sleepsInSlot() {
		s = w.list.slot
	}
	until := w.when - now.UnixMilli()
	usesSharedTimer := until > 0 && w.list != nil && w.list.sharesTimer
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
	catchFault(func() { c.system.sleep(&s.owner, c.session, min(limit, fullCheckInterval)) })
}

// raise wakes the caller of a watch, wherever it sleeps.
func (c *client) raise(w *watch) {
	switch {
	case w.isAwake:
	case w.sleepsInSlot():
		c.interruptSlot(w.list)
	default:
		w.changed.raise()
	}
}

// endWatch removes a watch. isAbandoned says that the caller will not try to take a record, so another watch is woken
// in its place. endWatch takes mu.
func (c *client) endWatch(w *watch, isAbandoned bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := &c.watchers
	all.all[len(all.all)-1].index = w.index
	all.all = deleteUnordered(all.all, w.index)
	all.stopWaiting(w)
	due := w.when
	w.when = 0 // because unchecked may still have the watch
	l := w.list
	hadSlot := w.sleepsInSlot()
	if hadSlot {
		l.caller = nil
		defer c.users.Done()
	}
	if isAbandoned && w.status.IsQueued && c.closing.Err() == nil {
		all.unchecked = all.index.AppendConcerned(all.unchecked, w.status.Subjects[0])
		if len(all.unchecked) > 0 {
			_ = c.attemptLocked(func() error { return nil })
		}
	}
	if l != nil && c.failure == nil {
		catchFault(func() { c.leaveList(l, due, hadSlot, isAbandoned) })
	}
}

// leaveList follows the end of a watch with this time. hadSlot says that its thread has slept in the list's slot.
func (c *client) leaveList(l *waitList, due int64, hadSlot, isAbandoned bool) {
	c.updateSlots()
	if c.closing.Err() != nil { // no watch is checked any more, so this one may lack the time of the first
		due = min(due, l.when)
	}
	if l.slot != nil {
		// The slot may know of a record that the local state lacks. This read must follow updateSlots, because until
		// then other connections can still count on the slot.
		due = min(due, l.slot.due.Load())
	}
	switch {
	case hadSlot && l.isNeeded() && c.closing.Err() == nil:
		c.interruptSlot(l) // so that the listener takes the slot over
	case hadSlot:
		c.freeSlotsIf(func(other *waitList) bool { return other == l })
	}
	if isAbandoned {
		t := remote.WakeUpTime{WakeUp: l.wakeUp, Due: due, Claimants: allSessions}
		c.wake(t, time.Now().UnixMilli(), new(remote.SessionSet))
	}
}

// update brings the local state up to date. It first tries without the write lock. That can fail in a healthy file,
// because other connections may reuse the space that it reads, so the second try takes the lock.
func (c *client) update() error {
	if c.recovering(func() error { return c.refresh(time.Now()) }) == nil {
		return nil
	}
	return c.locked(func() error { return c.prepare(time.Now()) })
}

// checkWatches checks the watches whose subjects have changed.
func (c *client) checkWatches() {
	all := &c.watchers
	if len(all.all) == 0 {
		all.local = nil // so that an old state can be garbage collected
		all.unchecked = nil
		return
	}
	defer c.updateSlots()
	// A checkpoint or a failed change has dropped the local state, but the watches need one.
	if c.local == nil && c.recovering(c.catchUp) != nil {
		all.unchecked = nil // the next local state is new
		return
	}
	changes := c.local.machine.TakeChanges()
	if all.local != c.local {
		all.local = c.local
		all.checksAll = true
		for _, w := range all.all {
			w.condition = nil
		}
	}
	if changes.All || all.checksAll {
		all.unchecked = append(all.unchecked, all.all...)
	} else {
		for _, subject := range changes.Subjects {
			all.unchecked = all.index.AppendConcerned(all.unchecked, subject)
		}
	}
	all.checksAll = false
	all.round++
	for _, w := range all.unchecked {
		if w.when != 0 {
			c.check(w)
		}
	}
	all.unchecked = slices.Delete(all.unchecked, 0, len(all.unchecked))
}

// check computes the time of a watch from the local state, and wakes the watch if that time has changed.
func (c *client) check(w *watch) {
	all := &c.watchers
	if w.condition == nil {
		w.condition = c.local.machine.Watch(codec.Latest, w.encoded)
	}
	status := w.condition()
	// If the writers would no longer find the watch, it ends, and its caller begins a new one.
	if w.isAnnounced && (status.WakeUp != w.status.WakeUp || status.Claimant != w.status.Claimant) {
		status.Due = 0
	}
	if status.Subjects[0] != nil {
		w.status = status
	}
	if status.Due == 0 {
		all.stopWaiting(w)
	} else {
		all.index.Put(w, &w.entry, &status)
		if l := w.list; l != nil && (l.round != all.round || status.Due < l.when) {
			l.when, l.round = status.Due, all.round
		}
	}
	if status.Due != w.when {
		w.when = status.Due
		c.raise(w)
		c.listener.spurious = 0
	}
}
