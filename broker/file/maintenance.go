package file

import (
	"cmp"
	"context"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	// truncateStep is how many bytes shrink cuts off with one hold of the write lock.
	truncateStep = 4 << 20
	// truncatePause times the length of such a step passes before the next one, if the file is in use.
	truncatePause = 9
)

// The methods in this file take their locks themselves.

// maintain runs until the connection is closed. After changes it advances the header, and gives free space back to
// the system. It tries again after the next change if it fails. Between changes, it is the file's [janitor].
func (c *client) maintain() {
	var l janitor
	var r rewriter
	nextPoll := time.NewTimer(cmp.Or(c.tuning.janitorInterval, math.MaxInt64))
	for {
		select {
		case <-c.written:
		case <-nextPoll.C:
			c.runMaintenance(func() error { return l.pollWithLease(c, nextPoll) })
			continue
		case <-c.closing.Done():
			return
		}
		// Advancing the header costs two syncs, so the changes of a whole delay share them. But retired space is free
		// only after that, so much of it makes the advance urgent; otherwise a busy file would keep growing.
		for due := time.After(c.tuning.delay); due != nil; {
			select {
			case <-c.urgent:
				c.runMaintenance(func() error { return c.advanceHeader(c.lockedUntil(c.closing)) })
			case <-due:
				due = nil
				c.runMaintenance(func() error {
					left, err := c.advanceInTurn()
					if left > 0 {
						due = time.After(left)
					}
					return err
				})
			case <-c.closing.Done():
				return
			}
		}
		c.runMaintenance(func() error { return r.rewrite(c) })
		c.runMaintenance(func() error { return c.shrink(c.closing, c.tuning.slack) })
		if len(c.written) == 0 && c.pause(c.tuning.delay/4) && c.isIdle() {
			c.runMaintenance(func() error { return c.tidy(c.closing) })
		}
	}
}

// advanceInTurn advances the header for all connections, at most once in each delay. If another connection has had the
// turn, it returns the time until the next turn, or 0 if the header has reached the changes of this connection.
func (c *client) advanceInTurn() (left time.Duration, err error) {
	if c.shared.headerEnd() >= c.lastChange.Load() {
		return 0, nil
	}
	// A lease would not do here, because its holder syncs only after its own changes. So any connection may take the
	// next turn as soon as the delay is over.
	last := c.shared.advanced.Load()
	now := time.Now().UnixNano()
	if since := time.Duration(now - last); since >= 0 && since < c.tuning.delay {
		return c.tuning.delay - since, nil
	}
	if !c.shared.advanced.CompareAndSwap(last, now) {
		return c.tuning.delay, nil
	}
	return 0, c.advanceHeader(c.lockedUntil(c.closing))
}

// isIdle reports whether no connection has made a change since the header has advanced.
func (c *client) isIdle() (idle bool) {
	catchFault(func() { idle = c.shared.end.Load() == c.shared.headerEnd() })
	return idle
}

// runMaintenance runs a task unless the connection has ended. It ignores the errors that do not end the connection.
func (c *client) runMaintenance(do func() error) {
	if c.ended() == nil {
		_ = c.unlocked(do)
	}
}

// lockedUntil returns a function that runs a step with mu and the write lock. It waits for a busy file until ctx ends.
func (c *client) lockedUntil(ctx context.Context) func(step func() error) error {
	return func(step func() error) error {
		for {
			err := c.attempt(func() error { return c.locked(step) })
			if !isBusy(err) || ctx.Err() != nil || !Sleep(retryInterval) {
				return err
			}
		}
	}
}

// finish is the last maintenance of a connection that has made changes. It ends with a checkpoint, so that the next
// open reads no calls.
func (c *client) finish(ctx context.Context) {
	step := c.lockedUntil(ctx)
	c.runMaintenance(func() error {
		_ = step(c.endJournal) // the file may be busy, or the disk full; advanceHeader syncs before it needs the lock
		return runSteps(func() error { return c.advanceHeader(step) }, func() error { return c.tidy(ctx) })
	})
}

