package model

import (
	"cmp"
	"slices"
)

// Delayed is the offset that send returns for a delayed record (EX-27).
const Delayed int64 = -2

// An EventDelayed is a record that waits outside the log. It has no offset yet.
type EventDelayed struct {
	EventRecord
	Sequence int64 // EX-41
}

// validateDue returns when the record of a send is due, or 0 if it is not delayed (EX-27).
func (e *Event) validateDue(options map[string]any) (int64, error) {
	delay, err := integer("delay", cmp.Or[any](options["delay"], int64(0)), e.Rules.Delay)
	if err != nil {
		return 0, err
	}
	notBefore, err := integer("not_before", cmp.Or[any](options["not_before"], int64(0)), e.Rules.Now)
	switch {
	case err != nil || delay == 0:
		return notBefore, err
	case notBefore != 0:
		return 0, &InvalidArgument{"delay", "is given together with not_before"}
	}
	return Now + delay, nil
}

// hasRoomForDelayed reports whether a partition takes a delayed record (EX-27).
func (e *Event) hasRoomForDelayed(topic *EventTopic, partition int) bool {
	return int64(len(topic.Partitions[partition].Delayed)) < e.Capacity && !e.IsFull()
}

// delay adds a delayed record. The sequence begins again if it is the only one (EX-41).
func (t *EventTopic) delay(partition int, record EventRecord) {
	if !slices.ContainsFunc(t.Partitions, func(p *EventPartition) bool { return len(p.Delayed) > 0 }) {
		t.Sequence, t.HasQueued = 0, false
	}
	if t.HasQueued {
		record.Due = max(record.Due, Now)
	}
	t.enqueue(t.Partitions[partition], record)
}

// enqueue gives the record the next sequence. It keeps the records sorted by the time at which they are due, and then
// by their sequence (EX-28).
func (t *EventTopic) enqueue(p *EventPartition, record EventRecord) {
	t.Sequence++
	p.Delayed = append(p.Delayed, EventDelayed{record, t.Sequence})
	slices.SortStableFunc(p.Delayed, func(a, b EventDelayed) int { return cmp.Compare(a.Due, b.Due) })
}

// A placedDelayed is a delayed record with its partition.
type placedDelayed struct {
	EventDelayed
	partition int
}

func byDue(a, b placedDelayed) int {
	return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Sequence, b.Sequence))
}

// allDelayed returns the delayed records of all partitions, in the order of EX-41.
func (t *EventTopic) allDelayed() (records []placedDelayed) {
	for p, partition := range t.Partitions {
		for _, record := range partition.Delayed {
			records = append(records, placedDelayed{record, p})
		}
	}
	slices.SortFunc(records, byDue)
	return records
}

// endDelay reports whether it has made the record with the id due (EX-53).
func (e *Event) endDelay(c eventCall) any {
	return e.Topics[c.topic].makeDue(func(r placedDelayed) bool { return r.ID == c.id }) > 0
}

func (e *Event) endDelays(c eventCall) any {
	return e.Topics[c.topic].makeDue(func(placedDelayed) bool { return true })
}

// makeDue makes the chosen records due at the current time, unless they are due already. It returns their number.
func (t *EventTopic) makeDue(isChosen func(placedDelayed) bool) (n int64) {
	for _, r := range t.allDelayed() {
		if r.Due > Now && isChosen(r) {
			p := t.Partitions[r.partition]
			p.Delayed = slices.DeleteFunc(p.Delayed, func(d EventDelayed) bool { return d.Sequence == r.Sequence })
			r.Due = Now
			t.enqueue(p, r.EventRecord)
			n++
		}
	}
	return n
}

func (p *EventPartition) hasDue(now int64) bool { return len(p.Delayed) > 0 && p.Delayed[0].Due <= now }

// catchUp publishes due records before a send, and leaves room for this number of records (EX-28).
func (e *Event) catchUp(topic *EventTopic, p int, records int64) {
	var published work
	partition := topic.Partitions[p]
	for partition.hasDue(Now) && !published.isEnough() && e.occupied(topic, p)+records < e.Capacity {
		published.add(partition.Delayed[0].EventRecord)
		e.publishDelayed(topic, p)
	}
}

// publishDue publishes the records that are due, as far as one call does (EX-28).
func (e *Event) publishDue(topic *EventTopic, now int64) {
	for p, partition := range topic.Partitions {
		var published work
		for partition.hasDue(now) && !published.isEnough() {
			if atCapacity(e, topic, p) {
				partition.Overdue = true
				break
			}
			published.add(partition.Delayed[0].EventRecord)
			e.publishDelayed(topic, p)
		}
	}
}

// publishOverdue follows each call. It publishes the first delayed record of the partitions in which
// a due record has found no room, if they have room now (EX-28).
func (e *Event) publishOverdue(topic *EventTopic) (published bool) {
	for p, partition := range topic.Partitions {
		if partition.Overdue && !atCapacity(e, topic, p) {
			e.publishDelayed(topic, p)
			published = true
		}
	}
	return published
}

func (e *Event) publishDelayed(t *EventTopic, partition int) {
	p := t.Partitions[partition]
	p.Arrivals = append(p.Arrivals, EventArrival{p.Next, p.Delayed[0].Due})
	e.append(t, partition, p.Delayed[0].EventRecord)
	p.Delayed, p.Overdue = p.Delayed[1:], false
}
