package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// WaitIdle waits until no subscription has a message that waits or is being handled. If the context ends first, the
// error says what is left. It matches ctx.Err(), and after a deadline also [broker.ErrTimedOut].
func (e *Engine) WaitIdle(ctx context.Context) error {
	for {
		over := ctx.Err() // before the check, so that the last check comes after the end
		left := e.backlog()
		_, isAnyDue := e.due.next(0)
		switch {
		case e.Closed():
			return broker.ErrClosed
		case len(left.done) > 0:
		case isAnyDue: // a topic has got a message after its visit
			continue
		default:
			return nil
		}
		if errors.Is(over, context.DeadlineExceeded) {
			over = ctxerr.Add(ctx, broker.ErrTimedOut)
		}
		if over != nil && !e.hasWorkers() {
			return fmt.Errorf("%w: %s; with the synchronous dispatcher, call drain", over, left)
		}
		if over != nil {
			return fmt.Errorf("%w: %s", over, left)
		}
		for _, done := range slices.Backward(left.done) { // the last one usually ends last, which saves wake-ups
			select {
			case <-done:
			case <-ctx.Done():
			}
		}
	}
}

// ReportUnhandled returns the messages that Close has lost, or would lose now. It reports lost messages
// only once.
func (e *Engine) ReportUnhandled() notice.Unhandled {
	unhandled := notice.Unhandled{}
	if e.options.Journal != nil {
		return unhandled
	}
	err := e.atOneInstant(func() {
		for _, t := range e.order {
			t.countWaiting(unhandled)
		}
	})
	if err != nil { // the engine is closed
		unhandled = e.lost
	}
	if len(unhandled) > 0 && e.warned.Swap(true) {
		return notice.Unhandled{}
	}
	return unhandled
}

// countWaiting adds the topic's waiting messages to unhandled. The caller holds the lock.
func (t *topic) countWaiting(unhandled notice.Unhandled) {
	if !t.isDue {
		return
	}
	for _, c := range t.currentRoster().cursors {
		if n := c.waiting(); n > 0 {
			unhandled[t.name+"/"+c.firstMember().name] = n
		}
	}
}

// waiting returns the number of unsettled messages. It leaves out the message of a running call, because the outcome of
// that call still counts after Close.
func (c *cursor) waiting() int {
	if c.running != nil {
		return c.unsettled() - 1
	}
	return c.unsettled()
}

// A backlog is what WaitIdle waits for.
type backlog struct {
	topic, name string // the first subscription that has messages
	messages    int
	done        []<-chan struct{} // for each cursor that has messages
}

func (e *Engine) backlog() (left backlog) {
	for c := range e.unsettledCursors() {
		if len(left.done) == 0 {
			left.topic = c.topic.name
			left.name = c.firstMember().name
			left.messages = c.unsettled()
		}
		if c.done == nil {
			c.done = make(chan struct{})
		}
		left.done = append(left.done, c.done)
	}
	return left
}

func (b backlog) String() string {
	text := fmt.Sprintf("%s/%s has %s", b.topic, b.name, count(b.messages, "message"))
	if others := len(b.done) - 1; others > 0 {
		text += ", and there are more in " + count(others, "other subscription")
	}
	return text
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprint(n, " ", noun, "s")
}

// unsettled returns how many messages of the log and redelivered dead letters the members of the cursor will
// still get, or are handling.
func (c *cursor) unsettled() int {
	if !c.hasMembers() {
		return 0
	}
	n := int(max(c.topic.log.Next()-max(c.progress.Next, c.firstKept()), 0))
	if c.hasRedelivery() {
		n += len(c.deadLetters) - len(c.notRedelivering())
	}
	if n == 0 && c.running != nil { // a seek has skipped the message
		return 1
	}
	return n
}

// wakeWaiting wakes the calls of WaitIdle if the cursor has no message left.
func (c *cursor) wakeWaiting() {
	if c.done != nil && (c.topic.closed || c.unsettled() == 0) {
		close(c.done)
		c.done = nil
	}
}
