package file

import "time"

// Some events send no wake-up: a process dies or is stopped, or another program changes the file. Only a periodic check
// finds them, but frequent checks by every idle process would waste CPU. So one waiting connection, the watchdog, holds
// a [lease] and checks after each checkInterval. The others wake less often, and take over if the lease has expired.
// The checks run in [client.listen].
//
// For example, the watchdog A checks at 0 ms, and is then killed while it holds a record. B wakes at 150 ms, finds the
// lease valid, and sleeps for 300 ms. At 450 ms it takes the lease and ends A's session, which gives the record back.
//
// Invariants:
//   - Each waiting connection has a listener, which sleeps for at most slowCheckInterval.
//   - That sleep also ends within half a second after the watchdog's last check (FI-05).

// slowCheckInterval is the longest sleep of a listener. It leaves time to take a record within half a second after
// its wake-up was lost.
const slowCheckInterval = 400 * time.Millisecond

// nextCheck returns how long the listener may sleep. It takes or renews the watchdog's lease if it can.
func (c *client) nextCheck(now time.Time) (limit time.Duration, isWatchdog bool) {
	isWatchdog, age := c.shared.watchdog.take(&c.listener.watchdogRenewed, now, checkInterval)
	if isWatchdog {
		return checkInterval, true
	}
	// The watchdog may have died with a record just after its last check, so the half second counts from that check.
	return min(slowCheckInterval, slowCheckInterval+checkInterval/2-age), false
}

// alertOthers frees the slots and the watchdog's lease of a connection that has failed. It makes the other waiting
// connections check the file at once, because the cause may concern them, too.
func (c *client) alertOthers() {
	if c.shared.token.Load() == c.token { // otherwise the page was overwritten, and may belong to other connections
		c.shared.freeSlots(c.session)
		c.shared.watchdog.giveUp(c.listener.watchdogRenewed)
	}
	c.wakeOthers()
}
