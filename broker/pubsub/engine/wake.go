package engine

import "time"

// A cursor waits after each failure, twice as long as the last time. A
// confirmation resets the back-off (PS-11).
const (
	shortestBackoff = 100 * time.Millisecond
	longestBackoff  = 10 * time.Second
)

// wake puts a cursor into the queue of its workers if it has a message, and into
// the idle list otherwise. Without workers it does nothing, because a drain
// finds the cursor itself.
func (t *topic) wake(c *cursor) {
	isTaken := c.busy || c.queued != nil || c.retryTimer != nil || c.last.isStalled
	if !t.engine.hasWorkers() || t.closed || !c.hasMembers() || isTaken {
		return
	}
	if c.hasMessage() {
		t.removeIdle(c)
		c.queued = t.queueOf(c)
		c.queued.push(c)
		return
	}
	if c.idleIndex == 0 {
		t.idle = append(t.idle, c)
		c.idleIndex = len(t.idle)
	}
}

// removeIdle removes a cursor from the idle list; the last one there takes its
// place.
func (t *topic) removeIdle(c *cursor) {
	if c.idleIndex == 0 {
		return
	}
	last := len(t.idle) - 1
	moved := t.idle[last]
	t.idle[c.idleIndex-1] = moved
	moved.idleIndex = c.idleIndex
	t.idle[last] = nil
	c.idleIndex = 0
	t.idle = t.idle[:last]
}

func (t *topic) queueOf(c *cursor) *queue {
	if lane := c.turn.lane; lane != nil {
		return lane
	}
	return t.engine.pool
}

// wakeAll wakes all idle cursors. A cursor becomes idle again if it begins after a pending message; it then takes a
// place in the list that the loop has passed.
func (t *topic) wakeAll() {
	idle := t.idle
	t.idle = t.idle[:0]
	for _, c := range idle {
		c.idleIndex = 0
		t.wake(c)
	}
	clear(idle[len(t.idle):])
}

// requeue puts a cursor back if offer has returned no delivery for it. If the journal
// failed, the cursor waits for the back-off first.
func (t *topic) requeue(c *cursor, err error) error {
	if err != nil && !isRoomError(err) {
		t.backOff(c)
		return nil
	}
	t.wake(c)
	return err
}

// backOff makes a cursor wait after a failure.
func (t *topic) backOff(c *cursor) {
	if !t.engine.hasWorkers() || t.closed || c.removed {
		return
	}
	c.backoff = min(max(2*c.backoff, shortestBackoff), longestBackoff)
	if c.skipsBackoff() {
		t.wake(c)
		return
	}
	c.retryAt = time.Now().Add(c.backoff)
	var timer *time.Timer
	timer = time.AfterFunc(c.backoff, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		if c.retryTimer == timer {
			t.resume(c)
		}
	})
	c.retryTimer = timer
	t.engine.backingOff.Store(c, nil)
}

// resume ends the back-off of a cursor and wakes it.
func (t *topic) resume(c *cursor) {
	t.stopBackoff(c)
	t.wake(c)
}

func (t *topic) stopBackoff(c *cursor) {
	if c.retryTimer != nil {
		c.retryTimer.Stop()
		c.retryTimer = nil
		t.engine.backingOff.Delete(c)
	}
}

// endBackoffs resumes all cursors that have members (PS-11).
func (e *Engine) endBackoffs() {
	var cursors []*cursor // first, because a cursor that fails again must not come twice
	for c := range e.backingOff.Range {
		cursors = append(cursors, c.(*cursor))
	}
	for _, c := range cursors {
		c.topic.mu.Lock()
		if c.hasMembers() {
			c.topic.resume(c)
		}
		c.topic.mu.Unlock()
	}
}
