package file

import (
	"errors"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// expiryLevel is the level from which data expires.
const expiryLevel codec.Level = 5

// A janitor does what becomes due in a file that no connection changes: it drops expired histories and ids, and
// finishes the shrinking that a closed or dead connection has left. In a busy file, the changes do both.
type janitor struct {
	end  int64 // of the file at the last look
	skew int64 // the result of skewAt at that time
	due  int64 // when the file needs a visit if its end stays, in milliseconds since 1970
	size int64 // of the file after the last attempt to shrink it

	renewed int64 // when this connection last had the [lease]
}

// standbyFactor is how much longer a connection sleeps while another connection is the janitor.
const standbyFactor = 4

// pollWithLease looks unless another connection does, and sets the timer for the next time. It takes its locks itself.
func (l *janitor) pollWithLease(c *client, next *time.Timer) error {
	interval := c.tuning.janitorInterval
	if taken, _ := c.shared.janitor.take(&l.renewed, time.Now(), interval); !taken {
		next.Reset(standbyFactor * interval)
		return nil
	}
	next.Reset(interval)
	return l.poll(c)
}

// look mostly reads only a word of the shared page. It takes its locks itself.
func (l *janitor) poll(c *client) error {
	now := time.Now()
	end := c.shared.end.Load()
	skew := skewAt(now)
	if end != l.end || max(skew-l.skew, l.skew-skew) >= minJump {
		// Not yet, because an idle process should not replay the calls of a busy one.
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
		if c.recovering(c.catchUp) != nil || c.isUnchangedBackup() {
			return nil //nolint:nilerr // the next call reports the fault, unless a checkpoint spares it the replay
		}
		// Otherwise the checkpoints of two connections that cannot shrink the file would keep waking each other.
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
	if errors.Is(err, broker.ErrDamaged) {
		l.due = remote.Never
	} else if err != nil {
		l.due = 0
	}
	return err
}

// shrink makes one attempt for each size of the file, unless that attempt must wait.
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

// isUnchangedBackup reports whether the file is a backup that no call has changed. The next backup may replace only
// such a file, so a program that only reads it must not change it.
func (c *client) isUnchangedBackup() bool {
	headers, err := c.store.readHeaders()
	return err == nil && headers[0].IsBackup && headers[0].End == c.local.at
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
func (l *localState) expiryDue() int64 {
	if l.level < expiryLevel {
		return remote.Never
	}
	return l.machine.(remote.Expirer).ExpiryDue()
}

// expiryEntry returns a call that only drops what has expired, or nil if nothing has. The call has the level of the
// file, because a newer version that only reads must not shut out older versions.
func (l *localState) expiryEntry(now time.Time) *entry {
	if l.expiryDue() > now.UnixMilli() {
		return nil
	}
	call := l.machine.(remote.Expirer).ExpiryCall(l.level)
	return &entry{callFrame, remote.Entry{Time: now, Level: l.level, Call: call}}
}

// dropExpired is for a local state without sessions, from which a backup or a copy is written.
func (l *localState) dropExpired() {
	if e := l.expiryEntry(time.Now()); e != nil {
		l.apply(e)
		clear(l.saved.Sessions)
	}
}
