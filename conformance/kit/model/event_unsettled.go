package model

// With order by key, a record enters the history when it enters the last window, and so before it is settled.
// It counts as unsettled until every group has committed it (EX-49).

// markSettled stops counting records as unsettled once they are below the committed offset of every group.
func (e *Event) markSettled(topic *EventTopic, p int) {
	log := topic.Partitions[p]
	for log.Unsettled > 0 && !e.Rules.StaysUnsettled(topic, p, log.firstUnsettled()) {
		log.Unsettled--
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

// firstUnsettled returns the offset of the first unsettled record, or else the earliest retained offset (EB-07).
func (p *EventPartition) firstUnsettled() int64 {
	if p.Unsettled == 0 {
		return earliestRetained(p)
	}
	return p.History[len(p.History)-p.Unsettled].Offset
}

// allLeft returns how many of the last records of a partition's history are exempt from max_bytes: as many as all
// groups have left, but only unsettled records.
func allLeft(topic *EventTopic, p int) int {
	log := topic.Partitions[p]
	if log.Unsettled == 0 {
		return 0
	}
	var left int64
	for _, group := range topic.Groups {
		inWindow := group.window(p).Count(func(entry EventEntry) bool { return !entry.Again })
		inHistory := max(0, log.History[len(log.History)-1].Offset+1-group.Cursors[p].Committed)
		left += inWindow + inHistory
	}
	return min(int(left), log.Unsettled)
}

// isWithinSurplus reports whether a history without limits keeps the partition's first record: it is unsettled, and at
// most as many records as the capacity are not exempt (EX-62). The model's histories never reach the limit of bytes.
func isWithinSurplus(e *Event, topic *EventTopic, p int) bool {
	log := topic.Partitions[p]
	surplus := int64(log.Unsettled) - e.Capacity
	return log.Unsettled == len(log.History) && (surplus <= 0 || surplus <= int64(e.Rules.Exempt(topic, p)))
}

// countedHistory returns the records of a partition's history without the exempt ones. A history without limits counts
// no unsettled record (EX-48).
func (e *Event) countedHistory(topic *EventTopic, p int) []EventRecord {
	history := topic.Partitions[p].History
	if !topic.Retention.IsOn() {
		return history[:len(history)-topic.Partitions[p].Unsettled]
	}
	return history[:len(history)-e.Rules.Exempt(topic, p)]
}

// CountedBytes returns what the history counts for its max_bytes (EX-45).
func (e *Event) CountedBytes(topic *EventTopic) (bytes int64) {
	for p := range topic.Partitions {
		bytes += sizeOf(e.countedHistory(topic, p))
	}
	return bytes
}
