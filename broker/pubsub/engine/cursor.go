package engine

import (
	"container/list"
	"slices"
	"sort"
	"strings"
	"time"
)

// A cursor is the progress of a subscription or of a group in a topic (PS-14).
// It decides which message comes next and what an outcome changes. The topic's
// lock guards it.
type cursor struct {
	id          CursorID
	topic       *topic
	policy      Policy
	progress    Progress
	deadLetters []DeadLetter // sorted by ID: those that are being redelivered come first
	lastID      int64        // the highest ID that a dead letter of this cursor has had

	members list.List     // of *Subscription, in the order in which they subscribed; at most one, except for a group
	turn    *Subscription // the member that gets the next message; nil without members
	seeks   int           // number of seeks; a call that began before the last seek does not move the cursor (PS-09)
	removed bool          // whether it was removed; outcomes then change nothing

	running *Delivery     // the call that is running and has not timed out, or nil
	done    chan struct{} // closed when no message is left, to wake WaitIdle; nil if no call waits

	busy       bool          // whether a call or a walk is using it; then no other call or walk may (PS-10)
	queued     *queue        // the queue that it is in, or nil
	idleIndex  int           // its index in the topic's idle list plus 1; 0 if it is not there
	backoff    time.Duration // duration of the last back-off; 0 after a confirmation (PS-11)
	retryTimer *time.Timer   // ends the back-off; nil if there is none
	retryAt    time.Time     // when retryTimer fires

	place       int // in the topic's roster, if it has members
	keeperIndex int // in the topic's keepers, if it holds messages

	failures failureLog
	drops    dropLog
	last     lastWork
}

// noDeadLetter is the deadLetterID of a delivery that comes from the log.
const noDeadLetter = 0

// hasRedelivery reports whether a dead letter is being redelivered. If so, it is the
// first one, and comes before the messages of the log (PS-17).
func (c *cursor) hasRedelivery() bool {
	return len(c.deadLetters) > 0 && c.deadLetters[0].ID <= c.progress.Again
}

// hasMessage reports whether the cursor has a message, and a member that can get
// it.
func (c *cursor) hasMessage() bool {
	return c.hasMembers() && (c.progress.Next < c.topic.log.Next() || c.hasRedelivery())
}

// nextMessage returns the message that comes next. The caller has checked hasMessage, and has applied the policy.
func (c *cursor) nextMessage() (offset int64, payload string) {
	if c.hasRedelivery() {
		return c.deadLetters[0].Offset, c.deadLetters[0].Payload
	}
	return c.progress.Next, *c.topic.log.At(c.progress.Next)
}

func (c *cursor) nextPosition() position {
	if c.hasRedelivery() {
		return position{c.deadLetters[0].Offset, c.deadLetters[0].ID}
	}
	return position{c.progress.Next, noDeadLetter}
}

func (c *cursor) nextAttempt() int {
	if c.hasRedelivery() {
		return c.progress.Retries + 1
	}
	return c.progress.Attempts + 1
}

// nextSize returns the bytes of the topic's name and of the next payload.
func (c *cursor) nextSize() int {
	_, payload := c.nextMessage()
	return len(c.topic.name) + len(payload)
}

// isBehind reports whether the next message is no longer kept for the cursor, so that its policy applies (PS-13).
func (c *cursor) isBehind() bool {
	return c.hasMembers() && !c.hasRedelivery() && c.progress.Next < c.firstKept()
}

// isReady reports whether the cursor has a message that fits into room, and needs no policy first.
func (c *cursor) isReady(room int) bool {
	return c.hasMessage() && !c.isBehind() && c.nextSize() <= room
}

// begin makes d the call with the next message, and marks the cursor as busy.
func (c *cursor) begin(d *Delivery) {
	d.cursor = c
	d.to = c.turn
	d.Tag = c.turn.tag
	d.seeks = c.seeks
	d.Offset, d.Payload = c.nextMessage()
	d.deadLetterID = c.nextPosition().deadLetterID
	d.Attempt = c.nextAttempt()
	c.busy = true
	c.running = d
}

// A change is a change of a cursor. It is first saved in the journal and then
// applied.
type change struct {
	progress Progress
	add      []DeadLetter
	drop     []int64 // IDs of the first dead letter, or of the last ones
}

