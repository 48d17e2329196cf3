package snapshot

import (
	"slices"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A stage says where a moved record is in the old topic.
type stage int8

const (
	beforeHistory stage = iota // only a window or a dead letter has the record
	inHistory
	afterHistory // the record is retained
)

func (m *topicMove) stageOf(at position) stage {
	switch {
	case !m.isInLog(at):
		return beforeHistory
	case at.offset >= m.source.earliest(at.partition):
		return afterHistory
	}
	return inHistory
}

// segmentOf returns the segment of a record of the old log. A retained record enters the history now.
func (m *topicMove) segmentOf(at position) stored.Segment {
	segments := m.source.segments(at.partition)
	if i := sort.Search(len(segments), func(i int) bool { return segments[i].End > at.offset }); i < len(segments) {
		return segments[i]
	}
	return stored.Segment{Entered: m.Now, Period: m.source.topic.History.Period.Number}
}

// historyBounds returns the indexes in a new partition's list at which its history begins and ends. The first passed
// records of the list are settled by all groups, or in their windows. The record at the index unsettled is the first
// that some group has yet to settle; a history without limits begins there (EX-62).
//
// The new order may put a retained record before a record of the history. A history has no holes, so the retained
// record joins it. It stays there as long as a group needs it.
func (m *topicMove) historyBounds(partition, passed, unsettled int) (first, end int) {
	list := m.lists[partition]
	first = passed
	if h := m.source.topic.History; h != nil {
		for first > 0 && list[first-1].stage != beforeHistory && (h.HasLimit() || first > unsettled) {
			first--
		}
	}
	end = len(list)
	for end > passed && list[end-1].stage == afterHistory {
		end--
	}
	return first, end
}

// newHistory returns the history of the new topic, whose retained records begin at these offsets.
func (m *topicMove) newHistory(t *stored.Topic, earliest, unsettled []int64) *stored.History {
	if m.source.topic.History == nil {
		return nil
	}
	h := *m.source.topic.History
	maxBytes := stored.MaxPeriodBytes(h.Size())
	h.Partitions = make([][]stored.Segment, len(t.Partitions))
	h.Open = make([]int64, len(t.Partitions))
	for i, log := range t.Partitions {
		h.Partitions[i] = m.newSegments(i, log.Base, earliest[i], maxBytes)
		first := max(unsettled[i], log.Base)
		for first < earliest[i] && m.wasSettled(m.lists[i][first-m.starts[i]].from) { // a replay opens no record
			first++
		}
		h.Open[i] = max(earliest[i]-first, 0)
	}
	return unlessUnused(&h)
}

// wasSettled reports whether a record is before the unsettled and the retained records of its old partition (EX-49).
func (m *topicMove) wasSettled(at position) bool {
	return at.offset < m.source.earliest(at.partition)-m.source.unsettled(at.partition)
}

// firstUnsettled returns for each partition the lowest offset that a group has yet to settle, or [base.Never].
func firstUnsettled(t *stored.Topic) []int64 {
	first := slices.Repeat([]int64{base.Never}, len(t.Partitions))
	for _, g := range t.Groups {
		for i := range first {
			first[i] = min(first[i], g.Places[i].Committed)
		}
		for _, r := range windowRecords(&g) {
			if !r.State.Letter {
				first[r.from.partition] = min(first[r.from.partition], r.from.offset)
			}
		}
	}
	return first
}

// newSegments returns the segments for these offsets of a new partition. No record gets older than it was.
func (m *topicMove) newSegments(partition int, first, end, maxBytes int64) (segments []stored.Segment) {
	var p stored.Segment
	for offset := first; offset < end; offset++ {
		from := m.lists[partition][offset-m.starts[partition]].from
		old := m.segmentOf(from)
		record := m.record(from)
		if offset == first || old.Period > p.Period || p.Bytes+int64(record.Size()) > maxBytes {
			p = stored.Segment{Entered: p.Entered, Period: max(p.Period, old.Period)}
			segments = append(segments, p)
		}
		p.End = offset + 1
		p.Entered = max(p.Entered, old.Entered)
		addToSegment(&p, record)
		segments[len(segments)-1] = p
	}
	return segments
}
