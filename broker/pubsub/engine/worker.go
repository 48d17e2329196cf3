package engine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// A Worker gives deliveries to threads of the host. With [Lanes], each
// subscription has a worker for one thread; with [Pool], all threads use the
// same worker.
type Worker struct {
	engine *Engine
	queue  *queue
}

// Threads returns how many threads the host must start at the beginning.
func (w *Worker) Threads() int { return w.queue.minThreads() }

// Interrupt makes one call of [Worker.Next] return nil at once, now or later. An [Ender] may call it.
func (w *Worker) Interrupt() { w.queue.interrupt() }

// CancelInterrupt undoes [Worker.Interrupt], unless a call has already returned because of it.
func (w *Worker) CancelInterrupt() { w.queue.cancelInterrupt() }

// Next waits for a delivery, and returns nil if none comes before the timeout.
// It fails with [broker.ErrClosed] if the engine is closed or the subscription
// of the lane has ended, and with a [RoomError] if the topic and the payload
// need more bytes than room. Any number of goroutines may call it.
func (w *Worker) Next(timeout time.Duration, room int) (*Delivery, error) {
	p := waitLimit{limit: timeout}
	defer p.stop()
	for {
		c, open := w.queue.take(&p)
		if !open {
			return nil, broker.ErrClosed
		}
		if c == nil {
			return nil, nil
		}
		d, err := w.offer(c, room)
		if d != nil {
			d.Spare = w.queue.needsThread()
			return d, nil
		}
		w.queue.endCall()
		if err != nil {
			return nil, err
		}
	}
}

// takeReady returns the delivery of the first cursor in the queue. If that is not ready, it changes nothing and returns
// nil. Then Next reports that the room is too small, which a host must learn: otherwise the message would wait as long
// as other subscriptions have messages.
func (w *Worker) takeReady(room int) *Delivery {
	c, _, _ := w.queue.tryTake(false, false)
	if c == nil {
		return nil
	}
	t := c.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed || !c.isReady(room) {
		w.queue.putBack(c)
		w.queue.endCall()
		return nil
	}
	c.queued = nil
	return w.adopt(t.newDelivery(c))
}

// offer returns the next delivery of a cursor that was taken from the queue. It
// returns nil if the cursor has moved to another lane or has no message any
// more.
func (w *Worker) offer(c *cursor, room int) (*Delivery, error) {
	t := c.topic
	if err := t.lock(); err != nil {
		return nil, err
	}
	defer t.unlockAndLog()
	if c.queued != w.queue {
		return nil, nil
	}
	c.queued = nil
	d, err := t.offer(c, room)
	if d == nil {
		return nil, t.requeue(c, err)
	}
	return w.adopt(d), nil
}

// adopt makes a new delivery this worker's.
func (w *Worker) adopt(d *Delivery) *Delivery {
	d.queue = w.queue
	d.startTimeout(w.engine.options.HandlerTimeout)
	return d
}