// changeAfter returns the change that the outcome of a delivery causes, and whether
// the cursor may continue at once. After a failure it may not, unless the message has
// become a dead letter (PS-04, PS-06, PS-07).
func (c *cursor) changeAfter(d *Delivery, outcome Outcome, text string, limit int) (change, bool) {
	ch := change{progress: c.progress}
	if outcome != Failed {
		c.advance(&ch, d)
		return ch, true
	}
	if d.seeks != c.seeks { // a seek during the call takes precedence (PS-09)
		return ch, false
	}
	if d.Attempt < limit {
		if d.deadLetterID == noDeadLetter {
			ch.progress.Attempts = d.Attempt
		} else {
			ch.progress.Retries = d.Attempt
		}
		return ch, false
	}
	c.advance(&ch, d)
	ch.add = []DeadLetter{{
		ID:       c.lastID + 1,
		Offset:   d.Offset,
		Payload:  d.Payload,
		Attempts: d.Attempt,
		Error:    validText(text),
	}}
	return ch, true
}

// advance completes ch for a message that is done: it removes the dead letter, or moves
// the progress to the next message unless a seek has moved it (PS-09).
func (c *cursor) advance(ch *change, d *Delivery) {
	switch {
	case d.deadLetterID != noDeadLetter:
		ch.drop = []int64{d.deadLetterID}
		ch.progress.Retries = 0
	case d.seeks == c.seeks:
		ch.progress.Next = d.Offset + 1
		ch.progress.Attempts = 0
	}
}

func (c *cursor) apply(ch change) {
	c.topic.setProgress(c, ch.progress)
	switch {
	case len(ch.drop) == 0:
	case len(ch.drop) == len(c.deadLetters):
		c.deadLetters = nil
	case ch.drop[0] == c.deadLetters[0].ID:
		c.deadLetters[0] = DeadLetter{} // releases the payload
		c.deadLetters = c.deadLetters[1:]
	default:
		c.deadLetters = slices.Clone(c.deadLetters[:len(c.deadLetters)-len(ch.drop)])
	}
	for _, l := range ch.add {
		c.deadLetters = append(c.deadLetters, l)
		c.lastID = l.ID
	}
}

// notRedelivering returns the dead letters that are not being redelivered, oldest first. The result shares the memory
// of c.deadLetters.
func (c *cursor) notRedelivering() []DeadLetter {
	first := sort.Search(len(c.deadLetters), func(i int) bool { return c.deadLetters[i].ID > c.progress.Again })
	return c.deadLetters[first:]
}

// changeToSkip returns the change that skips removed messages (PS-13).
func (c *cursor) changeToSkip(earliest int64) change {
	ch := c.changeToMove(earliest)
	ch.progress.Lost += earliest - c.progress.Next
	return ch
}

// changeToMove returns the change that makes the cursor continue at the offset.
func (c *cursor) changeToMove(offset int64) change {
	ch := change{progress: c.progress}
	ch.progress.Next = offset
	ch.progress.Attempts = 0
	return ch
}

// rotate gives the turn to the next member after a call. If the member that had
// the call has left, remove has already done so (PS-14).
func (c *cursor) rotate(had *Subscription) {
	if c.turn != had {
		return
	}
	next := had.inCursor.Next()
	if next == nil {
		next = c.members.Front()
	}
	c.turn = next.Value.(*Subscription)
}

func (c *cursor) hasMembers() bool { return c.turn != nil }

// firstMember returns the member that has subscribed first. The caller has checked hasMembers.
func (c *cursor) firstMember() *Subscription { return c.members.Front().Value.(*Subscription) }

func (c *cursor) add(s *Subscription) {
	s.inCursor = c.members.PushBack(s)
	if c.turn == nil {
		c.turn = s
	}
}

func (c *cursor) remove(s *Subscription) {
	c.rotate(s)
	c.members.Remove(s.inCursor)
	s.inCursor = nil
	if c.members.Len() == 0 {
		c.turn = nil
	}
}

// MaxErrorText is the maximum length of the error text of a dead letter, in
// bytes.
const MaxErrorText = 1024

// validText returns the text as valid UTF-8 of at most MaxErrorText bytes.
func validText(text string) string {
	text = strings.ToValidUTF8(text, "\uFFFD")
	if len(text) <= MaxErrorText {
		return text
	}
	return strings.ToValidUTF8(text[:MaxErrorText], "") // removes an incomplete character at the end
}
