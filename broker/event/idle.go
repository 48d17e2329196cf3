package event

import (
	"context"
	"errors"
	"fmt"
	"math/bits"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// WaitIdle waits until the group has settled every record of the topic: each is acknowledged or
// a dead letter. Use it in tests, after you have published something and before you check what
// your workers did with it. Do not call it in a handler of the group, because it would also wait
// for this handler.
//
// If ctx ends first, the error says what is left. It matches [broker.ErrTimedOut] after a
// deadline, and otherwise the error of ctx. WaitIdle also fails with
// [broker.ErrInvalidArgument] if the topic or the group does not exist, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) WaitIdle(ctx context.Context, topic, group string) error {
	if b.remote != nil {
		return b.remote.waitIdle(ctx, topic, group)
	}
	for {
		t, g, err := b.lockGroup(topic, group)
		if err != nil {
			return err
		}
		if t.stale.Load() { // deleted since it was found
			t.mu.Unlock()
			continue
		}
		if g == nil {
			t.mu.Unlock()
			return unknownGroup(group)
		}
		wait := g.watchIdle()
		t.mu.Unlock()
		select {
		case <-wait.over:
		case <-ctx.Done():
			if err := t.checkIdleWait(g, wait, ctx.Err()); err != nil {
				return err
			}
		}
		if !wait.deleted {
			return nil
		}
	}
}

func unknownGroup(group string) error {
	return &broker.ArgumentError{Argument: "group", Reason: strconv.Quote(group) + " does not exist"}
}

// An idleWait ends when a group has settled every record.
type idleWait struct {
	over    chan struct{} // closed at the end
	deleted bool          // whether it ended because the group no longer exists; set before
}

// isIdle reports whether the group has settled every record.
func (g *group) isIdle() bool { return g.ready|g.work.offered == 0 }

// watchIdle returns a wait that ends when the group is idle, perhaps at once.
func (g *group) watchIdle() *idleWait {
	if g.idle == nil {
		g.worker() // isIdle needs it
		g.idle = &idleWait{over: make(chan struct{})}
	}
	wait := g.idle
	if g.isIdle() {
		g.endIdleWait(false)
	}
	return wait
}

// endIdleWait ends the calls of WaitIdle. They fail if the group is deleted.
func (g *group) endIdleWait(deleted bool) {
	if g.idle != nil {
		g.idle.deleted = deleted // mutation: no sequential case waits for another call
		close(g.idle.over)       // mutation: as above
		g.idle = nil
	}
}

// checkIdleWait returns an error that says what is left, unless the wait has ended just now.
func (t *topicState) checkIdleWait(g *group, wait *idleWait, cause error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if g.idle != wait {
		return nil
	}
	return notIdleError(cause, t.backlog(g))
}

func notIdleError(cause error, backlog string) error {
	if errors.Is(cause, context.DeadlineExceeded) {
		cause = broker.ErrTimedOut
	}
	return fmt.Errorf("%w: %s", cause, backlog)
}

// lag returns the number of records that the group has not settled.
func (t *topicState) lag(g *group) (records int) {
	for _, p := range t.describeGroup(g).Partitions {
		records += p.Lag // mutation: cases do not compare messages
	}
	return records
}

// backlog describes the unsettled records of a busy group.
func (t *topicState) backlog(g *group) string {
	var first ConsumerRecord
	i := bits.TrailingZeros64(g.ready | g.work.offered)
	t.read(&first, g, i, g.work.offered&bit(i) != 0) // mutation: cases do not compare messages
	return fmt.Sprintf("group %q has not settled all records of topic %q: %d left, the first in partition %d at offset %d, attempt %d",
		g.name, t.name, t.lag(g), first.Partition, first.Offset, first.Attempt)
}
