package engine

import (
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// With the policy Block, publishers wait until the subscription has processed the earliest message (PS-13).

// findBlocking returns a cursor with the policy Block that has not processed the earliest message, or nil (PS-13). It
// goes round the roster from this place. Groups without members are not in it, so they do not block (PS-14).
func (t *topic) findBlocking(from int) *cursor {
	cursors := t.currentRoster().cursors
	from = min(from, len(cursors))
	for _, part := range [][]*cursor{cursors[from:], cursors[:from]} {
		for _, c := range part {
			if c.policy == Block && c.progress.Next <= t.earliest() {
				return c
			}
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
	for from := 0; t.full(); {
		by := t.findBlocking(from)
		if by == nil {
			return nil
		}
		from = by.place // each confirmation wakes this call, which must not pass the same cursors each time
		if p.limit <= 0 {
			return fmt.Errorf("%w: topic %q is full and %q has not taken its earliest message", broker.ErrTimedOut,
				t.name, by.firstMember().name)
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
