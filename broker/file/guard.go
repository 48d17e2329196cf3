package file

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Some events send no wake-up: a process dies or is stopped, or another program changes the file. So each waiting
// connection checks the file from time to time. One of them, the guard, does that after each checkInterval. The others
// check less often, for the case that the guard itself is dead or stopped.

// slowCheckInterval leaves time to take a record within half a second after its wake-up has got lost.
const slowCheckInterval = 400 * time.Millisecond

// nextCheck returns how long a listener may sleep. It makes this connection the guard if the file has none.
func (c *client) nextCheck(now time.Time) time.Duration {
	last := c.shared.guarded.Load()
	hasOtherGuard := last != c.watchers.guarded && time.Duration(now.UnixNano()-last).Abs() < 2*checkInterval
	if hasOtherGuard || !c.shared.guarded.CompareAndSwap(last, now.UnixNano()) {
		return slowCheckInterval
	}
	c.watchers.guarded = now.UnixNano()
	return checkInterval
}

// checkForSeats is the job of the listener for rare changes. It replays the calls of others only if they may matter, so
// an idle worker costs little in a busy file.
func (c *client) checkForSeats(now time.Time, isGuard, isWoken bool) error {
	isOverdue := false
	for _, l := range c.watchers.listeners {
		switch {
		case l.seat == nil:
		case !l.isNeeded:
			c.wakeListener(l) // so that it frees its seat
		case l.seat.due.Load() < now.Add(-2*wakeUpTime).UnixMilli():
			l.seat.due.Store(remote.Never)
			isOverdue = true
		}
	}
	mustReap := isGuard && c.shared.isTimeToReap(now) // in a busy file, the changes do that
	if isOverdue || mustReap || c.local == nil || c.local.at < c.shared.rareChange.Load() {
		return c.update()
	}
	if (isGuard || isWoken) && c.checkFile(now) != nil { // a failure is certain only with the write lock
		return c.update()
	}
	return nil
}

// alertOthers follows the end of this connection. The other waiting connections then check the file at once, because
// the cause may concern them, too. It also frees the seats.
func (c *client) alertOthers() {
	if c.shared.token.Load() == c.token {
		c.shared.freeSeats(c.session)
		c.shared.guarded.CompareAndSwap(c.watchers.guarded, 0)
	}
	c.shared.wakeAll(c.system)
}