// tidy is the maintenance of a file whose header has reached the last call.
func (c *client) tidy(ctx context.Context) error {
	return runSteps(
		func() error { return c.makeRoomForSecondCopy(c.lockedUntil(ctx)) },
		func() error { return c.shrink(ctx, 0) },
	)
}

// endJournal writes a checkpoint unless the journal is empty. It needs mu and the write lock.
func (c *client) endJournal() error {
	if c.local.at == c.local.epoch.Start {
		return nil
	}
	return c.checkpoint(c.newSaver(), false)
}

// leastSize returns the size that the file would have without free space.
func (l *localState) leastSize() int64 {
	return secondCopyEnd(l.epoch.Checkpoint.Size) + l.epoch.extent().Size + l.machine.Stored() + l.machine.Unsaved()
}

// isTooLarge reports whether more than half of the file is free, beside the reserve and the slack. It needs mu.
func (c *client) isTooLarge(slack int64) bool {
	return c.shared.size.Load() > 2*(c.local.leastSize()+c.local.need(&c.tuning, remote.Added).usable)+slack
}

// mustShrinkLater reports whether a backup, or another connection that moves blocks, keeps the file from shrinking.
func (c *client) mustShrinkLater() bool { return c.isPinned() || c.allocated() != nil }

// shrink truncates the file if it is too large. Before that it moves the blocks at the end of the file into the free
// space. It writes at most two checkpoints, however large the file is.
func (c *client) shrink(ctx context.Context, slack int64) error {
	step := c.lockedUntil(ctx)
	target := int64(0)
	err := step(func() error {
		if !c.isTooLarge(slack) || c.mustShrinkLater() {
			return nil
		}
		target = c.local.leastSize()
		return c.endJournal() // retires the blocks that were dropped
	})
	if err != nil || target == 0 {
		return err
	}
	// A recovery may need retired space until the header has passed its checkpoint. So the first advance frees the
	// space into which the blocks move, and the second frees their old places.
	return runSteps(
		func() error { return c.advanceHeader(step) },
		func() error { return c.moveBlocks(ctx, target+target/4) },
		func() error { return c.advanceHeader(step) },
		func() error { return c.cutFreeEnd(ctx) },
	)
}

// cutFreeEnd truncates the file in steps, between which the other connections get the lock.
func (c *client) cutFreeEnd(ctx context.Context) error {
	advance := c.headerAdvancer(ctx)
	end := c.shared.end.Load()
	for ctx.Err() == nil {
		more := false
		var took time.Duration
		err := c.lockedUntil(ctx)(func() (err error) {
			began := time.Now()
			more, err = c.truncate()
			took = time.Since(began)
			return err
		})
		if err != nil || !more {
			return err
		}
		if err := advance(); err != nil {
			return err
		}
		if c.shared.end.Load() == end || !c.pause(truncatePause*took) { // Close does not wait for that pause
			time.Sleep(time.Millisecond / 4)
		}
	}
	return nil
}

// headerAdvancer returns a function that a long task of maintain calls often. It advances the header when that is due.
func (c *client) headerAdvancer(ctx context.Context) func() error {
	advanced := time.Now()
	return func() error {
		if time.Since(advanced) < c.tuning.delay {
			return nil
		}
		advanced = time.Now()
		return c.advanceHeader(c.lockedUntil(ctx))
	}
}

// truncate cuts off a part of the free end of the file, and reports whether more is left. It needs mu and the write
// lock.
func (c *client) truncate() (more bool, err error) {
	s := c.newSaver()
	// The file keeps room for the next checkpoints.
	room := c.local.need(&c.tuning, remote.Added).usable + 2*c.local.epoch.extent().Size
	least := s.size - s.free.tail(s.size) + room
	if least >= s.size {
		return false, nil
	}
	size := max(least, s.size-truncateStep)
	c.shared.size.Store(size) // first, because the process may die
	err = c.store.device.Truncate(size)
	if osfile.InUse(err) { // a virus scanner has mapped the file; the next maintenance tries again
		c.shared.size.Store(s.size)
		return false, nil
	}
	return size > least, systemError(c.path, err)
}
