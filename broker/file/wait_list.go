package file

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Writers choose whom to wake by what the wait slots show, so a connection must keep its slots up to date. For each, it
// repeats four steps: arm the slot, catch up, announce the time of its next poll, and sleep. The listener does that in
// [client.checkSlots], and a caller's own thread in [client.watch].
//
// For example, A and B wait for the same group, whose only record is in a back-off until noon. A announces a poll at
// noon, and its watch sets a timer. B finds that announcement, and sets no timer. So only A wakes at noon.
//
// Invariants:
//   - The connection catches up after each arming, before the thread sleeps.
//   - A list keeps its slot while one of its watches waits.
//   - Two slots never count on each other's timer.
//   - A slot that counts on another timer sets its due. So [client.checkSlots] wakes it if the other process hangs.

// maxOwnSlots is how many wait slots a connection takes, so that it leaves some to the others, and reads them quickly.
const maxOwnSlots = 32

// A waitList has the watches of a connection that wait for the same records. The mu of its connection guards it.
type waitList struct {
	// wakeUp is what the watches wait for. It never changes.
	wakeUp remote.WakeUp
	// waiting has the watches whose time is not 0, in no order.
	waiting []*watch
	// when is the earliest time that the last round of checks has found for them. It may be [remote.Never].
	when  int64
	round int64

	// slot is nil if the list has none. It then does not use the fields below either.
	slot *waitSlot
	// caller is the watch whose own thread sleeps in the slot. It is nil if the listener sleeps for the slot.
	caller *watch
	// announced is the time that announcePoll has last handled, so that it can skip a repetition. Arming resets it.
	announced int64
	// sharesTimer is true if the owner of another slot polls by that time, so these watches set no timer.
	sharesTimer bool
}

// isNeeded reports whether a watch waits. l may be nil.
func (l *waitList) isNeeded() bool { return l != nil && len(l.waiting) > 0 }

// announce decides how the writers find a watch: by a slot, or by a set of listeners. Control changes need neither.
func (c *client) announce(w *watch) {
	w.isAnnounced = true
	if w.status.WakeUp.IsForRecords() {
		c.enterList(w)
	}
	switch {
	case w.status.WakeUp == remote.ControlChange || (w.list != nil && w.list.slot != nil):
		return
	case w.list != nil && w.status.Claimant == remote.Session(c.session):
		w.countedIn = &c.listener.slotless
	default: // also for the member of another connection, because a wake-up time names only that connection
		w.countedIn = &c.listener.anyChange
	}
	*w.countedIn++
}

// enterList adds a watch to the list of its wake-up, and tries to get a slot for that.
func (c *client) enterList(w *watch) {
	all := &c.watchers
	l := all.lists[w.status.WakeUp]
	if l == nil {
		l = &waitList{wakeUp: w.status.WakeUp}
		all.lists[l.wakeUp] = l
	}
	isFirst := !l.isNeeded()
	if isFirst || w.when < l.when {
		l.when = w.when
	}
	w.list, w.listIndex = l, len(l.waiting)
	l.waiting = append(l.waiting, w)
	// Only a session that the file knows gets a slot. Otherwise no connection would free the slot after a crash.
	isKnown := c.local != nil && c.local.saved.Sessions[remote.Session(c.session)]
	if l.slot == nil && isKnown && len(all.slotted) < maxOwnSlots {
		if l.slot = c.shared.takeSlot(c.session); l.slot != nil {
			all.slotted = append(all.slotted, l)
		}
	}
	if l.slot == nil {
		return
	}
	if isFirst && w.onThread && l.caller == nil {
		l.caller = w
		c.users.Add(1) // until endWatch, so that Close does not unmap the page under the thread
	}
	l.slot.describe(c.load(), l.caller != nil)
}

// stopWaiting removes a watch from the index and from its list, because its time has come or its caller gives up.
func (all *watchers) stopWaiting(w *watch) {
	all.index.Remove(&w.entry)
	if w.countedIn != nil {
		*w.countedIn--
		w.countedIn = nil
	}
	if l := w.list; l != nil && w.listIndex >= 0 {
		l.waiting[len(l.waiting)-1].listIndex = w.listIndex
		l.waiting = deleteUnordered(l.waiting, w.listIndex)
		w.listIndex = -1
		all.forgetIfUnused(l)
	}
}

