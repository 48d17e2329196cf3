package model

import (
	"maps"
	"math"
	"slices"
)

// exactHistory is the size in bytes up to which a history has no segments (EX-46).
const exactHistory = 16_384

// An EventRetention has the limits of a history (EX-44). No time passes in the model, so Duration drops no record.
type EventRetention struct{ Duration, MaxBytes int64 }

// IsOn reports whether the history has a limit. Without one, it keeps only unsettled records (EX-62).
func (r EventRetention) IsOn() bool { return r != EventRetention{} }

// isExceededBy reports whether the history has max_bytes, and this size is larger.
func (r EventRetention) isExceededBy(bytes int64) bool { return r.MaxBytes > 0 && bytes > r.MaxBytes }

// validateHistoryBytes checks max_bytes of retain like a broker that is not in a file (EX-46).
func (e *Event) validateHistoryBytes(value any, duration int64) (int64, error) {
	maxBytes, err := integer("max_bytes", value, Range{0, math.MaxInt64})
	if err == nil && maxBytes == 0 && duration > 0 && e.MaxBytes == 0 {
		err = &InvalidArgument{"max_bytes", "is missing beside a duration"}
	}
	return maxBytes, err
}

// retain reports whether it has changed a limit (EX-44).
func (e *Event) retain(c eventCall) any {
	topic := e.Topics[c.topic]
	changed := topic.Retention != c.retention
	topic.Retention = c.retention
	e.trim(topic)
	if changed && !topic.Retention.IsOn() {
		topic.IsCut = false
	}
	return changed
}

// history returns the limits and the size of the history (EX-48).
func (e *Event) history(c eventCall) any {
	topic := e.Topics[c.topic]
	oldest := []any{}
	var times []int64
	var records int64
	for p, log := range topic.Partitions {
		oldest = append(oldest, e.Rules.StartOffset(log, 0))
		counted := e.countedHistory(topic, p)
		records += int64(len(counted))
		if len(counted) > 0 && counted[0].Attributes != "" {
			times = append(times, counted[0].Arrival())
		}
	}
	return map[string]any{
		"duration": topic.Retention.Duration, "max_bytes": topic.Retention.MaxBytes,
		"records": records, "bytes": e.CountedBytes(topic), "oldest": oldest,
		"since": timeValue(earliest(times)),
	}
}

// HistoryBytes returns what all records of the history count, also the exempt ones.
func (t *EventTopic) HistoryBytes() (bytes int64) {
	for _, partition := range t.Partitions {
		bytes += sizeOf(partition.History)
	}
	return bytes
}

// enterHistory adds a record that is no longer retained. It counts as unsettled, unless every group has settled it
// (EX-49).
func (e *Event) enterHistory(topic *EventTopic, p int, record EventRecord) {
	log := topic.Partitions[p]
	log.History = append(log.History, record)
	log.Unsettled++
	topic.Entered = append(topic.Entered, p)
	e.markSettled(topic, p)
	e.trim(topic)
}

// trim drops counted records while they exceed max_bytes. Without a limit, it drops all that a new group does not
// need (EX-45, EX-62).
func (e *Event) trim(topic *EventTopic) {
	isOn := topic.Retention.IsOn()
	e.hadLargeHistory = e.hadLargeHistory || topic.HistoryBytes() > exactHistory
	if isOn {
		e.dependOnSegments()
	}
	may := func(topic *EventTopic, p int) bool {
		if isOn {
			return topic.CanDrop(p) && len(e.countedHistory(topic, p)) > 0
		}
		return topic.CanDrop(p) && !e.Rules.KeepsForNewGroup(e, topic, p)
	}
	for !isOn || topic.Retention.isExceededBy(e.CountedBytes(topic)) {
		p, can := e.Rules.Droppable(topic, may)
		if !can {
			return
		}
		if log := topic.Partitions[p]; log.Unsettled == len(log.History) {
			e.dependOnSegments()
		}
		topic.drop(p)
		topic.IsCut = false
	}
}

// dependOnSegments precedes a step whose effect depends on the segments of a large history. A history without limits
// is exact at any size, until it drops an unsettled record (EX-62).
func (e *Event) dependOnSegments() { e.MayHaveSegments = e.MayHaveSegments || e.hadLargeHistory }

// evictHistory drops records while the histories and the broker together have at least the option max_bytes (EX-45).
func (e *Event) evictHistory() {
	if e.MaxBytes > 0 && e.HistoryBytes() > 0 {
		e.dependOnSegments()
	}
	for e.MaxBytes > 0 && e.Rules.Stored(e)+e.HistoryBytes() >= e.MaxBytes {
		var largest *EventTopic
		var partition int
		for _, name := range slices.Sorted(maps.Keys(e.Topics)) {
			topic := e.Topics[name]
			p, can := e.Rules.Droppable(topic, (*EventTopic).CanDrop)
			if can && (largest == nil || topic.HistoryBytes() > largest.HistoryBytes()) {
				largest, partition = topic, p
			}
		}
		if largest == nil {
			return
		}
		largest.drop(partition)
		largest.IsCut = largest.Retention.IsOn()
	}
}

// HistoryBytes returns what all histories count together.
func (e *Event) HistoryBytes() (bytes int64) {
	for _, topic := range e.Topics {
		bytes += topic.HistoryBytes()
	}
	return bytes
}

// drop drops the partition's first record from the history.
func (t *EventTopic) drop(p int) {
	log := t.Partitions[p]
	log.History = log.History[1:]
	log.Unsettled = min(log.Unsettled, len(log.History))
	i := slices.Index(t.Entered, p)
	t.Entered = slices.Delete(t.Entered, i, i+1)
}

// enteredFirst returns the partition of the oldest history record that may be dropped (EX-45).
func enteredFirst(topic *EventTopic, may func(*EventTopic, int) bool) (partition int, can bool) {
	var refused []int // may can walk whole windows, so it is asked once for each partition
	for _, p := range topic.Entered {
		if slices.Contains(refused, p) {
			continue
		}
		if may(topic, p) {
			return p, true
		}
		refused = append(refused, p)
	}
	return 0, false
}

// CanDrop reports whether the partition's history has a first record that every group has passed (EX-45).
func (t *EventTopic) CanDrop(p int) bool {
	history := t.Partitions[p].History
	return len(history) > 0 && !t.needsOffset(p, history[0].Offset)
}

// needsOffset reports whether a group has yet to acknowledge the record (EB-14).
func (t *EventTopic) needsOffset(p int, offset int64) bool {
	for _, group := range t.Groups {
		if group.Cursors[p].Committed <= offset {
			return true
		}
	}
	return false
}
