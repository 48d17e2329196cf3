package event

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// WaitIdle waits until the group has settled every record of the topic: each is acknowledged or
// a dead letter, also the delayed ones. Use it in tests, after you have published something and before you check what
// your workers did with it. Do not call it in a handler of the group, because it would also wait
// for this handler.
//
// If ctx ends first, the error says what is left. It matches [broker.ErrTimedOut] after a
// deadline, and otherwise the error of ctx. WaitIdle also fails with
// [broker.ErrInvalidArgument] if the topic or the group does not exist, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) WaitIdle(ctx context.Context, topic, group string) error {
	return b.waitIdle(ctx, topic, group, false)
}

// errDelayed ends a wait for an idle group that must not wait for delayed records.
var errDelayed = errors.New("the topic has delayed records")

// waitIdle is WaitIdle. With untilDelayed, it returns errDelayed as soon as the topic has a delayed record.
func (b *Broker) waitIdle(ctx context.Context, topic, group string, untilDelayed bool) error {
	if b.remote != nil {
		return b.remote.waitIdle(ctx, topic, group, untilDelayed)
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
		if untilDelayed && t.delays != nil {
			t.mu.Unlock()
			return errDelayed
		}
		wait := t.watchIdle(g)
		t.mu.Unlock()
		select {
		case <-wait.over:
		case <-ctx.Done():
			if err := t.checkIdleWait(g, wait, ctx.Err()); err != nil {
				return err
			}
		}
		if !wait.repeat {
			return nil
		}
	}
}

func unknownGroup(group string) error {
	return &broker.ArgumentError{Argument: "group", Reason: strconv.Quote(group) + " does not exist"}
}

// An idleWait ends when a group has settled every record.
type idleWait struct {
	over   chan struct{} // closed at the end
	repeat bool          // whether the calls must look again, for example because the group no longer exists; set before
}

// isIdle reports whether the group has settled every record.
func (t *topicState) isIdle(g *group) bool {
	return g.ready|g.work.offered == 0 && t.delays == nil && !g.keyed.hasRecords()
}

// watchIdle returns a wait that ends when the group is idle, perhaps at once.
func (t *topicState) watchIdle(g *group) *idleWait {
	if g.idle == nil {
		g.worker() // isIdle needs it
		g.idle = &idleWait{over: make(chan struct{})}
	}
	wait := g.idle
	if t.isIdle(g) {
		g.endIdleWait(false)
	}
	return wait
}

// endIdleWait ends the calls of WaitIdle, or makes them look again.
func (g *group) endIdleWait(repeat bool) {
	if g.idle != nil {
		g.idle.repeat = repeat
		close(g.idle.over)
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

// lag returns the number of records that the group has not settled, with the delayed ones.
func (t *topicState) lag(g *group) int {
	records := t.delays.len()
	for _, p := range t.describeGroup(g).Partitions {
		records += p.Lag
	}
	return records
}

// backlog describes the unsettled records of a busy group.
func (t *topicState) backlog(g *group) string {
	text := fmt.Sprintf("group %q has not settled all records of topic %q: %d left", g.name, t.name, t.lag(g))
	if t.delays != nil {
		text += fmt.Sprintf(", %d of them delayed", t.delays.count)
	}
	for i, p := range t.describeGroup(g).Partitions {
		if p.Lag == 0 {
			continue
		}
		first := ConsumerRecord{Offset: p.Committed, Attempt: p.Attempts + 1}
		if g.keyed == nil {
			t.read(&first, g, i, g.work.offered&bit(i) != 0)
		}
		return text + fmt.Sprintf(", the first in partition %d at offset %d, attempt %d", i, first.Offset, first.Attempt)
	}
	return text
}
