package file

import (
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// In a busy file, each change drops the expired histories and ids, and the writers shrink the file. A quiet file would
// keep that space for ever. So one open connection, the janitor, holds a [lease] and does both jobs.
//
// For example, a topic keeps its history for an hour, and the last call comes at noon. The janitor's next poll finds a
// new end of the journal, and only remembers it. The poll after that finds the same end, so it catches up, and learns
// that the history expires at one o'clock. Until then, polls read only the shared page.
//
// Invariants:
//   - The janitor replays only if the file has not changed between two polls, so it costs little in a busy file.

// A janitor holds what a connection remembers between its polls. Only the goroutine of [client.maintain] uses it.
type janitor struct {
	// end is the position after the journal's last frame, as the last poll has seen it.
	end int64
	// skew is how far the system's clock had been adjusted when end was stored. A jump shows a new adjustment.
	skew int64
	// due is when the janitor must read the file if end stays the same, in milliseconds since 1970. 0 means at the next
	// poll.
	due int64
	// size is the size of the file after the last attempt to shrink it.
	size int64

	// renewed is when this connection last took or renewed the janitor's [lease].
	renewed int64
}

// standbyFactor is how much longer a connection sleeps while another connection is the janitor.
const standbyFactor = 4

// pollWithLease polls unless another connection holds the lease, and sets the timer for the next round. It takes its
// locks itself.
func (l *janitor) pollWithLease(c *client, next *time.Timer) error {
	interval := c.tuning.janitorInterval
	if taken, _ := c.shared.janitor.take(&l.renewed, time.Now(), interval); !taken {
		next.Reset(standbyFactor * interval)
		return nil
	}
	next.Reset(interval)
	return l.poll(c)
}

// poll drops expired data and shrinks the file, if the file is quiet and that work is due. It takes its locks itself.
func (l *janitor) poll(c *client) error {
	now := time.Now()
	end := c.shared.end.Load()
	skew := skewAt(now)
	if end != l.end || max(skew-l.skew, l.skew-skew) >= minJump {
		// The file or the clock has changed, so due is unknown. Computing it needs a replay, which can wait until the
		// file is quiet.
		*l = janitor{end: end, skew: skew, size: l.size, renewed: l.renewed}
		return nil
	}
	if now.UnixMilli() < l.due {
		return nil
	}
	l.due = remote.Never
	isTooLarge := false
	err := c.attempt(func() error {
		if c.closing.Err() != nil { // Close may have ended the session already
			return nil //nolint:nilerr // closing is no failure of the janitor
		}
		if c.recovering(c.catchUp) != nil {
			return nil //nolint:nilerr // the next call reports the fault, unless a checkpoint lets it skip the replay
		}
		// Each size gets one attempt. Otherwise two connections that cannot shrink the file would answer each other's
		// checkpoints with further attempts.
		isTooLarge = c.shared.size.Load() != l.size && c.isTooLarge(c.tuning.slack)
		l.due = c.local.expiryDue()
		if l.due > now.UnixMilli() && !c.isClockSet(now) {
			return nil
		}
		return c.locked(func() (err error) {
			l.due, err = c.expire()
			return err
		})
	})
	if err == nil && isTooLarge {
		err = l.shrink(c)
	}
	// Damage stays, so the janitor waits for a change of the file. After any other error, the next poll tries again.
	if errors.Is(err, broker.ErrDamaged) {
		l.due = remote.Never
	} else if err != nil {
		l.due = 0
	}
	return err
}

// shrink tries to shrink the file, and remembers the resulting size. If a backup or a move of blocks is in the way, the
// next poll tries again.
func (l *janitor) shrink(c *client) (err error) {
	mustWait := c.mustShrinkLater()
	if !mustWait {
		err = c.shrink(c.closing, c.tuning.slack)
	}
	if mustWait || c.mustShrinkLater() {
		l.due = 0
	} else {
		l.size = c.shared.size.Load()
	}
	return err
}

// expire drops what has expired, and returns when it is needed again. It writes nothing if another connection came
// first. It needs the write lock.
func (c *client) expire() (due int64, err error) {
	now := time.Now()
	if err := runSteps(func() error { return c.prepare(now) }, c.catchUpLocked); err != nil {
		return 0, err
	}
	if e := c.local.expiryEntry(now); e != nil {
		e.Session = remote.Session(c.session)
		if _, effect, err := c.change(e); err != nil || effect != remote.Nothing {
			return 0, err
		}
	}
	return c.local.expiryDue(), nil
}

// expiryDue is [remote.Expirer.ExpiryDue].
func (l *localState) expiryDue() int64 { return l.machine.(remote.Expirer).ExpiryDue() }

// expiryEntry returns a call that only drops what has expired, or nil if nothing has.
func (l *localState) expiryEntry(now time.Time) *entry {
	if l.expiryDue() > now.UnixMilli() {
		return nil
	}
	call := l.machine.(remote.Expirer).ExpiryCall(codec.Latest)
	return &entry{callFrame, remote.Entry{Time: now, Level: codec.Latest, Call: call}}
}

// dropExpired drops the expired data of a local state without sessions, from which a backup or a copy is written.
func (l *localState) dropExpired() {
	if e := l.expiryEntry(time.Now()); e != nil {
		l.apply(e)
		clear(l.saved.Sessions)
	}
}