func (all *watchers) forgetIfUnused(l *waitList) {
	if l.slot == nil && !l.isNeeded() {
		delete(all.lists, l.wakeUp)
	}
}

// deleteUnordered puts the last item in the place of the deleted item.
func deleteUnordered[T any](items []T, i int) []T {
	last := len(items) - 1
	items[i] = items[last]
	return slices.Delete(items, last, last+1)
}

// checkSlots is the listener's step for all slots. It also wakes the slots whose record has waited too long, because
// the process that was woken for it may hang. And it frees the slots that no watch needs.
func (c *client) checkSlots(now time.Time) error {
	for _, l := range c.watchers.slotted {
		isOverdue := l.slot.due.Load() < now.Add(-2*wakeUpLatency).UnixMilli()
		switch {
		case l.caller != nil && isOverdue:
			c.interruptSlot(l)
		case l.caller == nil && l.isNeeded():
			if isOverdue {
				l.slot.markWoken(c.session)
			}
			if err := c.armSlot(l); endsConnection(err) {
				return err
			}
		}
	}
	c.freeSlotsIf(func(l *waitList) bool { return l.caller == nil && !l.isNeeded() })
	return nil
}

// freeSlotsIf frees the slots of the chosen lists.
func (c *client) freeSlotsIf(isChosen func(*waitList) bool) {
	all := &c.watchers
	for i, l := range slices.Backward(all.slotted) {
		if isChosen(l) {
			s := l.slot
			l.slot, l.sharesTimer = nil, false
			all.slotted = deleteUnordered(all.slotted, i)
			all.forgetIfUnused(l)
			s.free() // last, because it may fault
		}
	}
}

// armSlot prepares the next sleep for a slot. It does not arm a slot that is still armed, or that no watch needs.
func (c *client) armSlot(l *waitList) error {
	if !l.slot.belongsTo(c.session) {
		return lockFileError(c.path)
	}
	isArmed := l.slot.waitsFor(l.wakeUp)
	if l.slot.isWoken() {
		isArmed = false
		// The long replay comes before the arming. Meanwhile the slot still shows that its owner is polling, so the
		// next records wake no further process. If the replay ends all watches, the slot need not be armed at all.
		if err := c.update(); endsConnection(err) {
			return err
		}
		c.checkWatches()
	}
	if isArmed || !l.isNeeded() {
		return nil
	}
	l.announced = 0
	l.slot.arm(l.wakeUp)
	return c.update() // a change just before the arming has not woken the slot
}

// updateSlots tells the other connections what the watches wait for.
func (c *client) updateSlots() {
	if len(c.watchers.slotted) == 0 {
		return
	}
	load := c.load()
	for _, l := range c.watchers.slotted {
		if l.isNeeded() {
			l.slot.describe(load, l.caller != nil)
			c.announcePoll(l)
		} else if !l.slot.waitsFor(0) {
			// Writers must skip a slot without watches. The list keeps it, because the next watch mostly comes soon.
			l.slot.wakeUp.Store(0)
		}
	}
}

// announcePoll tells the other connections when the watches of a slot poll without a wake-up.
func (c *client) announcePoll(l *waitList) {
	s := l.slot
	if l.when == l.announced || s.isWoken() {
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
	for _, w := range l.waiting {
		if w.when != remote.Never { // the watch sleeps without a timer, and needs one now
			c.raise(w)
		}
	}
}

// load returns how many records the members of this connection hold.
func (c *client) load() int {
	if c.local == nil {
		return 0
	}
	return c.local.machine.Load(remote.Session(c.session))
}

// interruptSlot wakes the thread that sleeps for a slot of this connection.
func (c *client) interruptSlot(l *waitList) {
	if l.slot != nil { // nil after the end of the connection
		l.slot.markWoken(c.session)
		c.shared.wakeOwner(l.slot, c.session, l.caller != nil, c.system)
	}
}
