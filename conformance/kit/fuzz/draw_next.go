package fuzz

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// settlements returns settlements of what the member has in flight or waits for, and sometimes late ones.
func (d drawer) settlements(e *model.Event, p place) []any {
	list := []any{}
	topic := e.Topics[p.topic]
	if topic == nil || topic.Groups[p.group] == nil {
		return list
	}
	outcomes := []string{"ack", "retry", "reject", "release", "keep"}
	if d.oneIn(2) {
		outcomes = []string{"reject"} // until there is no room for another dead letter
	}
	if d.oneIn(4) && hasPublishedIDs(topic) {
		outcomes = []string{"ack"} // so that find gets to see handled records
	}
	if (topic.Groups[p.group].HasRules(p.member) && d.oneIn(2)) || d.oneIn(40) {
		outcomes = []string{"fail", "fail", "retry"}
	}
	settle := func(partition int, delivery int64) {
		outcome, backoff := pick(d, outcomes...), pick[int64](d, 0, 0, 0, 1, 999, 86_400_000)
		if !e.Rules.HasRoom(e, topic.Groups[p.group], partition) && d.oneIn(2) {
			outcome = "reject"
		}
		if isRetried(topic.Groups[p.group], partition) && d.oneIn(2) {
			outcome = "fail"
		}
		if outcome == "keep" || outcome == "fail" {
			backoff = 0
		}
		list = append(list, []any{int64(partition), delivery, outcome, backoff})
	}
	for i, cursor := range topic.Groups[p.group].Cursors {
		if cursor.Delivery > 0 && (cursor.Owner == p.member || cursor.Previous == p.member) && !d.oneIn(4) {
			settle(i, cursor.Delivery)
		}
		if e.Deliveries > 0 && d.oneIn(10) {
			settle(i, 1+d.Int64N(e.Deliveries))
		}
	}
	for i, window := range topic.Groups[p.group].Windows {
		for _, entry := range window {
			settlesOwn := entry.Holder == p.member && d.oneIn(2)
			if settlesOwn || (entry.InFlight() && d.oneIn(10)) {
				settle(i, entry.Delivery)
			}
		}
	}
	d.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// isRetried reports whether a record has failed, and its owner has rules that double its back-off.
func isRetried(g *model.EventGroup, partition int) bool {
	cursor := g.Cursors[partition]
	return cursor.Attempts > 0 && g.MemberRules[cursor.Owner].Backoff > 0
}

func hasRetries(g *model.EventGroup) bool {
	for p := range g.Cursors {
		if isRetried(g, p) {
			return true
		}
	}
	return false
}

// memberRules returns rules under which a few failures reach the last attempt or the longest back-off.
func (d drawer) memberRules() map[string]any {
	backoff := pick[int64](d, 0, 1, 100, 4000, 10_001, 86_400_000)
	rules := map[string]any{
		"max_attempts": pick[int64](d, 0, 0, 1, 1, 2, 3, math.MaxInt32),
		"backoff":      backoff,
		"max_backoff":  min(pick(d, 0, backoff, backoff+1, 3*backoff, 86_400_000), 86_400_000),
		"jitter":       d.oneIn(2),
		"hand_over":    pick[int64](d, 0, 1, 2, 1000, 86_400_000),
	}
	for range d.IntN(3) {
		delete(rules, pick(d, surface.MemberRules.Fields...).Name)
	}
	return rules
}

// now returns a time after all back-offs of the group, or sometimes an earlier one. During a hand-over,
// it is often beside the deadline, and sometimes also without one, when the deadline must have no effect.
// It is also often beside the time at which a record is due, or its back-off in a window ends.
func (d drawer) now(e *model.Event, p place) int64 {
	now := d.Int64N(3)
	if topic := e.Topics[p.topic]; topic != nil && topic.Groups[p.group] != nil {
		if times := timesOf(topic, topic.Groups[p.group]); len(times) > 0 && d.oneIn(2) {
			return pick(d, slices.Max(times), pick(d, times...), pick(d, times...)-1)
		}
		for _, cursor := range topic.Groups[p.group].Cursors {
			aimsAtHandOver := isHandedOver(cursor) && !d.oneIn(3)
			allowsHandOver := isNumbered(cursor) && topic.Groups[p.group].HasRules(cursor.Owner)
			if aimsAtHandOver || (allowsHandOver && d.oneIn(4)) {
				cursor.Previous = cursor.Holder()
				return e.Rules.Deadline(topic.Groups[p.group], cursor) + pick[int64](d, -1, -1, 0, 0, 1)
			}
			now = max(now, cursor.BackoffEnd, cursor.Since)
			if d.oneIn(8) || (cursor.BackoffEnd > 0 && d.oneIn(4)) {
				return max(0, cursor.BackoffEnd-1)
			}
		}
	}
	return now
}

// deliveries returns the numbers of some dead letters, and sometimes another number.
func (d drawer) deliveries(e *model.Event, p place) []any {
	list := []any{}
	if topic := e.Topics[p.topic]; topic != nil && topic.Groups[p.group] != nil {
		for _, letter := range topic.Groups[p.group].DeadLetters {
			if d.oneIn(2) {
				list = append(list, letter.Delivery)
			}
		}
	}
	if d.oneIn(4) {
		list = append(list, 1+d.Int64N(9))
	}
	d.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// settlement returns one of the settlements, or a late one.
func (d drawer) settlement(e *model.Event, p place) any {
	return append(d.settlements(e, p), []any{int64(p.partition), 1 + d.Int64N(9), "reject", int64(0)})[0]
}

// reason returns a text that is often cut in or beside a character, or is not UTF-8.
func (d drawer) reason() any {
	reason := pick(d, "", "no credit", " a\n", "a\x00b", "é", "€", "\ufffd", "\U00010000", "\xff\xfe", "a\xe2\x82", "\xed\xa0\x80")
	if d.oneIn(3) {
		reason = strings.Repeat("x", 508+d.IntN(5)) + reason + pick(d, "", "y")
	}
	if !utf8.ValidString(reason) {
		return wire.Bytes(reason)
	}
	return reason
}
