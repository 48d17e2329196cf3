package engine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/grace"
)

// A finish *owes* a subscription three offers of each message (PS-22). With the default limit, a bad message then
// becomes a dead letter, and the healthy ones behind it get their turn. Two kinds of messages are not owed, because
// they may never end:
//
//   - Those from a topic's *cut-off* on. A topic gets it when a thread publishes without being in an owed call. That
//     thread may be one that a handler has started, so the cut-off is lifted if the publishing ends.
//   - Those that a seek or a redelivery offers again during the finish.
//
// The caller of each function holds the topic's lock, unless its name says otherwise.

const owedOffers = DefaultMaxAttempts

// A cutOff ends the owed messages of a topic.
type cutOff struct {
	offset    int64
	published time.Time // when the topic has got its last message
}

// lastWork is what a finish knows about a cursor.
type lastWork struct {
	isStalled bool  // the finish has ended its handler's wait for room, so it gets no more messages
	owedFrom  int64 // the offset of its first message that may be owed

	failed   position // the last message that a call has not finished
	failures int      // how often, during the finish
}

// A position identifies a message of a cursor.
type position struct{ offset, deadLetterID int64 }

func (c *cursor) owes(p position) bool {
	cutOff := c.topic.cutOff
	return c.mayOffer(p) && p.offset >= c.last.owedFrom && (cutOff == nil || p.offset < cutOff.offset)
}

func (c *cursor) mayOffer(p position) bool { return c.last.failures < owedOffers || c.last.failed != p }

// isOwed reports whether the cursor's next call is owed.
func (c *cursor) isOwed() bool { return c.owes(c.nextPosition()) }

// hasOffersLeft reports whether the cursor's next message has not had its three offers.
func (c *cursor) hasOffersLeft() bool { return c.mayOffer(c.nextPosition()) }

// skipsBackoff reports whether the cursor's back-off may outlast the finish, although its next call is owed.
func (c *cursor) skipsBackoff() bool {
	return c.backoff >= grace.Least && c.topic.engine.finish.Load() != nil && c.hasMessage() && c.isOwed()
}

func (d *Delivery) isOwed() bool { return d.cursor.owes(position{d.Offset, d.deadLetterID}) }

func (d *Delivery) lockAndIsOwed() bool {
	d.topic.mu.Lock()
	defer d.topic.mu.Unlock()
	return d.isOwed()
}

// noteEnd follows a call, because a poll may have missed it.
func (f *finish) noteEnd(d *Delivery, outcome Outcome) {
	if d.isOwed() {
		f.noteOwed()
	}
	if outcome == Confirmed || outcome == Filtered {
		return
	}
	last := &d.cursor.last
	if p := (position{d.Offset, d.deadLetterID}); last.failed != p {
		last.failed, last.failures = p, 0
	}
	last.failures++
}

// noteRewind precedes a seek or a redelivery.
func (c *cursor) noteRewind() {
	if c.topic.engine.finish.Load() == nil {
		return
	}
	c.last.owedFrom = max(c.last.owedFrom, c.progress.Next)
	if d := c.running; d != nil { // a seek undoes its result, so it could be owed again and again
		c.last.owedFrom = max(c.last.owedFrom, d.Offset+1)
	}
}

// noteLatePublish precedes a publish during the finish.
func (t *topic) noteLatePublish(isOwed bool) {
	if isOwed {
		t.engine.finish.Load().noteOwed() // a poll may miss a short call
	} else if t.cutOff == nil {
		t.cutOff = &cutOff{offset: t.end()}
	}
	if t.cutOff != nil {
		t.cutOff.published = time.Now()
	}
}
