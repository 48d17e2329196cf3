package file

import "time"

// Some events send no wake-up: a process dies or is stopped, or another program changes the file. So each waiting
// connection checks the file from time to time. One of them, the watchdog, does that after each checkInterval. The others
// check less often, for the case that the watchdog itself is dead or stopped.

// slowCheckInterval leaves time to take a record within half a second after its wake-up has got lost.
const slowCheckInterval = 400 * time.Millisecond

// nextCheck returns how long a listener may sleep. It makes this connection the watchdog if the file has none.
func (c *client) nextCheck(now time.Time) (limit time.Duration, isWatchdog bool) {
	isWatchdog, age := c.shared.watchdog.take(&c.watchers.watchdogRenewed, now, checkInterval)
	if isWatchdog {
		return checkInterval, true
	}
	// The watchdog may have died just after its last check, and hold a record.
	return min(slowCheckInterval, slowCheckInterval+checkInterval/2-age), false
}

// checkSlots wakes the slots that no watch needs, and the slots whose record no other process has taken in time.
func (c *client) checkSlots(now time.Time) {
	for _, l := range c.watchers.listeners {
		if l.slot != nil && (!l.isNeeded || l.slot.due.Load() < now.Add(-2*wakeUpLatency).UnixMilli()) {
			c.interruptSlot(l)
		}
	}
}

// updateIfNeeded is for the listener for control changes. It replays the calls of others only if they may matter, so an
// idle worker costs little in a busy file.
func (c *client) updateIfNeeded(now time.Time, isWatchdog, isWoken bool) error {
	switch {
	case c.local == nil || c.local.at < c.shared.controlChange.Load():
	case isWatchdog && c.shared.isTimeToReap(now): // in a busy file, the changes look for dead processes
	case (isWatchdog || isWoken) && c.checkFile(now) != nil: // a failure is certain only with the write lock
	default:
		return nil
	}
	return c.update()
}

// alertOthers follows the end of this connection. The other waiting connections then check the file at once, because
// the cause may concern them, too. It also frees the slots.
func (c *client) alertOthers() {
	if c.shared.token.Load() == c.token {
		c.shared.freeSlots(c.session)
		c.shared.watchdog.giveUp(c.watchers.watchdogRenewed)
	}
	c.shared.wakeAll(c.system)
}
