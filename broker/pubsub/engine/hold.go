package engine

import "github.com/eventbroker/eventbroker/broker/holder"

// Hold is for bindings: it returns the running handler of the delivery. Its wait for room ends when the engine closes,
// or if it stalls a finish. A failure after that is no attempt.
func (d *Delivery) Hold() holder.Hold {
	t := d.topic // a confirmation may reuse d, but only for a message of the same topic
	e := t.engine
	return holder.Hold{
		Stopping: e.open, Closing: e.unfinished, Delivery: d,
		Closer: func() holder.Thread {
			if f := e.finish.Load(); f != nil {
				return f.closer
			}
			return 0
		},
		GiveBack: func() {
			t.mu.Lock()
			defer t.mu.Unlock()
			d.isGivenBack = true
			d.cursor.last.isStalled = true
		},
	}
}

// Running returns the delivery that the subscription's handler is running, or nil.
func (e *Engine) Running(topic, name string) *Delivery {
	t, _ := e.findAndLock(topic, name) // after an error, there is no such handler
	if t == nil {
		return nil
	}
	defer t.mu.Unlock()
	if s := t.byName[name]; s != nil && s.cursor.running != nil && s.cursor.running.to == s {
		return s.cursor.running
	}
	return nil
}

// SetDrainCheck is for a host whose drains are unknown to package holder. isInDrain reports whether the calling thread
// is in such a drain. Call it before the first subscription.
func (e *Engine) SetDrainCheck(isInDrain func() bool) { e.isInDrain = isInDrain }

// isInOwedHandler reports whether the calling thread handles an owed message of this engine. The caller holds no lock.
func (e *Engine) isInOwedHandler() bool {
	for _, d := range findDeliveries() {
		if d.topic.engine == e {
			return d.lockAndIsOwed()
		}
	}
	if e.hasWorkers() || e.isInDrain == nil || !e.isInDrain() {
		return false
	}
	for c := range e.unsettledCursors() { // any call of a drain may be the caller's
		if d := c.running; d != nil && d.walk.finish == nil && d.isOwed() {
			return true
		}
	}
	return false
}

// findDeliveries returns the deliveries of all engines whose handlers the calling thread runs.
func findDeliveries() (found []*Delivery) {
	for _, h := range holder.Find(holder.Current()) {
		if d, ok := h.Delivery.(*Delivery); ok {
			found = append(found, d)
		}
	}
	return found
}
