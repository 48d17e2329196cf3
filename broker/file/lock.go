package file

import (
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// The processes of a file must make their changes one at a time, and any of them can be killed or stopped in the middle
// of a change. So the write lock is a word of the shared page that names its holder. The system releases a session's
// file lock when its process dies, and that tells a dead holder from a slow one.
//
// For example, A is killed after it has written half a frame. B waits a few milliseconds, finds A's session lock free,
// and takes the write lock over. A had not stored the new end in the shared page, so its call has never happened. If A
// is only stopped, B gets a [busyError], and retries until its timeout.
//
// Invariants:
//   - A live connection never loses the lock to another connection.
//   - An unlock wakes one waiter, and only if the word has the bit contended. So a waiter sets that bit before it
//     sleeps, and again when it takes the lock, because other waiters may still sleep.

// lockWait is about how long one attempt waits for the write lock.
const lockWait = 20 * time.Millisecond

// lockRounds is how often lockNearEnd takes the lock at most.
const lockRounds = 4

// crowdSize is the number of sessions above which a durable call mostly waits for milliseconds.
const crowdSize = 16

// A stuckHolder describes a holder of the write lock for which an attempt has timed out.
type stuckHolder struct {
	holder uint64
	end    int64
}

var processID = uint64(os.Getpid())

// locked calls do with the write lock and the newest local state. It returns a [busyError] if it does not get the lock
// soon.
func (c *client) locked(do func() error) error {
	wasDead, err := c.lockNearEnd()
	if err != nil {
		return err
	}
	before := c.shared.end.Load()
	defer c.unlockWriter(before)
	if err := c.catchUpLocked(); err != nil {
		return err
	}
	c.isCrowded.Store(!c.options.NoSync && len(c.local.saved.Sessions) > crowdSize)
	if wasDead && c.verifyFile() == nil {
		_ = c.local.writeEndMarker() // otherwise a recovery might find the frame that the process was writing
	}
	return do()
}

// lockNearEnd is lockWriter, but first catches up without the lock, so that the others need not wait for that. If they
// have got far ahead meanwhile, it frees the lock and catches up again. The last round keeps the lock in any case,
// because busy connections must not shut this one out.
func (c *client) lockNearEnd() (wasDead bool, err error) {
	isBehind := c.isBehind()
	for round := 1; ; round++ {
		if isBehind {
			// Without the lock, a failure may be only a race with a writer. So catchUpLocked decides later.
			if err := c.recovering(c.catchUp); err != nil && c.noWait {
				return false, err
			}
		}
		wasDead, err = c.lockWriter()
		end := c.shared.end.Load()
		// Only the connection that takes the lock from a dead holder learns of that, and it must write the end marker
		// before it unlocks.
		isLastRound := wasDead || c.noWait || round == lockRounds
		isAtEnd := c.local != nil && c.local.at == end
		if err != nil || isLastRound || isAtEnd {
			return wasDead, err
		}
		if isBehind = c.isFarFrom(c.shared.position()); !isBehind {
			return false, nil
		}
		c.unlockWriter(end)
	}
}

// isBehind reports whether a replay would take longer than a call.
func (c *client) isBehind() bool { return c.local == nil || c.shared.end.Load()-c.local.at > 1<<10 }

// catchUpLocked calls catchUp while the caller holds the write lock. A failure is then no race, and ends the
// connection.
func (c *client) catchUpLocked() error {
	err := c.recovering(c.catchUp)
	if errors.Is(err, broker.ErrDamaged) {
		if replaced := c.verifyFile(); replaced != nil {
			err = replaced
		}
	}
	if err != nil && !errors.Is(err, broker.ErrWouldWait) {
		return fatalError{err}
	}
	return err
}

// catchUp applies what the others have appended. Without the write lock it may fail, because they may reuse the
// space that it is about to read. A connection that has missed a checkpoint skips the calls before it.
func (c *client) catchUp() error { return c.moveTo(c.shared.position()) }

// moveTo brings the local state to a position. If it fails, there is no local state, unless it would have had to wait.
func (c *client) moveTo(ep epoch, end int64) (err error) {
	if c.noWait && c.isFarFrom(ep, end) {
		return broker.ErrWouldWait
	}
	local := c.local
	c.local = nil
	if local == nil || local.epoch != ep {
		if local, err = loadLocalState(&c.blocks, ep); err != nil {
			return err
		}
	}
	if err = local.follow(end); err == nil {
		c.local = local
	}
	return err
}

// lockWriter takes the write lock, without a system call if it is free. It takes the lock away from a dead
// process, and reports that. The state needs no repair, because nothing counts before the shared page has the new end.
func (c *client) lockWriter() (wasDead bool, err error) {
	shared := c.shared
	mine := processID<<32 | uint64(c.session)
	tryLock := func() bool { return shared.writer.Load() == 0 && shared.writer.CompareAndSwap(0, mine) }
	if c.noWait {
		if !spin(tryLock) {
			return false, broker.ErrWouldWait
		}
		return false, nil
	}
	for range 200 { // another core mostly needs only a few microseconds
		if tryLock() {
			return false, nil
		}
	}
	began := time.Now()
	for slept := false; ; {
		holder := shared.writer.Load()
		now := stuckHolder{holder | contended, shared.end.Load()}
		// A probe costs a system call, so it comes only after a long wait. If an earlier attempt has timed out on the
		// same holder and the same end, this attempt does not wait again.
		isLong := now == c.stuck || (slept && time.Since(began) > lockWait/4)
		session := uint32(holder) &^ contended
		hasNoOtherHolder := holder == 0 || session == c.session
		switch {
		case hasNoOtherHolder || (isLong && c.system.probe(int64(session)) == free):
			if shared.writer.CompareAndSwap(holder, mine|contended) {
				return holder != 0, nil
			}
		case now == c.stuck || time.Since(began) > lockWait:
			c.stuck = now
			return false, busyError(fmt.Sprintf("process %d holds the lock; is it stopped?", holder>>32))
		case shared.writer.CompareAndSwap(holder, now.holder):
			c.waitForOthers(shared.writerWord(), uint32(now.holder), lockWait/3)
			slept = true
			// Catching up between the sleeps keeps the replay under the lock short. Otherwise each waiter would hold
			// the lock longer, and the queue of waiters would grow.
			if c.isBehind() {
				_ = c.recovering(c.catchUp)
			}
		}
	}
}

// waitForOthers waits until another connection has freed the write lock, or has taken its part in a sync. It needs no
// lock.
func (c *client) waitForOthers(word *atomic.Uint32, value uint32, limit time.Duration) {
	if s, ok := c.system.(crowdSystem); ok && c.isCrowded.Load() {
		s.waitInCrowd(word, value, limit)
		return
	}
	c.system.wait(word, value, limit)
}

// unlockWriter releases the write lock, and wakes the calls that wait in other connections. before is the end of the
// journal when the lock was taken.
func (c *client) unlockWriter(before int64) {
	wrote := c.shared.end.Load() != before
	if old := c.shared.writer.Swap(0); old&contended != 0 {
		c.system.wake(c.shared.writerWord(), uint32(old), 1)
	}
	c.sendWakeUps(wrote)
}
