package engine

// Confirm is [Delivery.Settle] with [Confirmed]. It also returns the next delivery of the walk or worker, if that is
// ready and fits into room. If next is nil, call Next as usual. Confirm never waits for a message.
//
// next is usually d itself with other fields, so do not use d afterwards. Its field Spare is false, because a thread
// that goes on leaves the pool as many idle threads as it had.
func (d *Delivery) Confirm(room int) (next *Delivery, stays bool, err error) {
	return d.ConfirmAndRead(room, nil)
}

// ConfirmAndRead is for bindings: it is [Delivery.Confirm], and may add the messages after next to ahead. Once the host
// has taken such a message, any goroutine may change the fields of next.
func (d *Delivery) ConfirmAndRead(room int, ahead ReadAhead) (next *Delivery, stays bool, err error) {
	next, isEnded, stays, err := d.confirm(room, ahead)
	if isEnded && err == nil && d.isInPool() {
		next = d.topic.engine.Pool().takeReady(room) // another subscription has its turn
	}
	return next, stays, err
}

// confirm returns d if it has become the next delivery. That takes one lock and no allocation, because the call keeps
// its place in the counts of the queue and the engine. isEnded reports whether confirm has ended the call instead.
func (d *Delivery) confirm(room int, ahead ReadAhead) (next *Delivery, isEnded, stays bool, err error) {
	t := d.topic
	t.mu.Mutex.Lock() // the same as t.mu.Lock, but inlined
	defer t.mu.Unlock()
	if t.mu.ahead != nil {
		t.mu.catchUp()
	}
	if d.settled || d.timedOut {
		return nil, false, d.ignoreOutcome(), nil
	}
	isExpiring := d.timeout != nil && !d.timeout.Stop() // its timer waits for the lock, and would fail the next message
	mayGoOn := !isExpiring && !t.closed && !d.isGivenBack && d.keepsThread()
	if !mayGoOn || !d.stepForward(room) {
		d.turnContinues, _, err = t.settle(d, result{outcome: Confirmed})
		if !mayGoOn || err != nil || !d.moveOn(room) {
			d.end()
			return nil, true, true, err
		}
	} else if ahead != nil && d.walk != nil { // with workers, a confirmation may restart a timer or wake a publisher
		d.readAhead(ahead)
	}
	d.Spare = false
	if d.timeout != nil {
		d.timeout.Reset(t.engine.options.HandlerTimeout)
	}
	return d, false, true, nil
}

func (d *Delivery) isInPool() bool { return d.queue != nil && d.queue == d.topic.engine.pool }

// keepsThread reports whether the thread may stay with the delivery's topic. In a pool, subscriptions take turns after
// each message, so that a backlog delays only its own subscription (PS-11).
func (d *Delivery) keepsThread() bool {
	if d.walk != nil {
		return !d.walk.ended && d.walk.finish == nil // a finish decides on each message
	}
	return !d.isInPool() || d.queue.isEmpty()
}

// stepForward does the same as [topic.settle] and then moveOn, in a third of the time. It handles only the most
// frequent case: in memory, the same subscription gets the following message of the log. Otherwise it changes nothing.
func (d *Delivery) stepForward(room int) bool {
	t, c := d.topic, d.cursor
	isInPlace := d.deadLetterID == noDeadLetter && d.seeks == c.seeks && !c.hasRedelivery()
	isAlone := c.members.Len() == 1 && c.turn == d.to
	next := d.Offset + 1
	if !isInPlace || !isAlone || t.engine.options.Journal != nil || next >= t.log.Next() || next < c.firstKept() {
		return false
	}
	payload := *t.log.At(next)
	if len(t.name)+len(payload) > room {
		return false
	}
	c.progress.Next = next
	c.progress.Attempts = 0
	if d.Offset == t.keepers.floor {
		t.leaveFloor(c)
	}
	c.backoff = 0
	t.wakePublishers()
	d.Offset = next
	d.Payload = payload
	d.Attempt = 1
	return true
}

// moveOn reuses the confirmed delivery for the next message. It returns false if the topic has no message ready.
func (d *Delivery) moveOn(room int) bool {
	if d.walk != nil {
		return d.walk.moveOn(room)
	}
	c := d.cursor
	if !c.isReady(room) || d.topic.queueOf(c) != d.queue {
		return false
	}
	c.begin(d)
	return true
}
