package file

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A diskWait keeps the result of one call from its caller until the disk has what the result shows. FORMAT.md has the
// table.
type diskWait struct {
	client     *client
	forChanges bool  // the call waits for its own change, and for the changes that it may have seen
	mayWait    bool  // the caller's thread may wait
	position   int64 // for await; 0 if the call need not wait, or leaves the waiting to its caller
}

func (c *client) newDiskWait(r *remote.Request, isQuery, mayWait bool) diskWait {
	r.Unsynced = 0
	return diskWait{client: c, forChanges: c.options.Sync || (c.syncsChange(r.IsWork) && !isQuery), mayWait: mayWait}
}

// mayBeNeeded reports whether a call that must not wait might have to. It needs no lock.
func (w *diskWait) mayBeNeeded(r *remote.Request) bool {
	if r.IsWork && w.forChanges { // no caller waits later for the sync of a settlement
		return true
	}
	return !r.SyncsLater && (w.forChanges || (r.Takes && !w.client.options.NoSync))
}

// plan follows the successful attempt, and needs mu. recordsAt is as in [remote.Entry].
func (w *diskWait) plan(r *remote.Request, recordsAt int64) {
	c := w.client
	position := recordsAt
	if w.forChanges {
		// A writer sets syncWanted before the end, and may die between the two; no sync would reach that position.
		position = max(position, min(c.shared.syncWanted.Load(), c.shared.end.Load()))
	}
	switch {
	case c.options.NoSync || position <= c.shared.synced.Load():
	case w.mayWait:
		w.position = position
		c.users.Add(1) // keeps Close from releasing the file during the wait
	case r.Takes:
		r.Unsynced = position
	default:
		wal.StoreMax(&c.owed, position)
	}
}

// await must follow a plan that has set the position. It holds no lock, so that one sync serves many calls.
func (w *diskWait) await() error {
	c := w.client
	defer c.users.Done()
	if w.forChanges {
		return c.awaitDisk(c.syncer.Commit, w.position)
	}
	return c.awaitDisk(c.syncer.Await, w.position)
}

// An event loop must not wait for the disk. So its call only writes, and another goroutine waits afterwards, for any
// number of such calls at once. See [remote.Request.SyncsLater]. The methods below take their locks themselves.

// AwaitTaken implements [remote.FileClient].
func (c *client) AwaitTaken(position int64) error {
	if !c.beginUse() {
		return broker.ErrClosed
	}
	defer c.users.Done()
	return c.awaitDisk(c.syncer.Await, position)
}

// AwaitChanges implements [remote.FileClient].
func (c *client) AwaitChanges() error {
	if !c.beginUse() {
		c.once.Do(func() {}) // waits for Close, which has begun
		return c.owedError
	}
	defer c.users.Done()
	return c.awaitOwed()
}

// awaitOwed waits for the changes whose calls have not waited. The shared page must be in use.
func (c *client) awaitOwed() error {
	if position := c.owed.Load(); position > 0 {
		if err := c.awaitDisk(c.syncer.Commit, position); err != nil {
			return unknownOutcome("the disk may lack the call", err)
		}
	}
	return nil
}

// beginUse keeps Close from releasing the file until users.Done. It returns false if Close has begun.
func (c *client) beginUse() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closing.Err() != nil {
		return false
	}
	c.users.Add(1)
	return true
}
