package engine

import (
	"fmt"
	"slices"
	"time"
)

// A naive engine is the model that the tests compare the real one with. It keeps
// all messages, has no queues, and its time is a number.
type naive struct {
	options Options
	topics  []*naiveTopic
	now     time.Duration
}

type naiveTopic struct {
	name    string
	retain  int
	log     []string // every message ever published
	subs    []*naiveSub
	cursors map[CursorID]*naiveCursor
	reasons map[string]bool
}

type naiveSub struct {
	name   string
	cursor *naiveCursor
	lane   *Worker
}

type naiveCursor struct {
	id         CursorID
	topic      *naiveTopic
	policy     Policy
	holds      bool
	progress   Progress
	dead       []DeadLetter // without their IDs
	again      []*DeadLetter
	members    []*naiveSub
	turn       *naiveSub
	seeks      int
	serving    bool // whether a call or a walk is using it
	backoff    time.Duration
	waitsUntil time.Duration
}

// A naiveCall is a delivery that is not settled.
type naiveCall struct {
	*Delivery
	of         *naiveCursor
	sub        *naiveSub
	deadLetter *DeadLetter // nil if the message comes from the log
	seeks      int
	walk       *naiveWalk
	limit      time.Duration // time of its timeout; 0 for none
	late       bool          // whether it has timed out
	continues  bool
}

type naiveWalk struct {
	*Walk
	topics  []*naiveTopic
	cursors []*naiveCursor
	begun   bool       // whether cursors belong to the first topic
	last    *naiveCall // of the first cursor
	over    bool
}

func (n *naive) find(topic string) *naiveTopic {
	for _, t := range n.topics {
		if t.name == topic {
			return t
		}
	}
	return nil
}

func (t *naiveTopic) earliest() int64 {
	if t.retain == 0 {
		return 0
	}
	return max(0, t.end()-int64(t.retain))
}

// firstNeeded returns the offset of the first message that any cursor can get.
func (t *naiveTopic) firstNeeded() int64 {
	first := t.earliest()
	for _, c := range t.cursors {
		first = min(first, c.firstKept())
	}
	return first
}

// firstKept returns the offset of the first message that the cursor can get.
func (c *naiveCursor) firstKept() int64 {
	if c.holds {
		return min(c.topic.earliest(), c.progress.Next)
	}
	return c.topic.earliest()
}

// setKeeps follows a subscribe. A cursor that begins to hold messages skips those that it has lost, as by a seek.
func (c *naiveCursor) setKeeps(holds bool, calls []*naiveCall) {
	if from := c.progress.Next; holds && from < c.firstKept() {
		c.progress = Progress{Next: c.firstKept(), Lost: c.progress.Lost + c.firstKept() - from}
		c.seeks++
		if slices.ContainsFunc(calls, func(call *naiveCall) bool {
			isSkipped := from <= call.Offset && call.Offset < c.progress.Next
			return call.of == c && !call.late && call.deadLetter == nil && isSkipped
		}) {
			c.progress.Lost-- // a handler has that message
		}
	}
	c.holds = holds
}

func (t *naiveTopic) end() int64 { return int64(len(t.log)) }

func (t *naiveTopic) sub(name string) *naiveSub {
	for _, s := range t.subs {
		if s.name == name {
			return s
		}
	}
	return nil
}

// cursor returns the cursor of a name, even if the subscription has no handler.
func (t *naiveTopic) cursor(name string) *naiveCursor {
	if s := t.sub(name); s != nil {
		return s.cursor
	}
	return t.cursors[CursorID{Name: name}]
}

// invalidArgument returns the argument that the error of a subscribe must name,
// or "".
func (t *naiveTopic) invalidArgument(name string, group *string, policy Policy) string {
	if t.sub(name) != nil || (group != nil && t.cursors[CursorID{Name: name}] != nil) {
		return "name"
	}
	if group != nil {
		if c := t.cursors[CursorID{*group, true}]; c != nil && len(c.members) > 0 && c.policy != policy {
			return "policy"
		}
	}
	return ""
}

func (t *naiveTopic) subscribe(name string, group *string, policy Policy) *naiveSub {
	id := CursorID{Name: name}
	if group != nil {
		id = CursorID{*group, true}
	}
	c := t.cursors[id]
	if c == nil {
		c = &naiveCursor{id: id, topic: t, progress: Progress{Next: t.end()}}
		t.cursors[id] = c
	}
	s := &naiveSub{name: name, cursor: c}
	c.policy = policy
	c.members = append(c.members, s)
	if c.turn == nil {
		c.turn = s
	}
	t.subs = append(t.subs, s)
	delete(t.reasons, name)
	return s
}

func (t *naiveTopic) remove(s *naiveSub) {
	c := s.cursor
	behind := c.memberAfter(s)
	c.members = slices.DeleteFunc(c.members, func(other *naiveSub) bool { return other == s })
	switch {
	case len(c.members) == 0:
		c.turn = nil
	case c.turn == s:
		c.turn = behind
	}
	t.subs = slices.DeleteFunc(t.subs, func(other *naiveSub) bool { return other == s })
}

// memberAfter returns the member that has the turn after this one.
func (c *naiveCursor) memberAfter(s *naiveSub) *naiveSub {
	return c.members[(slices.Index(c.members, s)+1)%len(c.members)]
}

func (t *naiveTopic) forget(c *naiveCursor) {
	delete(t.cursors, c.id)
	for len(c.members) > 0 {
		t.remove(c.members[0])
	}
}

// blocked reports whether a subscription blocks publishers.
func (t *naiveTopic) blocked() bool {
	return t.retain > 0 && t.end()-t.earliest() == int64(t.retain) &&
		slices.ContainsFunc(t.subs, func(s *naiveSub) bool {
			return s.cursor.policy == Block && s.cursor.progress.Next <= t.earliest()
		})
}

