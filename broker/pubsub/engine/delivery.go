package engine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// A Delivery is a message for a handler. The host calls the handler and then
// [Delivery.Settle]. It must not change the fields.
type Delivery struct {
	Topic   string
	Offset  int64
	Payload string
	Attempt int  // how often the message was offered, including this time
	Tag     any  // tag of the subscription
	Spare   bool // whether the host must start another thread of the pool before it calls the handler

	cursor       *cursor
	to           *Subscription
	deadLetterID int64 // ID of the dead letter that is redelivered, or noDeadLetter
	seeks        int   // value of cursor.seeks when the call began

	// Guarded by the topic's lock.
	queue         *queue // nil in a walk
	walk          *Walk  // nil with workers
	timeout       *time.Timer
	timedOut      bool
	settled       bool
	turnContinues bool // whether the cursor may continue; set when settled or timed out
}

// Settle reports the outcome of the delivery; text is the error if it is
// [Failed]. It returns false if the calling thread must end, because the pool
// has replaced it. It logs a failed attempt, unless the subscription has had too many.
//
// It fails if the journal cannot save the outcome; then the message is offered
// again. Any goroutine may call it. Settling twice does nothing.
func (d *Delivery) Settle(outcome Outcome, text string) (stays bool, err error) {
	stays, warning, err := d.SettleWithWarning(outcome, text)
	warning.Log()
	return stays, err
}

// SettleWithWarning is for bindings: it is [Delivery.Settle], but returns the warning, or nil, and logs nothing.
func (d *Delivery) SettleWithWarning(outcome Outcome, text string) (stays bool, warning *notice.Entry, err error) {
	t := d.cursor.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if d.settled {
		return true, nil, nil
	}
	d.settled = true
	if d.timedOut { // ignore the outcome
		d.release()
		return !d.queue.returnThread(), nil, nil
	}
	if d.timeout != nil {
		d.timeout.Stop()
	}
	d.turnContinues, warning, err = t.settle(d, outcome, text)
	d.release()
	if d.queue != nil {
		d.queue.endCall()
	}
	t.engine.calls.end()
	return true, warning, err
}

// Settled reports whether the delivery was settled.
func (d *Delivery) Settled() bool {
	d.cursor.topic.mu.Lock()
	defer d.cursor.topic.mu.Unlock()
	return d.settled
}

// TimedOut reports whether the handler took longer than HandlerTimeout.
func (d *Delivery) TimedOut() bool {
	d.cursor.topic.mu.Lock()
	defer d.cursor.topic.mu.Unlock()
	return d.timedOut
}

// release makes the cursor available again, unless the walk continues with it.
func (d *Delivery) release() {
	c := d.cursor
	if d.walk != nil {
		c.busy = d.turnContinues && !d.walk.ended
		return
	}
	c.busy = false
	if d.turnContinues {
		c.topic.wake(c)
	} else {
		c.topic.backOff(c)
	}
}

// startTimeout makes the attempt fail after the timeout, unless it is settled
// (PS-11).
func (d *Delivery) startTimeout(timeout time.Duration) {
	if timeout > 0 {
		d.timeout = time.AfterFunc(timeout, func() {
			if warning, hasExpired := d.expire("the handler took longer than " + timeout.String()); hasExpired {
				d.cursor.topic.engine.calls.endAfter(func() { warning.Log() })
			}
		})
	}
}

// expire makes the attempt fail while the handler is still running. The cursor
// stays busy, and the thread is lost, until the handler returns. If the attempt
// has expired, the caller must end its call. The warning may be nil.
func (d *Delivery) expire(text string) (warning *notice.Entry, hasExpired bool) {
	t := d.cursor.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if d.settled {
		return nil, false
	}
	d.timedOut = true
	d.turnContinues, warning, _ = t.settle(d, Failed, text) // if the journal fails, the message is offered again anyway
	d.queue.loseThread()
	return warning, true
}
