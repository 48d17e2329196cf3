package model

import (
	"iter"
	"math"
	"slices"
)

// PubSubRules are the decisions of the contract, like [EventRules].
type PubSubRules struct {
	Workers     Range // PS-11, for the pool; 0 is the default
	MaxAttempts Range // PS-07; 0 is no limit
	MaxPayload  Range // option of the constructor; 0 is the default
	Retain      Range // PS-13; 0 keeps all
	Timeout     Range // PS-13, in milliseconds; 0 is the default
	Offset      Range // PS-16, for seek
	MostReasons int   // PS-17, of disconnections in a topic

	Identifier func(name string) bool
	Payload    func(payload string, limit int64) bool
	// MayJoin reports whether a group accepts a member with this policy (PS-14).
	MayJoin func(group *PubSubCursor, policy string) bool
	// FilterInGroup and BlockSynchronous allow invalid combinations (PS-13, PS-14).
	FilterInGroup, BlockSynchronous bool

	// Earliest returns the offset of the first message that is kept for every subscription (PS-13).
	Earliest func(*PubSubTopic) int64
	// Keeps reports whether the topic also keeps the messages from the cursor's position on (PS-13).
	Keeps func(*PubSubTopic, *PubSubCursor) bool
	// Resume prepares a group without members for a new member, whose policy the group has by then (PS-14).
	Resume func(*PubSub, *PubSubTopic, *PubSubCursor)
	// HoldsUp reports whether a publisher must wait (PS-13).
	HoldsUp func(*PubSubTopic) bool
	// Start returns where a new subscription or group begins (PS-02, PS-14).
	Start func(*PubSubTopic) int64
	// Leave removes a member from its cursor (PS-08).
	Leave func(*PubSubCursor, *PubSubSubscription)
	// SeekTo returns the offsets that seek accepts (PS-09).
	SeekTo func(*PubSub, *PubSubTopic, *PubSubCursor) Range
	// Seek moves a cursor (PS-09). Redeliver makes its dead letters available again, and
	// Discard deletes them. Both return their number (PS-17).
	Seek      func(c *PubSubCursor, offset int64)
	Redeliver func(*PubSubCursor) int64
	Discard   func(*PubSubCursor) int64

	// Topics and Cursors return what a drain goes through (PS-05).
	Topics  func(*PubSub) iter.Seq[*PubSubTopic]
	Cursors func(*PubSubTopic) iter.Seq[*PubSubCursor]
	// MayServe reports whether a drain may work on a cursor (PS-10).
	MayServe func(*PubSubCursor) bool
	// Waits reports whether there is a message, and a member to get it.
	Waits func(*PubSubTopic, *PubSubCursor) bool
	// Drop and Disconnect apply the policy after messages were removed before they were
	// read (PS-13).
	Drop       func(c *PubSubCursor, earliest int64)
	Disconnect func(*PubSubTopic, *PubSubCursor)

	// Filter applies a filter (PS-12). Outcome interprets the result of a handler
	// (PS-03).
	Filter  func(f *PubSubFilter, payload string) PubSubOutcome
	Outcome func(ret any) PubSubOutcome
	// Rotate chooses the member that gets the next message (PS-14).
	Rotate func(c *PubSubCursor, had *PubSubSubscription)

	// Take moves past a message (PS-04). After a failure, Overruled reports whether
	// there was a seek during the call (PS-09), and GivesUp whether it was the last
	// attempt (PS-07). Miss counts the attempt, and Park keeps the dead letter.
	Take      func(*PubSubDelivery)
	Overruled func(*PubSubDelivery) bool
	GivesUp   func(d *PubSubDelivery, limit int64) bool
	Miss      func(*PubSubDelivery)
	Park      func(*PubSubDelivery)
	// Counts reports whether the drain counts the message. GoesOn reports whether it
	// continues with the next one (PS-05, PS-06).
	Counts func(*PubSubDelivery, PubSubEnd) bool
	GoesOn func(*PubSubDelivery, PubSubEnd) bool
}

