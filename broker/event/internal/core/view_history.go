package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// No call may return an expired record (EX-46). But a view changes nothing, and the broker may drop an expired segment
// a moment late. So views skip the segments that dropOldSegments would drop now. For example, if the segment with the
// offsets 10 to 12 has just expired, a view reports 13 as the oldest offset, although the log still begins at 10.

// firstShown returns the index of the partition's first segment that has not expired.
func (v View) firstShown(p *partition) (first int) {
	h := v.topic.history
	if len(p.segments) == 0 || h.Duration == 0 {
		return 0
	}
	return h.expiredSegments(p, v.topic.broker.callTime())
}

// oldest returns the offset of the partition's first record that a view shows.
func (v View) oldest(p *partition) int64 { return max(p.startOf(v.firstShown(p)), p.firstReadable()) }

// countedEnd returns the offset after the last record that [View.History] counts.
func (p *partition) countedEnd() int64 { return min(p.exemptStart(), p.replayEnd()) }

// History sums up the topic's history (EX-48). It leaves Since to [View.FirstArrival].
func (v View) History() base.History {
	t := v.topic
	limits := t.history.retention()
	sum := base.History{Duration: limits.Duration, MaxBytes: limits.MaxBytes}
	for i := range t.partitions {
		p := &t.partitions[i]
		first, end := v.oldest(p), p.countedEnd()
		sum.Oldest = append(sum.Oldest, first)
		if first < end {
			sum.Records += end - first
			sum.Bytes += stored.SegmentBytes(p.segments[p.segmentAt(first) : p.segmentAt(end-1)+1])
		}
	}
	return sum
}

// FirstArrival returns the arrival of the partition's first record in the history. It returns the zero time if there is
// no such record, if the record is exempt, or if it has no attributes.
func (v View) FirstArrival(partition int) time.Time {
	p := &v.topic.partitions[partition]
	if offset := v.oldest(p); offset < p.countedEnd() {
		if record := p.read(offset); record.Attributes != 0 {
			return time.UnixMilli(record.Arrival())
		}
	}
	return time.Time{}
}

// HistoryCutAt returns when a full disk or broker has last dropped records that the history would still have, or the
// zero time.
func (v View) HistoryCutAt() time.Time {
	h := v.topic.history
	isUncut := h == nil || h.CutAt == 0 || h.keepsOnlyUnsettled()
	if isUncut || (h.Duration != 0 && v.topic.broker.callTime() > h.CutAt+h.Duration) {
		return time.Time{}
	}
	return time.UnixMilli(h.CutAt)
}
