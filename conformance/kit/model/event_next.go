package model

import (
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// minRefusedBackoff is the least back-off in milliseconds after a reject for which there is no room (EX-07).
const minRefusedBackoff = 1000

// nextAt settles deliveries, and then takes the next records (EX-01).
func (e *Event) nextAt(c eventCall) any {
	settled := e.settleAll(c)
	records, _ := e.take(c)
	return map[string]any{"settled": settled, "records": records}
}

func (e *Event) settleAll(c eventCall) []any {
	topic := e.Topics[c.topic]
	settled := []any{}
	for _, settlement := range c.batch {
		settled = append(settled, e.settle(topic, topic.Groups[c.group], c, settlement))
		e.RemoveAcknowledged(topic)
	}
	return settled
}

// take also reports whether it has stopped because it has held back too much (EX-23).
func (e *Event) take(c eventCall) (records []any, unfinished bool) {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	if group.Paused {
		c.maxRecords = 0 // EX-42
	}
	if c.maxRecords > 0 {
		e.endHandOvers(group, c.member, c.now)
		e.publishDue(topic, c.now)
	}
	var taken []EventLetter
	if group.ByKey() {
		taken, unfinished = e.takeByKey(topic, group, c)
	} else {
		for _, p := range e.Rules.Take(topic, group, c.member, c.maxRecords, c.now) {
			taken = append(taken, e.deliver(topic, group, p, c.now))
			group.First[c.member] = p + 1
		}
	}
	records = []any{}
	for _, letter := range taken {
		records = append(records, letterValue(c.topic, letter))
	}
	return records, unfinished
}

// next does the same as next_at. If it takes nothing, it tries again when that may have
// changed within the timeout (EX-12, EX-20, EX-23, EX-28).
func (e *Event) next(c eventCall) any {
	c.now = Now
	settled := e.settleAll(c)
	for {
		records, unfinished := e.take(c)
		if len(records) == 0 && c.maxRecords > 0 {
			if published := e.publishOverdue(e.Topics[c.topic]); unfinished || (published && c.timeout > 0) {
				continue
			}
			if c.now = e.wakeUpTime(c); c.now <= Now+c.timeout {
				continue
			}
		}
		return map[string]any{"settled": settled, "records": records}
	}
}

// wakeUpTime returns the next time at which a back-off or a hand-over of the group ends, or a record of
// the member's partitions is due.
func (e *Event) wakeUpTime(c eventCall) int64 {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	times := []int64{math.MaxInt64}
	for p, cursor := range group.Cursors {
		times = append(times, cursor.BackoffEnd)
		if cursor.Previous != "" {
			times = append(times, e.Rules.Deadline(group, cursor))
		}
		for _, entry := range group.window(p) {
			times = append(times, entry.BackoffEnd)
		}
		if delayed := topic.Partitions[p].Delayed; len(delayed) > 0 && (group.ByKey() || cursor.Owner == c.member) {
			times = append(times, delayed[0].Due)
		}
	}
	return slices.Min(slices.DeleteFunc(times, func(time int64) bool { return time <= c.now }))
}

// settle returns 1, 0 if the delivery is not in flight (EX-04), -1 if there is no room
// for another dead letter (EX-07), or 2 if the member's rules make a dead letter (EX-19).
func (e *Event) settle(topic *EventTopic, group *EventGroup, c, s eventCall) int64 {
	if group.ByKey() {
		return e.settleByKey(group, c, s)
	}
	cursor := &group.Cursors[s.partition]
	if !e.Rules.MaySettle(*cursor, c.member, s.delivery) {
		return 0
	}
	if s.outcome == "keep" {
		return 1
	}
	again := cursor.InFlight == LetterInFlight
	s, result := e.resolve(group, c, s, group.inFlight(topic, s.partition), again)
	cursor.BackoffEnd = endOfBackoff(c.now, s.backoff)
	switch {
	case again:
		group.settleAgain(s.partition, s.outcome, e.Rules.Reason(c.reason))
		*cursor = clearDelivery(*cursor)
	case s.outcome == "retry":
		*cursor = e.Rules.Retried(*cursor)
		cursor.Reason = e.Rules.Reason(c.reason)
	case s.outcome == "release":
		*cursor = clearDelivery(*cursor)
	default:
		*cursor = e.Rules.Acked(*cursor)
	}
	return result
}

// resolve returns what the settlement of this record does under the member's rules and the limit
// of dead letters, and its result. It counts the outcome, and adds the dead letter of a reject.
func (e *Event) resolve(group *EventGroup, c, s eventCall, record EventLetter, again bool) (eventCall, int64) {
	result := int64(1)
	if rules, has := group.MemberRules[c.member]; has && (s.outcome == "fail" || s.outcome == "retry") {
		s, result = e.afterFailure(rules, s, record.Attempt)
	}
	if s.outcome == "reject" && !again && !e.Rules.HasRoom(e, group, s.partition) {
		s.outcome, s.backoff, result = "retry", max(s.backoff, minRefusedBackoff), -1
	}
	group.Counters.count(s.outcome, e.Rules.Reason(c.reason), c.now)
	switch s.outcome {
	case "ack":
		group.markHandled(record)
	case "reject":
		record.Cause = EventCause{e.Rules.Reason(c.reason), c.member, c.now}
		e.Topics[c.topic].addLetter(group, record)
	}
	return s, result
}

// endOfBackoff returns 0 for a back-off of 0, which is none even if a later call has an earlier time (EX-06).
func endOfBackoff(now, backoff int64) int64 {
	if backoff == 0 {
		return 0
	}
	return now + backoff
}

// settleAgain settles a dead letter that was offered again. It moves no committed offset
// (EX-08).
func (g *EventGroup) settleAgain(partition int, outcome, reason string) {
	i := g.firstAgain(partition)
	switch outcome {
	case "ack", "reject":
		g.Again = slices.Delete(g.Again, i, i+1)
	case "retry":
		g.Again[i].Attempt++
		g.Again[i].Cause.Reason = reason
	}
}

// deliver puts the next record of the partition in flight, or a dead letter that is offered
// again, and returns it.
func (e *Event) deliver(topic *EventTopic, g *EventGroup, p int, now int64) EventLetter {
	e.Deliveries++
	cursor := &g.Cursors[p]
	cursor.InFlight, cursor.Delivery, cursor.Since = cursor.Committed, e.Deliveries, now
	if g.firstAgain(p) >= 0 {
		cursor.InFlight = LetterInFlight
	}
	return g.inFlight(topic, p)
}

// inFlight returns what next_at has delivered from the partition.
func (g *EventGroup) inFlight(topic *EventTopic, p int) EventLetter {
	cursor := g.Cursors[p]
	if cursor.InFlight == LetterInFlight {
		letter := g.Again[g.firstAgain(p)]
		letter.Delivery = cursor.Delivery
		return letter
	}
	record, _ := topic.Partitions[p].At(cursor.InFlight)
	return EventLetter{Partition: p, EventRecord: record, Attempt: cursor.Attempts + 1, Delivery: cursor.Delivery}
}

// firstAgain returns the index of the partition's first dead letter that is offered again,
// or -1.
func (g *EventGroup) firstAgain(p int) int {
	return slices.IndexFunc(g.Again, func(l EventLetter) bool { return l.Partition == p })
}

// checkIdle returns an error if the group has not settled every record (EX-13).
func (e *Event) checkIdle(c eventCall) error {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	for p, cursor := range group.Cursors {
		log := topic.Partitions[p]
		if cursor.Committed < log.Next || group.firstAgain(p) >= 0 || len(group.window(p)) > 0 || len(log.Delayed) > 0 {
			return &TimedOut{"the group has not settled every record"}
		}
	}
	return nil
}

// deadLetters returns an empty list if the group does not exist (EX-07).
func (e *Event) deadLetters(c eventCall) any {
	letters := []any{}
	if group := e.Topics[c.topic].Groups[c.group]; group != nil {
		for _, letter := range group.DeadLetters {
			letters = append(letters, letterValue(c.topic, letter))
		}
	}
	return letters
}

// redeliver offers dead letters again, and counts their attempts from 1 (EX-08). They keep their ids (EX-36).
func (e *Event) redeliver(c eventCall) any {
	letters := e.takeOff(c)
	for _, letter := range letters {
		letter.Attempt, letter.Cause, letter.Forgotten, letter.Outdated = 1, EventCause{}, false, false
		group := e.Topics[c.topic].Groups[c.group]
		group.Again = append(group.Again, letter)
	}
	return int64(len(letters))
}

func (e *Event) discard(c eventCall) any {
	letters := e.takeOff(c)
	for _, letter := range letters {
		e.Topics[c.topic].Groups[c.group].markDropped(letter.Partition, letter.EventRecord)
	}
	return int64(len(letters))
}

// takeOff removes dead letters from the list and returns them, those of each step in the order of the list (EX-08).
func (e *Event) takeOff(c eventCall) (letters []EventLetter) {
	group := e.Topics[c.topic].Groups[c.group]
	if group == nil {
		return nil
	}
	for step := range slices.Chunk(c.deliveries, 1<<16) {
		group.DeadLetters = slices.DeleteFunc(group.DeadLetters, func(l EventLetter) bool {
			named := slices.Contains(step, l.Delivery)
			if named {
				letters = append(letters, l)
			}
			return named
		})
	}
	return letters
}

func countLetters(letters []EventLetter, partition int) (n int64) {
	for _, letter := range letters {
		if letter.Partition == partition {
			n++
		}
	}
	return n
}

// letterValue returns a consumer record as a value of package wire.
func letterValue(topic string, l EventLetter) map[string]any {
	value := recordValue(topic, l.Partition, l.EventRecord)
	value["attempt"], value["delivery"] = l.Attempt, l.Delivery
	if l.Attributes != "" {
		value["attributes"], _ = wire.Decode([]byte(l.Attributes))
	}
	return value
}
