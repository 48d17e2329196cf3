package model

import "slices"

// End is the start that stands for the next record in every partition (EX-47).
const End int64 = 253_402_300_800_000

// IsFuture reports whether the start is a time more than a second after the current time (EX-47).
func IsFuture(start int64) bool { return Now+1000 < start && start < End }

func validateStart(value any) (int64, error) {
	start, err := integer("start", value, Range{0, End})
	if err == nil && IsFuture(start) {
		err = &InvalidArgument{"start", "is in the future"}
	}
	return start, err
}

// createGroupAt leaves a group that exists where it is (EX-47).
func (e *Event) createGroupAt(c eventCall) any {
	created := e.addGroup(c, func(log *EventPartition) int64 { return e.Rules.StartOffset(log, c.start) })
	if created {
		e.RemoveAcknowledged(e.Topics[c.topic])
	}
	return created
}

// seekTo moves the group in all partitions at one instant, and returns its lag (EX-47).
func (e *Event) seekTo(c eventCall) any {
	topic := e.Topics[c.topic]
	group := topic.Groups[c.group]
	var lag int64
	for p, log := range topic.Partitions {
		if e.stays(topic, group, p, c.start) {
			group.Windows[p].restart()
		} else {
			e.move(topic, group, p, e.Rules.StartOffset(log, c.start))
		}
		lag += group.describe(topic, p)["lag"].(int64)
	}
	e.RemoveAcknowledged(topic)
	return lag
}

// validateSeekTo refuses a start that would lose a window-only record that it asks for, or skip such records by
// accident (EX-47).
func (e *Event) validateSeekTo(c eventCall, topic *EventTopic) error {
	if err := validateGroup(c, topic); err != nil || c.start == End {
		return err
	}
	group := topic.Groups[c.group]
	for p, log := range topic.Partitions {
		records := e.windowOnly(topic, group, p)
		if len(records) == 0 || e.stays(topic, group, p, c.start) {
			continue
		}
		isAskedFor := func(r EventRecord) bool { return e.Rules.AsksFor(c.start, r) }
		isOldest := e.Rules.StartOffset(log, c.start) == e.Rules.StartOffset(log, 0) && c.start <= Now
		if isOldest || slices.ContainsFunc(records, isAskedFor) {
			return &InvalidArgument{"start", "would lose records that only the window has"}
		}
	}
	return nil
}

// windowOnly returns the records that only the group's window still has, by offset.
func (e *Event) windowOnly(topic *EventTopic, group *EventGroup, p int) []EventRecord {
	oldest := e.Rules.StartOffset(topic.Partitions[p], 0)
	return slices.DeleteFunc(group.unsettled(topic, p), func(r EventRecord) bool { return r.Offset >= oldest })
}

// stays reports whether seek_to keeps the window, because the group then gets all that the start asks for.
func (e *Event) stays(topic *EventTopic, group *EventGroup, p int, start int64) bool {
	records := e.windowOnly(topic, group, p)
	hasPassedNothing := group.Cursors[p].Committed == e.Rules.StartOffset(topic.Partitions[p], 0)
	return len(records) > 0 && e.Rules.AsksFor(start, records[0]) && hasPassedNothing
}

// restart ends the deliveries, attempts and back-offs of the window's records, except for dead letters.
func (w EventWindow) restart() {
	for i, entry := range w {
		if !entry.Again {
			w[i] = EventEntry{EventRecord: entry.EventRecord, Replayed: entry.Replayed}
		}
	}
}

// arrivedSince reports whether the start asks for a window-only record. The start 0 means the oldest record of the log.
func arrivedSince(start int64, record EventRecord) bool {
	return start != 0 && record.Arrival() >= start
}

// firstSince returns the offset of the first record whose arrival is at least the start, or else the next offset.
// Later records may have earlier arrivals (EX-47).
func firstSince(log *EventPartition, start int64) int64 {
	for _, record := range log.Log() {
		if record.Arrival() >= start {
			return record.Offset
		}
	}
	return log.Next
}

// Arrival returns the time that a start is compared with (EX-47). No time passes in the model, so a record without
// attributes has arrived at the current time, also in the history.
func (r EventRecord) Arrival() int64 {
	if r.Attributes == "" {
		return Now
	}
	return max(r.Time, r.Due)
}