func (c *naiveCursor) isBehind() bool {
	return len(c.members) > 0 && len(c.again) == 0 && c.progress.Next < c.firstKept()
}

func (c *naiveCursor) hasMessage() bool {
	return len(c.members) > 0 && (len(c.again) > 0 || c.progress.Next < c.topic.end())
}

// applyPolicy applies the policy after messages were removed.
func (c *naiveCursor) applyPolicy() {
	t := c.topic
	if c.policy == Disconnect {
		for _, s := range c.members {
			t.reasons[s.name] = true
		}
		t.forget(c)
		return
	}
	c.progress = Progress{Next: t.earliest(), Lost: c.progress.Lost + t.earliest() - c.progress.Next}
}

// expected returns the next delivery of the cursor.
func (c *naiveCursor) expected() naiveCall {
	call := naiveCall{of: c, sub: c.turn, seeks: c.seeks}
	d := Delivery{Topic: c.topic.name, Tag: call.sub.name}
	if len(c.again) > 0 {
		call.deadLetter = c.again[0]
		d.Offset = call.deadLetter.Offset
		d.Payload = call.deadLetter.Payload
		d.Attempt = call.deadLetter.Attempts + 1
	} else {
		d.Offset = c.progress.Next
		d.Attempt = c.progress.Attempts + 1
		d.Payload = c.topic.log[d.Offset]
	}
	call.Delivery = &d
	return call
}

// settle applies the outcome. kept is whether the journal has saved it.
func (n *naive) settle(call *naiveCall, outcome Outcome, text string, kept bool) {
	c := call.of
	isMember := slices.Contains(c.members, call.sub)
	if outcome == NotCalled {
		call.continues = !isMember
		return
	}
	if isMember {
		c.turn = c.memberAfter(call.sub)
	}
	switch {
	case !kept:
		call.continues = false
	case outcome != Failed:
		call.continues = true
		call.take()
		if outcome == Confirmed {
			c.backoff = 0
		}
	case call.seeks != c.seeks:
		call.continues = false
	case call.Attempt < n.options.MaxAttempts:
		call.continues = false
		if call.deadLetter != nil {
			call.deadLetter.Attempts = call.Attempt
		} else {
			c.progress.Attempts = call.Attempt
		}
	default:
		call.continues = true
		call.take()
		c.dead = append(c.dead,
			DeadLetter{Offset: call.Offset, Payload: call.Payload, Attempts: call.Attempt, Error: text})
	}
}

func (call *naiveCall) take() {
	c := call.of
	if call.deadLetter != nil {
		c.again = slices.DeleteFunc(c.again, func(l *DeadLetter) bool { return l == call.deadLetter })
	} else if call.seeks == c.seeks {
		c.progress.Next = call.Offset + 1
		c.progress.Attempts = 0
	}
}

// release makes the cursor available again after a call.
func (n *naive) release(call *naiveCall) {
	c := call.of
	if call.walk != nil {
		c.serving = call.continues && !call.walk.over
		return
	}
	c.serving = false
	if !call.continues {
		n.backOff(c)
	}
}

func (n *naive) backOff(c *naiveCursor) {
	c.backoff = min(max(2*c.backoff, 100*time.Millisecond), 10*time.Second)
	c.waitsUntil = n.now + c.backoff
}

// free reports whether a worker may serve the cursor.
func (n *naive) free(c *naiveCursor) bool {
	return c.hasMessage() && !c.serving && c.waitsUntil <= n.now
}

func (t *naiveTopic) activeCursors() []*naiveCursor {
	var cursors []*naiveCursor
	for _, s := range t.subs {
		if !slices.Contains(cursors, s.cursor) {
			cursors = append(cursors, s.cursor)
		}
	}
	return cursors
}

func (w *naiveWalk) nextTopic() {
	w.topics = w.topics[1:]
	w.begun = false
}

// next returns the walk's next call. need is the room that it needs, if there is
// not enough. lost is whether the journal failed to save the effect of the
// policy.
func (w *naiveWalk) next(room int, refused func(*naiveCursor) bool) (call *naiveCall, need int, lost bool) {
	for ; !w.over && len(w.topics) > 0; w.nextTopic() {
		if !w.begun {
			w.cursors = w.topics[0].activeCursors()
			w.begun = true
		}
		for len(w.cursors) > 0 {
			call, need, lost = w.turn(w.cursors[0], room, refused)
			if call != nil || need > 0 {
				return call, need, lost
			}
			w.last = nil
			w.cursors = w.cursors[1:]
			if lost {
				return nil, 0, true
			}
		}
	}
	return nil, 0, false
}

func (w *naiveWalk) turn(c *naiveCursor, room int, refused func(*naiveCursor) bool) (*naiveCall, int, bool) {
	if mine := w.last != nil; mine != c.serving || (mine && !w.last.continues) {
		return nil, 0, false
	}
	was := c.serving
	c.serving = false
	if c.isBehind() {
		if refused(c) {
			return nil, 0, true
		}
		c.applyPolicy()
	}
	if !c.hasMessage() {
		return nil, 0, false
	}
	call := c.expected()
	if need := len(call.Topic) + len(call.Payload); need > room {
		c.serving = was
		return nil, need, false
	}
	c.serving = true
	call.walk = w
	w.last = &call
	return &call, 0, false
}

func (w *naiveWalk) end() {
	if w.last != nil && w.last.continues && !w.over && w.last.settled {
		w.last.of.serving = false
	}
	w.over = true
}

func (c *naiveCursor) String() string { return fmt.Sprintf("%s of %s", c.id.Name, c.topic.name) }
