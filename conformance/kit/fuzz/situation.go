package fuzz

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// Subjects of situations, and the situations.
const (
	handOver                      = "(hand-over)"
	begun, ofLetter               = "begun", "of a dead letter"
	movedOn, movedBack            = "moved on", "moved back"
	holderLeft, toPlain, sought   = "holder left", "to a member without rules", "sought"
	tooEarly, atDeadline, overdue = "1 ms too early", "at the deadline", "after it"

	backoff               = "(back-off)"
	atMaxBackoff, jitters = "at max_backoff", "with jitter"

	reasons                    = "(reason)"
	shown, cutOff, invalidUTF8 = "returned", "cut", "not UTF-8"

	maxBytes                   = "(max_bytes)"
	refused, refusedForLetters = "record refused", "beside dead letters"

	windows                                            = "(window)"
	heldBack, letterHeldBack, atCapacity, afterBackoff = "held back", "dead letter held back", "at capacity", "taken after a rest"

	delays                 = "(delay)"
	published, withoutRoom = "published", "due without room"

	pauses                    = "(pause)"
	recordWaits, delayedWaits = "record waits", "delayed record waits"
)

// situations lists what happens in the model of a system, and no kind of result shows.
var situations = map[string][]row{"event": {
	{handOver, []string{begun, ofLetter, settled, movedOn, movedBack, holderLeft, toPlain, sought, tooEarly, atDeadline, overdue}},
	{backoff, []string{atMaxBackoff, jitters}},
	{reasons, []string{shown, cutOff, invalidUTF8}},
	{maxBytes, []string{refused, refusedForLetters}},
	{windows, []string{heldBack, letterHeldBack, atCapacity, afterBackoff, holderLeft, sought}},
	{delays, []string{published, withoutRoom}},
	{pauses, []string{recordWaits, settled, delayedWaits}},
	idSituations,
	historySituations,
}}

// watch returns a function that counts the situations of a call, after it has succeeded.
func (r *Reached) watch(m model.System, call corpus.Call) func() {
	e, _ := m.(*model.Event)
	if r == nil || e == nil {
		return func() {}
	}
	c := change{Call: call, rules: e.Rules}
	c.count = func(subject, situation string, happened bool) {
		if happened {
			r.times[pair{"event", subject, situation}]++
		}
	}
	if call.Op == "publish" && e.IsFull() {
		return func() {
			c.count(maxBytes, refused, true)
			c.count(maxBytes, refusedForLetters, anyGroup(e, hasLetters))
		}
	}
	if groupOf(e, call) == nil {
		reached := idSituationsOf(e, call)
		return func() {
			for situation, happened := range reached {
				c.count(withID, situation, happened)
			}
		}
	}
	before := e.Copy().(*model.Event)
	c.before = groupOf(before, call)
	return func() {
		if c.after = groupOf(e, call); c.after == nil {
			return
		}
		for p := range c.after.Cursors {
			c.countHandOver(c.before.Cursors[p], c.after.Cursors[p])
			c.countBackoff(c.before.Cursors[p], c.after.Cursors[p])
		}
		for p := range c.after.Windows {
			c.countWindow(c.before.Windows[p], c.after.Windows[p], e.Capacity)
		}
		topic := call.Args[0].(string)
		for p, is := range e.Topics[topic].Partitions {
			was := before.Topics[topic].Partitions[p]
			c.count(delays, published, len(is.Delayed) < len(was.Delayed))
			c.count(delays, withoutRoom, is.Overdue && !was.Overdue)
			if c.after.Paused && (c.Op == "poll" || c.Op == "next_at") {
				c.count(pauses, recordWaits, c.after.Cursors[p].Committed < is.Next)
				c.count(pauses, delayedWaits, len(is.Delayed) > 0)
			}
		}
		c.count(pauses, settled, c.after.Paused && c.after.Counters != c.before.Counters)
		c.countReasons()
	}
}

// groupOf returns the group that the call names, or nil.
func groupOf(e *model.Event, call corpus.Call) *model.EventGroup {
	if op, _ := systemNamed("event").Find(call.Op); !op.Takes("group") {
		return nil
	}
	topic, _ := call.Args[0].(string)
	group, _ := call.Args[1].(string)
	if e.Topics[topic] == nil {
		return nil
	}
	return e.Topics[topic].Groups[group]
}

// A change is what one call has done to a group.
type change struct {
	corpus.Call
	rules         model.EventRules
	before, after *model.EventGroup
	count         func(subject, situation string, happened bool)
}

func (c change) countHandOver(was, is model.EventCursor) {
	ended := is.Delivery != was.Delivery
	switch {
	case !isHandedOver(was):
		c.count(handOver, begun, isHandedOver(is))
		c.count(handOver, ofLetter, isHandedOver(is) && is.InFlight == model.LetterInFlight)
	case !c.after.HasRules(was.Previous):
		c.count(handOver, holderLeft, true)
	case is.Owner != was.Owner:
		c.count(handOver, toPlain, ended)
		c.count(handOver, movedOn, isHandedOver(is))
		c.count(handOver, movedBack, is.Owner == was.Previous)
	case c.Op == "seek":
		c.count(handOver, sought, ended)
	case c.Op == "next_at" && c.Args[2] == was.Owner && c.Args[4] != int64(0):
		late := c.Args[5].(int64) - c.rules.Deadline(c.before, was)
		c.count(handOver, tooEarly, late == -1)
		c.count(handOver, atDeadline, late == 0)
		c.count(handOver, overdue, late > 0)
	default:
		c.count(handOver, settled, ended)
	}
}

func (c change) countWindow(was, is model.EventWindow, capacity int64) {
	backsOff := func(entry model.EventEntry) bool { return entry.BackoffEnd > 0 }
	switch c.Op {
	case "next_at":
		heads := is.Heads()
		for i, entry := range is {
			c.count(windows, letterHeldBack, entry.Again && !slices.Contains(heads, i))
		}
		c.count(windows, heldBack, len(heads) < len(is))
		c.count(windows, atCapacity, is.Count(func(entry model.EventEntry) bool { return !entry.Again }) == capacity)
		c.count(windows, afterBackoff, is.Count(backsOff) < was.Count(backsOff))
	case "leave":
		c.count(windows, holderLeft, is.Count(model.EventEntry.InFlight) < was.Count(model.EventEntry.InFlight))
	case "seek":
		c.count(windows, sought, len(is) < len(was))
	}
}

func (c change) countBackoff(was, is model.EventCursor) {
	if c.Op != "next_at" || is.Attempts <= was.Attempts || is.BackoffEnd == 0 {
		return
	}
	fails := slices.ContainsFunc(c.Args[3].([]any), func(s any) bool { return s.([]any)[1] == was.Delivery && s.([]any)[2] == "fail" })
	rules := c.before.MemberRules[was.Holder()]
	c.count(backoff, jitters, fails && rules.Jitter)
	c.count(backoff, atMaxBackoff, fails && is.Attempts > 1 && c.rules.BackoffAfter(rules, is.Attempts) == rules.MaxBackoff)
}

func (c change) countReasons() {
	letters := c.after.DeadLetters
	switch {
	case c.Op == "failures":
		c.count(reasons, shown, slices.ContainsFunc(letters, func(l model.EventLetter) bool { return l.Cause.Reason != "" }))
	case c.Op == "settle_with" && len(letters) > len(c.before.DeadLetters):
		given, isUTF8 := c.Args[4].(string)
		c.count(reasons, cutOff, isUTF8 && given != letters[len(letters)-1].Cause.Reason)
		c.count(reasons, invalidUTF8, !isUTF8)
	}
}
