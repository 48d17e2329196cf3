package model

// With order by key, a record enters the history when it enters the last window, and so before it is settled.
// It is open until every group has committed it (EX-49).

// closeSettled ends the open state of the records that are below the committed offset of every group.
func (e *Event) closeSettled(topic *EventTopic, p int) {
	log := topic.Partitions[p]
	for log.Open > 0 && !e.Rules.StaysOpen(topic, p, log.firstOpen()) {
		log.Open--
	}
}

// isUncommitted reports whether some group's committed offset, as describe shows it, has not passed the offset.
func isUncommitted(topic *EventTopic, p int, offset int64) bool {
	for _, group := range topic.Groups {
		if group.window(p).describe(group.Cursors[p].Committed).Committed <= offset {
			return true
		}
	}
	return false
}

// firstOpen returns the offset of the first open record, or else the earliest retained offset (EB-07).
func (p *EventPartition) firstOpen() int64 {
	if p.Open == 0 {
		return earliestRetained(p)
	}
	return p.History[len(p.History)-p.Open].Offset
}

// allLeft returns how many of the last records of a partition's history count as unsettled: as many as all groups
// have left, but only open records.
func allLeft(topic *EventTopic, p int) int {
	log := topic.Partitions[p]
	if log.Open == 0 {
		return 0
	}
	var left int64
	for _, group := range topic.Groups {
		inWindow := group.window(p).Count(func(entry EventEntry) bool { return !entry.Again })
		inHistory := max(0, log.History[len(log.History)-1].Offset+1-group.Cursors[p].Committed)
		left += inWindow + inHistory
	}
	return min(int(left), log.Open)
}

// settledHistory returns the records of a partition's history without the unsettled ones.
func (e *Event) settledHistory(topic *EventTopic, p int) []EventRecord {
	history := topic.Partitions[p].History
	return history[:len(history)-e.Rules.Unsettled(topic, p)]
}

// SettledBytes returns what the history counts for its max_bytes (EX-45).
func (e *Event) SettledBytes(topic *EventTopic) (bytes int64) {
	for p := range topic.Partitions {
		bytes += sizeOf(e.settledHistory(topic, p))
	}
	return bytes
}
