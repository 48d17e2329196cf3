package file

import "github.com/eventbroker/eventbroker/broker"

// An event loop must not wait for the disk. So its call only writes, and another goroutine waits afterwards, for any
// number of such calls at once. See [remote.Request.SyncsLater]. The methods in this file take their locks themselves.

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
