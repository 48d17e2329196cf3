package model

import (
	"cmp"
	"slices"
)

// pageBytes is the size with which a list of pending, peek, failures_after or delayed ends.
const pageBytes = 4 << 20

// page returns the values of the first elements: at most limit, and none after pageBytes are reached.
func page[T interface{ size() int64 }](elements []T, limit int64, value func(T) map[string]any) []any {
	values := []any{}
	var bytes int64
	for _, element := range elements {
		if int64(len(values)) == limit || bytes >= pageBytes {
			break
		}
		values, bytes = append(values, value(element)), bytes+element.size()
	}
	return values
}

// peek returns the history and the retained records, or those that the group has not settled (EX-31).
func (e *Event) peek(c eventCall) any {
	topic := e.Topics[c.topic]
	var records []EventRecord
	if c.group == "" {
		records = topic.Partitions[c.partition].Log()
	} else if group := topic.Groups[c.group]; group != nil {
		records = group.unsettled(topic, c.partition)
	}
	records = slices.DeleteFunc(records, func(r EventRecord) bool { return r.Offset < c.offset })
	return page(records, c.maxRecords, func(r EventRecord) map[string]any {
		return letterValue(c.topic, EventLetter{Partition: c.partition, EventRecord: r})
	})
}

// unsettled returns the records of the window and those after it, by offset, without dead letters.
func (g *EventGroup) unsettled(topic *EventTopic, p int) (records []EventRecord) {
	for _, entry := range g.window(p) {
		if !entry.Again {
			records = append(records, entry.EventRecord)
		}
	}
	for _, record := range topic.Partitions[p].Log() {
		if record.Offset >= g.Cursors[p].Committed {
			records = append(records, record)
		}
	}
	return records
}

// failuresAfter returns a page of the dead letters, in the order of their delivery numbers (EX-32).
func (e *Event) failuresAfter(c eventCall) any {
	var letters []EventLetter
	if group := e.Topics[c.topic].Groups[c.group]; group != nil {
		letters = slices.DeleteFunc(slices.Clone(group.DeadLetters), func(l EventLetter) bool { return l.Delivery <= c.after })
	}
	slices.SortFunc(letters, func(a, b EventLetter) int { return cmp.Compare(a.Delivery, b.Delivery) })
	return page(letters, c.maxRecords, func(l EventLetter) map[string]any { return failureValue(c.topic, l) })
}

// delayed returns a page of the delayed records of all partitions (EX-41).
func (e *Event) delayed(c eventCall) any {
	after := placedDelayed{EventDelayed: EventDelayed{EventRecord{Due: c.afterDue}, c.after}}
	isBefore := func(r placedDelayed) bool { return byDue(r, after) <= 0 }
	records := slices.DeleteFunc(e.Topics[c.topic].allDelayed(), isBefore)
	return page(records, c.maxRecords, func(r placedDelayed) map[string]any {
		r.Offset = Delayed
		record := letterValue(c.topic, EventLetter{Partition: r.partition, EventRecord: r.EventRecord})
		return map[string]any{"record": record, "due": timeValue(r.Due), "sequence": r.Sequence}
	})
}

// An EventPending is a record that is not settled. In a group ordered by partition, it has the back-off of its
// partition.
type EventPending struct {
	EventEntry
	Partition int
}

// Pending returns the records that are in flight or have a failed attempt, in the order of the ties of EX-30.
func (g *EventGroup) Pending(topic *EventTopic) (records []EventPending) {
	for p := range g.Cursors {
		for _, entry := range g.begun(topic, p) {
			if entry.InFlight() || entry.hasFailed() {
				records = append(records, EventPending{entry, p})
			}
		}
	}
	slices.SortStableFunc(records, byTies)
	return records
}

// pending returns the records that have been in flight longest, and then those that have failed most often (EX-30).
func (e *Event) pending(c eventCall) any {
	topic := e.Topics[c.topic]
	var records []EventPending
	if group := topic.Groups[c.group]; group != nil {
		records = group.Pending(topic)
	}
	first, others := choosePending(records, c.maxRecords, EventEntry.InFlight, func(r EventPending) int64 {
		if !r.hasSince() {
			return -1
		}
		return r.Since
	})
	mostFailed := func(r EventPending) int64 { return -r.Attempts }
	second, _ := choosePending(others, c.maxRecords, EventEntry.hasFailed, mostFailed)
	return page(slices.Concat(first, second), 2*c.maxRecords, func(r EventPending) map[string]any {
		if r.InFlight() {
			r.BackoffEnd = 0
		}
		return map[string]any{
			"record": letterValue(c.topic, r.letter(r.Partition)), "member": r.Holder, "since": r.Since,
			"rests_until": r.BackoffEnd, "reason": r.Reason,
		}
	})
}

// hasSince is false for a delivery of poll, and true for one that next_at has begun at the time 0.
func (e EventEntry) hasSince() bool { return e.Delivery > 0 }

// byTies orders records by their position, and a dead letter before its record (EX-30).
func byTies(a, b EventPending) int {
	lettersFirst := map[bool]int{true: 0, false: 1}
	return cmp.Or(a.Partition-b.Partition, cmp.Compare(a.Offset, b.Offset), lettersFirst[a.Again]-lettersFirst[b.Again])
}

// choosePending chooses up to limit of the records for which is returns true, the lowest rank first.
func choosePending(
	records []EventPending, limit int64, is func(EventEntry) bool, rank func(EventPending) int64,
) (chosen, others []EventPending) {
	for _, r := range slices.SortedStableFunc(slices.Values(records), func(a, b EventPending) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), byTies(a, b))
	}) {
		if is(r.EventEntry) && int64(len(chosen)) < limit {
			chosen = append(chosen, r)
		} else {
			others = append(others, r)
		}
	}
	return chosen, others
}

// begun returns the records of a partition that can be in flight or have a failed attempt. In a group ordered by
// partition, these are the first dead letter that is offered again and the record at the committed offset.
func (g *EventGroup) begun(topic *EventTopic, p int) (entries []EventEntry) {
	if g.ByKey() {
		return g.Windows[p]
	}
	cursor := g.Cursors[p]
	add := func(entry EventEntry, inFlight int64) {
		entry.BackoffEnd = cursor.BackoffEnd
		if cursor.InFlight == inFlight {
			entry.Holder, entry.Delivery, entry.Since = cursor.Holder(), cursor.Delivery, cursor.Since
		}
		entries = append(entries, entry)
	}
	if i := g.firstAgain(p); i >= 0 {
		l := g.Again[i]
		entry := EventEntry{EventRecord: l.EventRecord, Again: true, Attempts: l.Attempt - 1, Reason: l.Cause.Reason}
		add(entry, LetterInFlight)
	}
	if record, found := topic.Partitions[p].At(cursor.Committed); found {
		add(EventEntry{EventRecord: record, Attempts: cursor.Attempts, Reason: cursor.Reason}, record.Offset)
	}
	return entries
}
