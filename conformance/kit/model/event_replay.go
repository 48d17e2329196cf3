package model

// A group that reads the past must not stop the senders. So the records that only such groups still need count for
// the size of the history, and not for the capacity (EX-50).

// isInThePast reports whether a group that begins at the offset, or is moved there, replays the partition.
func isInThePast(e *Event, topic *EventTopic, p int, offset int64) bool {
	log := topic.Partitions[p]
	return topic.Retention.IsOn() && (offset < earliestRetained(log) || log.Next-offset > e.Capacity)
}

// endReplays ends the replays of the groups that have acknowledged all records of the partition.
func (t *EventTopic) endReplays(p int) {
	for _, group := range t.Groups {
		if cursor := &group.Cursors[p]; cursor.Committed == t.Partitions[p].Next {
			cursor.Replays = false
		}
	}
}

// IsReplayed reports whether a group replays the partition.
func (t *EventTopic) IsReplayed(p int) bool {
	for _, group := range t.Groups {
		if group.Cursors[p].Replays {
			return true
		}
	}
	return false
}

// ReplayedBytes returns what the retained records of the replayed partitions count.
func (t *EventTopic) ReplayedBytes() (bytes int64) {
	for p, log := range t.Partitions {
		if t.IsReplayed(p) {
			bytes += sizeOf(log.Retained)
		}
	}
	return bytes
}

// NeededBytes returns what the records count that the history cannot drop (EX-45).
func (t *EventTopic) NeededBytes() (bytes int64) {
	for p, log := range t.Partitions {
		for _, record := range log.History {
			if t.needsOffset(p, record.Offset) {
				bytes += record.size()
			}
		}
	}
	return bytes
}

// isBelowItsSize reports whether the history has room.
func isBelowItsSize(topic *EventTopic) bool {
	if topic.Retention.MaxBytes == 0 {
		return topic.Retention.IsOn()
	}
	return topic.NeededBytes()+topic.ReplayedBytes() < topic.Retention.MaxBytes
}

// occupied returns how many records of a partition count for its capacity (EB-05).
func (e *Event) occupied(topic *EventTopic, p int) int64 {
	log := topic.Partitions[p]
	retained := int64(len(log.Retained))
	if !topic.IsReplayed(p) || !e.Rules.HistoryHasRoom(topic) {
		return retained
	}
	var live int64
	for _, group := range topic.Groups {
		if cursor := group.Cursors[p]; !cursor.Replays {
			live = max(live, log.Next-cursor.Committed)
		}
	}
	return min(live, retained)
}

// evictForReplay drops records of the history before a record enters a replayed partition beyond its capacity.
func (e *Event) evictForReplay(topic *EventTopic, p int) {
	for e.Rules.CrowdsReplay(e, topic, p) {
		first, can := e.Rules.Droppable(topic, (*EventTopic).CanDrop)
		if !can {
			return
		}
		topic.drop(first)
	}
}

// exceedsTogether reports whether the partition's next record needs room that the history's records still take.
func exceedsTogether(e *Event, topic *EventTopic, p int) bool {
	isBeyondCapacity := topic.IsReplayed(p) && int64(len(topic.Partitions[p].Retained)) >= e.Capacity
	limit := topic.Retention.MaxBytes
	return isBeyondCapacity && limit > 0 && topic.HistoryBytes()+topic.ReplayedBytes() >= limit
}