// CorrectPubSubRules returns the rules of the contract.
func CorrectPubSubRules() PubSubRules {
	return PubSubRules{
		Workers:     Range{0, 1024},
		MaxAttempts: Range{0, math.MaxInt32},
		MaxPayload:  Range{0, 1 << 20},
		Retain:      Range{0, math.MaxInt32},
		Timeout:     Range{0, 24 * 60 * 60 * 1000},
		Offset:      Range{0, math.MaxInt64},
		MostReasons: 1000,
		Identifier:  isKafkaName,
		Payload:     IsPayload,
		MayJoin:     hasPolicy,
		Earliest:    earliestKept,
		Keeps:       hasPolicyKeep,
		Resume:      resume,
		HoldsUp:     isHeldUp,
		Start:       (*PubSubTopic).End,
		Leave:       leave,
		SeekTo:      keptAndEnd,
		Seek:        seek,
		Redeliver:   redeliver,
		Discard:     discard,
		Topics:      topicsNow,
		Cursors:     cursorsNow,
		MayServe:    isFree,
		Waits:       waits,
		Drop:        dropLost,
		Disconnect:  disconnect,
		Filter:      filtered,
		Outcome:     onlyTrueConfirms,
		Rotate:      rotate,
		Take:        take,
		Overruled:   soughtMeanwhile,
		GivesUp:     isLastAttempt,
		Miss:        miss,
		Park:        park,
		Counts:      wasConfirmed,
		GoesOn:      isDealtWith,
	}
}

// hasPolicy requires the same policy for all members of a group (PS-14).
func hasPolicy(group *PubSubCursor, policy string) bool { return group.Policy == policy }

// earliestKept returns the offset of the first retained message. Messages keep their offsets
// when earlier ones are removed (PS-13).
func earliestKept(t *PubSubTopic) int64 {
	if t.Retain == 0 {
		return 0
	}
	return max(0, t.End()-t.Retain)
}

func hasPolicyKeep(_ *PubSubTopic, c *PubSubCursor) bool { return c.Policy == Keep }

// resume skips the messages that a group has lost while it had no members, because keep holds only what the topic
// still has. The other policies apply at the next delivery (PS-14).
//
// A call of a member that has left may still run. Its message is not lost, and its result must not move the cursor
// back, so the skip counts as a seek (PS-09).
func resume(p *PubSub, t *PubSubTopic, c *PubSubCursor) {
	earliest := p.Rules.Earliest(t)
	if c.Policy != Keep || c.Next >= earliest {
		return
	}
	if d := c.Running; d != nil && d.Letter == nil && c.Next <= d.Offset && d.Offset < earliest {
		c.Lost--
	}
	p.Rules.Drop(c, earliest)
	c.Seeks++
}

// isHeldUp reports whether the topic is full and a subscription with the policy block
// has not read the earliest message. Groups without members do not count (PS-13,
// PS-14).
func isHeldUp(t *PubSubTopic) bool {
	earliest := earliestKept(t)
	return t.Retain > 0 && t.End()-earliest == t.Retain &&
		slices.ContainsFunc(t.Subscriptions, func(s *PubSubSubscription) bool {
			return s.Cursor.Policy == Block && s.Cursor.Next <= earliest
		})
}

// keptAndEnd allows the offsets that are kept for the cursor, and the next offset (PS-09, PS-13, PS-16).
func keptAndEnd(p *PubSub, t *PubSubTopic, c *PubSubCursor) Range {
	if p.Rules.Keeps(t, c) {
		return Range{min(c.Next, p.Rules.Earliest(t)), t.End()}
	}
	return Range{p.Rules.Earliest(t), t.End()}
}

// topicsNow returns the topics that exist when the drain begins, oldest first (PS-05).
func topicsNow(p *PubSub) iter.Seq[*PubSubTopic] { return slices.Values(slices.Clone(p.Topics)) }

// cursorsNow returns the cursors that exist when the drain gets to the topic, in the
// order of subscription. A group has the place of its first member (PS-05, PS-14).
func cursorsNow(t *PubSubTopic) iter.Seq[*PubSubCursor] {
	var cursors []*PubSubCursor
	for _, s := range t.Subscriptions {
		if !slices.Contains(cursors, s.Cursor) {
			cursors = append(cursors, s.Cursor)
		}
	}
	return slices.Values(cursors)
}

// isFree prevents two calls at the same time (PS-10).
func isFree(c *PubSubCursor) bool { return !c.Busy }

