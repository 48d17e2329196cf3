package model

import "slices"

// contentAt returns the published record at the position, if the topic or a group still has it (EX-64).
func (t *EventTopic) contentAt(at EventPosition) (EventRecord, bool) {
	if at.Offset < 0 {
		return EventRecord{}, false
	}
	copies := t.Partitions[at.Partition].Log()
	for _, group := range t.Groups {
		for _, entry := range group.window(at.Partition) {
			copies = append(copies, entry.EventRecord)
		}
		for _, letter := range slices.Concat(group.Again, group.DeadLetters) {
			if letter.Partition == at.Partition {
				copies = append(copies, letter.EventRecord)
			}
		}
	}
	i := slices.IndexFunc(copies, func(r EventRecord) bool { return r.Offset == at.Offset })
	if i < 0 {
		return EventRecord{}, false
	}
	return copies[i], true
}

// A waiting is a record that a group has not settled.
type waiting struct {
	topic *EventTopic
	group *EventGroup
	at    EventPosition
	key   string
	due   int64 // 0 unless it is delayed
}

// head returns the record that the group settles next, of the same key or partition.
func (w waiting) head() (EventEntry, bool) {
	if w.at.Offset == Delayed {
		return EventEntry{}, false
	}
	entries := slices.Clone(w.group.begun(w.topic, w.at.Partition))
	preferred := []func(EventEntry) bool{EventEntry.InFlight}
	switch {
	case !w.group.ByKey():
	case w.key != "":
		entries = slices.DeleteFunc(entries, func(e EventEntry) bool { return e.Key != w.key })
	default:
		entries = slices.DeleteFunc(entries, func(e EventEntry) bool { return e.Offset != w.at.Offset })
		isFailedLetter := func(e EventEntry) bool { return e.hasFailed() && e.Again }
		isRunningLetter := func(e EventEntry) bool { return e.InFlight() && e.Again }
		preferred = []func(EventEntry) bool{
			isRunningLetter, EventEntry.InFlight, isFailedLetter, EventEntry.hasFailed, EventEntry.isLetter,
		}
	}
	for _, is := range preferred {
		if i := slices.IndexFunc(entries, is); i >= 0 {
			return entries[i], true
		}
	}
	if len(entries) == 0 {
		return EventEntry{}, false
	}
	return entries[0], true
}

// explain returns the fields waits_for and head (EX-64). The model has no damage and no crashes.
func (e *Event) explain(w waiting, state string) (cause string, headValue any) {
	head, hasHead := w.head()
	if head.InFlight() {
		head.BackoffEnd = 0
	}
	if hasHead {
		headValue = map[string]any{
			"offset": head.Offset, "id": head.ID, "attempt": head.Attempts + 1, "reason": head.Reason,
			"member": head.Holder, "since": head.Since, "rests_until": head.BackoffEnd,
		}
	}
	p := w.at.Partition
	switch {
	case state == "running":
		cause = "handler"
	case w.due > Now:
		cause = "delay"
	case w.group.Paused:
		cause = "pause"
	case len(w.group.Members) == 0:
		cause = "worker"
	case hasHead && head.Offset != w.at.Offset:
		cause = w.group.Order()
	case head.BackoffEnd > Now:
		cause = "backoff"
	case w.due != 0 && e.occupied(w.topic, p) >= e.Capacity:
		cause = "room"
	case !hasHead && e.hasFullWindow(w.topic.Partitions[p], w.group, p):
		cause = "window"
	default:
		cause = "turn"
	}
	return cause, headValue
}
