package model

import "slices"

// End is the start that stands for the next record in every partition (EX-47).
const End int64 = 253_402_300_800_000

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
		e.move(topic, group, p, e.Rules.StartOffset(log, c.start))
		lag += group.describe(topic, p)["lag"].(int64)
	}
	e.RemoveAcknowledged(topic)
	return lag
}

// judgeSeekTo refuses a start that would skip records that only a window still has (EX-47).
func (e *Event) judgeSeekTo(c eventCall, topic *EventTopic) error {
	if err := judgeGroup(c, topic); err != nil || c.start == End {
		return err
	}
	for p, log := range topic.Partitions {
		oldest := e.Rules.StartOffset(log, 0)
		isSkipped := func(entry EventEntry) bool { return !entry.Again && entry.Offset < oldest }
		window := topic.Groups[c.group].window(p)
		if e.Rules.StartOffset(log, c.start) == oldest && slices.ContainsFunc(window, isSkipped) {
			return &InvalidArgument{"start", "would skip records that only the window has"}
		}
	}
	return nil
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
		return later
	}
	return max(r.Time, r.Due)
}
