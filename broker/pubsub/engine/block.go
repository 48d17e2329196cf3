package engine

import (
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// With the policy Block, publishers wait until the subscription has processed the earliest message (PS-13).

// findBlocking returns a subscription with the policy Block that has not
// processed the earliest message, or nil (PS-13). Groups without members do not
// block (PS-14).
func (t *topic) findBlocking() *Subscription {
	for s := range subscriptions(&t.subs) {
		if s.cursor.policy == Block && s.cursor.progress.Next <= t.earliest() {
			return s
		}
	}
	return nil
}

func (t *topic) countBlocking(c *cursor, by int) {
	if c.policy == Block {
		t.blocking += by
	}
}

// waitForRoom waits until no subscription blocks the removal of the earliest
// message (PS-13). It releases the lock while it waits.
func (t *topic) waitForRoom(timeout time.Duration) error {
	p := waitLimit{limit: timeout}
	defer p.stop()
	for t.full() {
		by := t.findBlocking()
		if by == nil {
			return nil
		}
		if p.limit <= 0 {
			return fmt.Errorf("%w: topic %q is full and %q has not taken its earliest message", broker.ErrTimedOut,
				t.name, by.name)
		}
		if t.roomMade == nil {
			t.roomMade = make(chan struct{})
		}
		room := t.roomMade
		t.mu.Unlock()
		select {
		case <-room:
		case <-p.expired():
			p.limit = 0 // check once more
		}
		t.mu.Lock()
		if t.closed {
			return broker.ErrClosed
		}
	}
	return nil
}

// wakePublishers makes waiting publishers check again whether there is room.
func (t *topic) wakePublishers() {
	if t.roomMade != nil {
		close(t.roomMade)
		t.roomMade = nil
	}
}
