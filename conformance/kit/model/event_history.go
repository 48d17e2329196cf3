package model

import (
	"maps"
	"math"
	"slices"
)

// exactHistory is the size in bytes up to which a history has no pieces (EX-46).
const exactHistory = 16_384

// An EventRetention has the limits of a history (EX-44). No time passes in the model, so Duration drops no record.
type EventRetention struct{ Duration, MaxBytes int64 }

// judgeHistoryBytes validates max_bytes of retain like a broker that is not in a file (EX-46).
func judgeHistoryBytes(value any, duration int64) (int64, error) {
	maxBytes, err := integer("max_bytes", value, Range{0, math.MaxInt64})
	if err == nil && maxBytes == 0 && duration > 0 {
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
	return changed
}

// history returns the limits and the size of the history (EX-48).
func (e *Event) history(c eventCall) any {
	topic := e.Topics[c.topic]
	oldest := []any{}
	var times []int64
	for _, log := range topic.Partitions {
		oldest = append(oldest, e.Rules.StartOffset(log, 0))
		if len(log.History) > 0 && log.History[0].Attributes != "" {
			times = append(times, log.History[0].Time)
		}
	}
	return map[string]any{
		"duration": topic.Retention.Duration, "max_bytes": topic.Retention.MaxBytes,
		"records": int64(len(topic.Entered)), "bytes": topic.HistoryBytes(), "oldest": oldest,
		"since": earliest(times),
	}
}

// HistoryBytes returns what the records of the history count (EX-45).
func (t *EventTopic) HistoryBytes() (bytes int64) {
	for _, partition := range t.Partitions {
		for _, record := range partition.History {
			bytes += record.size()
		}
	}
	return bytes
}

// trim drops records while the history exceeds its max_bytes, which is 0 if it keeps nothing (EX-45).
func (e *Event) trim(topic *EventTopic) {
	bytes := topic.HistoryBytes()
	if bytes > exactHistory && topic.Retention.MaxBytes > 0 {
		e.MayHavePieces = true
	}
	for bytes > topic.Retention.MaxBytes {
		p, can := e.Rules.Droppable(topic)
		if !can {
			return
		}
		bytes -= topic.Partitions[p].History[0].size()
		topic.drop(p)
	}
}

// giveWay drops records while the histories and the broker together have at least the option max_bytes (EX-45).
func (e *Event) giveWay() {
	for e.MaxBytes > 0 && e.Rules.Stored(e)+e.HistoryBytes() >= e.MaxBytes {
		var largest *EventTopic
		var partition int
		for _, name := range slices.Sorted(maps.Keys(e.Topics)) {
			topic := e.Topics[name]
			p, can := e.Rules.Droppable(topic)
			if can && (largest == nil || topic.HistoryBytes() > largest.HistoryBytes()) {
				largest, partition = topic, p
			}
		}
		if largest == nil {
			return
		}
		largest.drop(partition)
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
	t.Partitions[p].History = t.Partitions[p].History[1:]
	i := slices.Index(t.Entered, p)
	t.Entered = slices.Delete(t.Entered, i, i+1)
}

// enteredFirst chooses the record that entered first of those that the history can drop (EX-45).
func enteredFirst(topic *EventTopic) (partition int, can bool) {
	for _, p := range topic.Entered {
		if !topic.Needs(p) {
			return p, true
		}
	}
	return 0, false
}

// Needs reports whether a group has not passed the first record in the partition's history (EX-45).
func (t *EventTopic) Needs(p int) bool {
	history := t.Partitions[p].History
	for _, group := range t.Groups {
		if len(history) > 0 && group.Cursors[p].Committed <= history[0].Offset {
			return true
		}
	}
	return false
}
