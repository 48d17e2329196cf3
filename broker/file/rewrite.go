package file

import (
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Each checkpoint rewrites some sparse blocks. A file with few calls has few checkpoints, so its maintenance writes one
// in each round while such blocks are left.

// A rewriter holds what a connection remembers between these rounds. Only the goroutine of [client.maintain] uses it.
type rewriter struct {
	// stuck is the waste that a checkpoint could not reduce, because the blocks are damaged. It is 0 after a success.
	stuck int64
}

// rewrite writes a checkpoint if that frees much space, and then asks for another round. It takes its locks itself.
func (r *rewriter) rewrite(c *client) error {
	return c.lockedUntil(c.closing)(func() error {
		before := c.waste()
		if before == 0 || before == r.stuck || c.isPinned() { // a backup keeps the old blocks in use
			return nil
		}
		if err := runSteps(func() error { return c.checkpoint(c.newSaver(), false) }, c.catchUpLocked); err != nil {
			return err
		}
		r.stuck = 0
		if c.waste() == before {
			r.stuck = before
		}
		c.written.raise()
		return nil
	})
}

// waste returns the bytes that rewrites would free, or 0 if they are not worth it. It needs mu.
func (c *client) waste() int64 {
	return remote.Waste(c.local.machine.SparsePages(codec.Latest, c.tuning.block))
}
