package file

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/stopwatch"
)

// Another process can wake a thread only through a word of the shared page, and a thread can sleep on only one word.
// But a connection may have thousands of watches. So it has one listener, a goroutine that sleeps for all of them in
// the connection's [waitQueue]. When it is woken, it replays the new calls, and [client.checkWatches] wakes them.
//
// For example, a process has 250 idle services. The first of them have a [waitSlot], and the others count as slotless.
// A record for any of them wakes the listener. A record for the service of another process does not.
//
// Invariants:
//   - The listener first announces itself in the shared page, then catches up, and only then sleeps. A writer first
//     commits, and then searches for sleepers. So the listener sees the change, or the writer sees the listener.
//   - The listener runs while the connection has a sleeping watch or a wait slot.

// fullCheckInterval is about how long a waiting connection goes without checking all its watches. Wake-up times and
// subjects miss the rare record that a member can take because of a call to another topic.
const fullCheckInterval = 5 * time.Second

// A listener has the state of that goroutine. The mu of its connection guards it.
type listener struct {
	isRunning bool
	// slotless and anyChange count the watches that need the connection's bit in these sets of the shared page.
	slotless, anyChange int
	// spurious counts the consecutive sleeps that have ended at once, and have changed no watch.
	spurious int
	// polled is when the listener has last checked all watches.
	polled time.Time
	// watchdogRenewed is when this connection last took or renewed the watchdog's [lease].
	watchdogRenewed int64
}

// listenFor makes sure that the changes of other connections reach a watch.
func (c *client) listenFor(w *watch, now time.Time) error {
	if !c.listener.isRunning {
		// This faults if the lock file was truncated. The caller recovers from that, but a new goroutine would not.
		queue := c.shared.queueOf(c.session)
		c.listener.isRunning = true
		c.listener.polled = now
		c.users.Go(func() { c.listen(queue) })
	}
	isNew := !w.isAnnounced
	if isNew {
		c.announce(w)
	}
	switch l := w.list; {
	case l != nil && l.caller != nil && l.caller != w:
		// The thread of another watch sleeps in this slot, and only that thread may arm it. Arming clears the bit
		// woken, so a thread that has not seen the bit yet would sleep through its wake-up.
		return nil
	case l != nil && l.slot != nil:
		return c.armSlot(l)
	case isNew:
		c.joinSets()
		return c.update() // a change just before the announcement has not woken the listener
	}
	return nil
}

// joinSets puts the connection into the sets of the shared page that its watches need. It reports whether the
// connection was missing, because a writer has removed it.
func (c *client) joinSets() bool {
	wasMissing := c.listener.slotless > 0 && c.shared.slotless.add(c.session)
	return (c.listener.anyChange > 0 && c.shared.anyChange.add(c.session)) || wasMissing
}

// listen is the goroutine of the listener. In each round it registers, catches up if necessary, and sleeps until a
// wake-up or its next check; see watchdog.go. It takes mu.
func (c *client) listen(queue *waitQueue) {
	var wakeCount uint32
	var limit time.Duration
	isQuick := false
	for slept := false; ; slept = true {
		_ = c.attempt(func() error {
			before := wakeCount
			wakeCount = queue.register(c.session) // first, so that a later change ends the sleep
			isWoken := c.joinSets() || !slept || wakeCount != before
			now := time.Now()
			var isWatchdog bool
			limit, isWatchdog = c.nextCheck(now)
			if err := c.checkSlots(now); endsConnection(err) {
				return err
			}
			return c.updateIfNeeded(now, isWatchdog, isWoken)
		})
		again, spurious := c.keepListening(isQuick)
		if !again {
			return
		}
		// In a busy file, each change may wake the listener in vain. After a pause, one replay covers many changes.
		if spurious > 8 {
			time.Sleep(time.Millisecond)
		}
		began := stopwatch.Now()
		catchFault(func() { c.system.sleep(&queue.wakeCount, wakeCount, limit) })
		isQuick = stopwatch.Now()-began < time.Millisecond/2
	}
}

// updateIfNeeded replays only if the local state may lack a change that concerns a watch without a slot, if the
// watchdog must check for dead processes, or if the file seems faulty. So an idle worker costs little in a busy file.
func (c *client) updateIfNeeded(now time.Time, isWatchdog, isWoken bool) error {
	l := &c.listener
	switch {
	case now.Sub(l.polled) >= fullCheckInterval:
		l.polled = now
		c.watchers.checksAll = true
	case c.local == nil || c.local.at < c.shared.controlChange.Load():
	case l.anyChange > 0:
	case l.slotless > 0 && (isWoken || c.local.at < c.shared.slotlessChange.Load()):
	case isWatchdog && c.shared.isTimeToReap(now): // in a busy file, the writers have checked already
	case (isWatchdog || isWoken) && c.checkFile(now) != nil: // a failure is certain only with the write lock
	default:
		return nil
	}
	return c.update()
}

// keepListening reports whether the listener must go on, and otherwise frees its slots. It also counts spurious
// wake-ups; isQuick says that the last sleep has ended at once. It takes mu.
func (c *client) keepListening(isQuick bool) (again bool, spurious int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	l := &c.listener
	l.spurious++
	if !isQuick {
		l.spurious = 0
	}
	isNeeded := len(c.watchers.all) > 0 || len(c.watchers.slotted) > 0
	if l.isRunning = isNeeded && c.closing.Err() == nil && c.failure == nil; !l.isRunning {
		catchFault(func() { c.freeSlotsIf(func(l *waitList) bool { return l.caller == nil }) })
	}
	return l.isRunning, l.spurious
}

// wakeWatchers wakes all watches and the listener, because the connection closes or ends.
func (c *client) wakeWatchers() {
	for _, w := range c.watchers.all {
		w.changed.raise()
	}
	if !catchFault(c.wakeSleepers) {
		_ = c.lockFile.Truncate(pageSize) // another program has cut the page off, and a wake-up needs it
		catchFault(c.wakeSleepers)
	}
}

// wakeSleepers wakes the threads of this connection that sleep in the shared page.
func (c *client) wakeSleepers() {
	for _, l := range c.watchers.slotted {
		if l.caller != nil {
			c.interruptSlot(l)
		}
	}
	if c.listener.isRunning {
		c.shared.queueOf(c.session).wake(c.system)
	}
}
