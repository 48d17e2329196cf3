package model

import "slices"

// Bytes that count towards max_bytes, besides the caller's bytes (OP-03).
const (
	recordBytes     = 32
	attributesBytes = 24
	idBytes         = 64 // during the window of the id (EX-38)
)

func (r EventRecord) size() int64 { return recordBytes + int64(len(r.Payload)) + r.AttributesSize }

func sizeOf(records []EventRecord) (bytes int64) {
	for _, record := range records {
		bytes += record.size()
	}
	return bytes
}

// IsFull reports whether the broker stores at least max_bytes.
func (e *Event) IsFull() bool { return e.MaxBytes > 0 && e.Rules.Stored(e) >= e.MaxBytes }

// HasRoom reports whether a partition takes a record. An empty one does so in a full broker, too, unless
// the dead letters and the ids alone have filled the broker (EX-38).
func (e *Event) HasRoom(topic *EventTopic, partition int) bool {
	if atCapacity(e, topic, partition) {
		return false
	}
	return !e.IsFull() || (!e.retains(topic, partition) && letters(e)+e.IDBytes() < e.MaxBytes)
}

// retains reports whether the partition has a record in its log, or beyond the margin in a window (EX-24).
func (e *Event) retains(t *EventTopic, partition int) bool {
	var inWindows int64
	for _, group := range t.Groups {
		inWindows += group.inWindows(false)
	}
	isBeyondMargin := inWindows >= e.Rules.Margin(e.MaxBytes)
	for _, group := range t.Groups {
		if isBeyondMargin && len(group.window(partition)) > 0 {
			return true
		}
	}
	return len(t.Partitions[partition].Retained) > 0
}

// IDBytes returns the bytes of the ids whose window has begun and is not over (EX-38).
func (e *Event) IDBytes() (stored int64) {
	for _, topic := range e.Topics {
		stored += idBytes * int64(len(topic.RecentIDs))
	}
	return stored
}

// storedBytes returns the bytes of all ids and dead letters, and of the records that are retained,
// delayed (EX-27) or in a window (EX-24).
func storedBytes(e *Event) int64 {
	stored := letters(e) + e.IDBytes()
	for _, topic := range e.Topics {
		for _, partition := range topic.Partitions {
			stored += sizeOf(partition.Retained)
			for _, record := range partition.Delayed {
				stored += record.size()
			}
		}
		for _, group := range topic.Groups {
			stored += group.inWindows(false)
		}
	}
	return stored
}

// usedBytes returns what one topic counts for max_bytes (EX-58).
func (e *Event) usedBytes(topic *EventTopic) int64 {
	if e.MaxBytes == 0 {
		return 0
	}
	return storedBytes(&Event{Topics: map[string]*EventTopic{"": topic}})
}

func letters(e *Event) (stored int64) {
	for _, topic := range e.Topics {
		for _, group := range topic.Groups {
			for _, letter := range slices.Concat(group.DeadLetters, group.Again) {
				stored += letter.size()
			}
			stored += group.inWindows(true)
		}
	}
	return stored
}

// inWindows returns the bytes of the dead letters in the group's windows, or of the other records there.
func (g *EventGroup) inWindows(again bool) (stored int64) {
	for _, entry := range slices.Concat(g.Windows...) {
		if entry.Again == again {
			stored += entry.size()
		}
	}
	return stored
}

// isFull reports whether the logs have at least max_bytes. Dead letters are messages of a log, and count only there.
func (m *Message) isFull() bool {
	if m.MaxBytes == 0 {
		return false
	}
	var stored int64
	for _, topic := range m.Topics {
		for _, payload := range topic.Log {
			stored += recordBytes + int64(len(payload))
		}
	}
	return stored >= m.MaxBytes
}