func waits(t *PubSubTopic, c *PubSubCursor) bool {
	return len(c.Members) > 0 && (len(c.Again) > 0 || c.Next < t.End())
}

// leave gives the turn to the next member if the leaving one had it (PS-08, PS-14).
func leave(c *PubSubCursor, s *PubSubSubscription) {
	place := slices.Index(c.Members, s)
	c.Members = without(c.Members, s)
	if c.Turn > place {
		c.Turn--
	}
	if c.Turn >= len(c.Members) {
		c.Turn = 0
	}
}

// rotate gives the turn to the next member. If the member that had it has left meanwhile, the
// function leave has already done so (PS-14).
func rotate(c *PubSubCursor, had *PubSubSubscription) {
	if place := slices.Index(c.Members, had); place >= 0 {
		c.Turn = (place + 1) % len(c.Members)
	}
}

// dropLost moves to the earliest retained message, without attempts (PS-13).
func dropLost(c *PubSubCursor, earliest int64) {
	c.Lost += earliest - c.Next
	c.Next, c.Attempts = earliest, 0
}

// disconnect ends all members and their group, and keeps the reason (PS-13, PS-14).
func disconnect(t *PubSubTopic, c *PubSubCursor) {
	for _, s := range c.Members {
		t.Subscriptions = without(t.Subscriptions, s)
		t.Disconnected = append(t.Disconnected, s.Name)
	}
	for name, group := range t.Groups {
		if group == c {
			delete(t.Groups, name)
		}
	}
	c.Members = nil
}

// onlyTrueConfirms treats every other result as a failure (PS-03).
func onlyTrueConfirms(ret any) PubSubOutcome {
	if ret == true {
		return Confirmed
	}
	return Failed
}

// take removes a dead letter that was delivered again (PS-17). For the log, it moves to
// the next message, unless there was a seek during the call (PS-04, PS-09).
func take(d *PubSubDelivery) {
	switch {
	case d.Letter != nil:
		d.Cursor.Again = without(d.Cursor.Again, d.Letter)
	case !soughtMeanwhile(d):
		d.Cursor.Next, d.Cursor.Attempts = d.Offset+1, 0
	}
}

// soughtMeanwhile reports whether there was a seek during the call (PS-09).
func soughtMeanwhile(d *PubSubDelivery) bool { return d.Seeks != d.Cursor.Seeks }

// isLastAttempt reports whether the failure reaches the limit (PS-07).
func isLastAttempt(d *PubSubDelivery, limit int64) bool { return limit > 0 && d.Attempt >= limit }

// miss counts a failed attempt (PS-07).
func miss(d *PubSubDelivery) {
	if d.Letter != nil {
		d.Letter.Attempts = d.Attempt
		return
	}
	d.Cursor.Attempts = d.Attempt
}

// park adds the newest dead letter (PS-07, PS-17).
func park(d *PubSubDelivery) {
	d.Cursor.Parked = append(d.Cursor.Parked, &PubSubLetter{d.Offset, d.Payload, d.Attempt})
}

// wasConfirmed also counts messages whose handler made a seek or unsubscribed (PS-05,
// PS-08, PS-09).
func wasConfirmed(_ *PubSubDelivery, end PubSubEnd) bool { return end == ByConfirming }

// isDealtWith reports false after a failure, unless the message became a dead letter
// (PS-06, PS-07).
func isDealtWith(_ *PubSubDelivery, end PubSubEnd) bool {
	return end != ByFailing && end != ByFailingAfterSeek
}

// seek clears the failed attempts. A running call will not move the cursor (PS-09).
func seek(c *PubSubCursor, offset int64) {
	c.Next, c.Attempts = offset, 0
	c.Seeks++
}

// redeliver keeps the order of the dead letters, and resets their attempts (PS-17).
func redeliver(c *PubSubCursor) int64 {
	n := len(c.Parked)
	for _, l := range c.Parked {
		l.Attempts = 0
		c.Again = append(c.Again, l)
	}
	c.Parked = nil
	return int64(n)
}

func discard(c *PubSubCursor) int64 {
	n := len(c.Parked)
	c.Parked = nil
	return int64(n)
}
