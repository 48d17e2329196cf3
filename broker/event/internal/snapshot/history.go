package snapshot

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// validHistory validates all but the segments. Open counts each partition's unsettled records. A period is a time in
// which each partition gets at most one segment.
func validHistory(h *stored.History, partitions int) bool {
	fitsPartitions := len(h.Partitions) == partitions && (len(h.Open) == 0 || len(h.Open) == partitions)
	return fitsPartitions &&
		areCounts(h.Open...) &&
		areCounts(h.Duration, h.Period.Number, h.Period.Began, h.Period.Bytes, h.CutAt) &&
		h.Duration <= base.MaxDelay.Milliseconds() &&
		h.MaxBytes >= 0
}

// validSegments reports whether the segments divide a first part of the partition's log. [Fit] compares them with their
// records, because a file has those in blocks.
func (r *topicReader) validSegments(partition int) bool {
	first := r.first(partition)
	var period int64
	for _, p := range r.segments(partition) {
		isInOrder := first < p.End && period <= p.Period && p.Period <= r.topic.History.Period.Number
		if !isInOrder || !areCounts(p.Bytes, p.Entered) {
			return false
		}
		first = p.End
		period = p.Period
	}
	return first <= r.end(partition) && r.unsettled(partition) <= first-r.first(partition)
}

// addToSegment counts the size and the time of a record.
func addToSegment(p *stored.Segment, record stored.Record) {
	p.Bytes += int64(record.Size())
	p.Latest = max(p.Latest, record.Arrival())
}

// unlessUnused returns nil for a history without limits and records.
func unlessUnused(h *stored.History) *stored.History {
	if h.HasLimit() || slices.ContainsFunc(h.Partitions, func(s []stored.Segment) bool { return len(s) > 0 }) {
		return h
	}
	return nil
}
