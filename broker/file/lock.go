package file

import (
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// patience is how long an attempt waits for the write lock while its holder changes nothing.
const patience = 20 * time.Millisecond

// A stuck describes a holder of the write lock for which an attempt has timed out.
type stuck struct {
	holder uint64
	end    int64
}

var processID = uint64(os.Getpid())

// locked calls do with the write lock and the newest view. It returns a [busyError] if it does not get the lock soon.
func (c *client) locked(do func() error) error {
	if c.view == nil || c.board.end.Load()-c.view.at > 4<<10 { // the others need not wait for that
		_ = c.recovering(c.catchUp)
	}
	wasDead, err := c.lockWriter()
	if err != nil {
		return err
	}
	before := c.board.end.Load()
	defer c.unlockWriter(before)
	if err := c.current(); err != nil {
		return err
	}
	if wasDead && c.inspect() == nil {
		_ = c.view.mark() // otherwise a recovery might find the frame that the process was writing
	}
	return do()
}

// current calls catchUp while the caller holds the write lock. A failure is then no race, and ends the connection.
func (c *client) current() error {
	err := c.recovering(c.catchUp)
	if errors.Is(err, broker.ErrDamaged) {
		if replaced := c.inspect(); replaced != nil {
			err = replaced
		}
	}
	if err != nil {
		return finalError{err}
	}
	return nil
}

// catchUp applies what the others have appended. Without the write lock it may fail, because they may reuse the
// space that it is about to read. A connection that has missed a checkpoint skips the calls before it.
func (c *client) catchUp() error { return c.moveTo(c.board.position()) }

// moveTo brings the view to a position. If it fails, there is no view.
func (c *client) moveTo(b base, end int64) (err error) {
	v := c.view
	c.view = nil
	if v == nil || v.base != b {
		if v, err = loadView(&c.blocks, b); err != nil {
			return err
		}
	}
	if err = v.follow(end); err == nil {
		c.view = v
	}
	return err
}

// lockWriter takes the write lock, without a system call if it is free. It takes the lock away from a dead
// process, and reports that. The state needs no repair, because nothing counts before the board has the new end.
func (c *client) lockWriter() (wasDead bool, err error) {
	b := c.board
	mine := processID<<32 | uint64(c.session)
	for range 200 { // another core mostly needs only a few microseconds
		if b.writer.Load() == 0 && b.writer.CompareAndSwap(0, mine) {
			return false, nil
		}
	}
	began := time.Now()
	for slept := false; ; {
		holder := b.writer.Load()
		now := stuck{holder | contended, b.end.Load()}
		isLong := now == c.stuck || slept && time.Since(began) > patience/4
		switch session := uint32(holder) &^ contended; {
		case holder == 0 || session == c.session || isLong && c.system.probe(int64(session)) == free:
			if b.writer.CompareAndSwap(holder, mine|contended) {
				return holder != 0, nil
			}
		case now == c.stuck || time.Since(began) > patience:
			c.stuck = now
			return false, busyError(fmt.Sprintf("process %d holds the lock; is it stopped?", holder>>32))
		case b.writer.CompareAndSwap(holder, now.holder):
			c.system.wait(b.writerWord(), uint32(now.holder), patience/3)
			slept = true
		}
	}
}

// unlockWriter also wakes the calls that wait in other connections, if the end has moved.
func (c *client) unlockWriter(before int64) {
	wrote := c.board.end.Load() != before
	if c.board.writer.Swap(0)&contended != 0 {
		c.system.wake(c.board.writerWord(), 1)
	}
	if wrote {
		c.ring()
	}
}
