package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Users say by a time where a group begins or continues, but a group needs an offset in each partition (EX-47). Such a
// time is a start. It selects the records whose arrival is at that time or later, and stands for the first of them, or
// for the end if it selects none. The arrival is a record's time, or its due time if that is later. The start 0 stands
// for the oldest record, and [base.End] for the end.
//
// Senders may set a record's time, so arrivals are not sorted, and a binary search would be wrong. For example, the
// offsets 0 to 3 have the arrivals 10, 40, 20 and 50. The start 30 stands for offset 1, so the group also gets offset
// 2.
//
// The invariant is that a start skips no record of the log that it selects. If an arrival is unknown, the search
// assumes the latest that is possible.

// findStart returns the position that the start stands for in each partition.
func (t *topicState) findStart(start int64) []base.Position {
	positions := make([]base.Position, len(t.partitions))
	for i := range positions {
		positions[i] = base.Position{Partition: i, Offset: t.partitions[i].offsetAt(start, 0)}
	}
	return positions
}

// offsetAt returns the offset that the start stands for. For a time, it ignores the records before the offset from. It
// reads only the blocks and the segments that may have the record.
func (p *partition) offsetAt(at, from int64) int64 {
	switch at {
	case 0:
		return p.firstReadable()
	case base.End:
		return p.end()
	}
	return max(p.search(at, from), p.firstReadable())
}

// search is offsetAt for a time, in the whole log.
func (p *partition) search(at, from int64) int64 {
	start := stored.Start{Time: at, From: from, UntimedFrom: p.untimedFrom(at)}
	if p.onDisk != nil {
		if offset, found := start.Find(p.useBlocks(0), p.onDisk, p.topic.name, p.index); found {
			return offset
		}
	}
	offset := max(p.log.Base(), from)
	isFoundBefore := func(limit int64) bool {
		for offset < limit && !start.Selects(p.log.At(offset).content(), offset) {
			offset++
		}
		return offset < limit
	}
	// A segment knows its latest arrival, so the search can skip it. The retained records must be read one by one.
	for i := range p.segments {
		if start.MaySelect(&p.segments[i]) && isFoundBefore(p.segments[i].End) {
			return offset
		}
		offset = max(offset, p.segments[i].End)
	}
	isFoundBefore(p.end())
	return offset
}

// untimedFrom returns the offset of the first record without a time that may have been published at this time or later.
//
// Publish stores no time, because reading the clock would cost as much as the rest of the call. But a record that was
// settled before the time was also published before it.
func (p *partition) untimedFrom(at int64) int64 {
	if !p.topic.broker.selectsUntimed(at) {
		return p.end()
	}
	at = p.topic.broker.onOwnClock(at)
	later := slices.IndexFunc(p.segments, func(segment stored.Segment) bool { return segment.Entered >= at })
	if later < 0 {
		return p.unsettledStart()
	}
	return min(p.startOf(later), p.unsettledStart())
}

// selectsUntimed reports whether the start selects a record that has no time, and that is not settled.
func (c *clock) selectsUntimed(at int64) bool {
	return c.calls.startsByTime() && !c.isFuture(at)
}

// isFuture reports whether the start is after the current time. Calls below codec.Replays know no future.
func (c *clock) isFuture(at int64) bool {
	return c.calls.startsByTime() && c.onOwnClock(at) > c.callTime()
}

// findStart returns the offset of the window's first record that the start selects, or limit if that is lower.
func (w *window) findStart(c *clock, at, limit int64) int64 {
	start := stored.Start{Time: at, UntimedFrom: base.Never}
	if c.selectsUntimed(at) {
		start.UntimedFrom = 0
	}
	for r := range w.recordsFrom(0) {
		if r.Number >= limit {
			break
		}
		if start.Selects(r.Record, r.Number) {
			return r.Number
		}
	}
	return limit
}

// seekTarget returns the offset to which a seek to the start moves the group in the partition. committed is the offset
// that describePartitions returns.
//
// A seek empties the window, and so loses the window-only records, which the log no longer has. If the start asks for
// such a record, the seek fails. But if it asks for exactly what the group gets anyway, the group stays where it is.
func (t *topicState) seekTarget(g *group, p *partition, committed, start int64) (offset int64, stays bool, err error) {
	offset = p.offsetAt(start, 0)
	oldest := p.firstReadable()
	if start == base.End || committed >= oldest { // the seek skips everything, or no record is window-only
		return offset, false, nil
	}
	selected := oldest // the first window-only record that the start asks for, or oldest if there is none
	if start != 0 && t.replicated.startsByTime() {
		selected = g.window(p.index).findStart(&t.broker.clock, start, oldest)
	}
	switch {
	case selected == committed && g.committed[p.index] == oldest: // the seek would neither skip nor repeat
		return committed, true, nil
	case selected == oldest && (offset > oldest || t.broker.isFuture(start)): // the start is clearly meant to skip
		return offset, false, nil
	}
	const format = "would lose offset %d of partition %d, which group %q has not settled, and the topic no longer " +
		"has; settle it first, or skip it with a seek to offset %d, which skips all records before that offset"
	return offset, false, base.Invalid("start", format, committed, p.index, g.name, offset)
}
