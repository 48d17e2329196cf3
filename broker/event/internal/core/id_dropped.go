package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Find must tell whether a group has handled the record of an id, even after that record is deleted (EX-55). Storing
// this for each record would slow down every acknowledgement. So a group stores only the rare exceptions: the ranges of
// offsets that it has dropped, by a seek, by its start, or by discarding a dead letter.
//
// For example, a group handles the offsets 0 to 4, seeks to 8, and handles 8 and 9. It stores one range, 5 to 7. So the
// record at 6 was dropped, and the record at 9 was handled, because it is settled and in no range.
//
// Invariants:
//
//   - No range has a record that the group has yet to read from the log, so acknowledging such a record changes no
//     range.
//   - If a range cannot be stored or is removed for its age, [stored.Dropped.UnknownBelow] rises above it. So a dropped
//     record may become unknown, but never looks handled.

// keptRanges is the number of a partition's last ranges that a group keeps however old they are. A redelivery makes
// the topic remember an old id again, and the other groups can then still tell what they have done with its record.
const keptRanges = 64

// beginTrackingDrops makes the group track what it drops, if a call of [codec.Find] adds or joins it. Calls of
// earlier levels have tracked nothing, so the outcome of the records before the committed offsets is unknown. From now
// on, calls of every level are tracked.
func (g *group) beginTrackingDrops(r *Replicated) {
	if g.dropped != nil || !r.tracksDrops() {
		return
	}
	g.dropped = make([]stored.Dropped, len(g.committed))
	for i, committed := range g.committed {
		g.dropped[i].DoubtBelow(committed)
	}
}

// tracksDrops is false for a topic without ids, because only an id finds a record. ids may be nil.
func (ids *idState) tracksDrops(g *group) bool { return ids != nil && g.dropped != nil }

// trackDropped adds ranges of settled records. tracksDrops must be true.
func (ids *idState) trackDropped(g *group, partition int, ranges []stored.DroppedRange) {
	if len(ranges) == 0 {
		return
	}
	d := &g.dropped[partition]
	if ids.replicated.isDiskFull() { // a seek and a discard must work, because they make room
		for _, r := range ranges {
			d.DoubtBelow(r.End)
		}
		return
	}
	for i := range ranges {
		ranges[i].Period = ids.LastPeriod()
	}
	before := len(d.Ranges)
	d.Add(ranges)
	if ids.replicated != nil {
		ids.replicated.Estimate.AddRanges(max(len(d.Ranges)-before, 1)) // a range that grows may get longer numbers
	}
	ids.pruneDropped(d, partition)
}

// pruneDropped removes the first ranges once the ids of all records up to their end have expired.
func (ids *idState) pruneDropped(d *stored.Dropped, partition int) {
	earliest := ids.partitions[partition].earliest()
	n := 0
	for n < len(d.Ranges)-keptRanges && d.Ranges[n].Period <= ids.Ended && d.Ranges[n].End <= earliest {
		d.DoubtBelow(d.Ranges[n].End)
		n++
	}
	if d.Ranges = d.Ranges[n:]; n > len(d.Ranges) {
		d.Ranges = slices.Clone(d.Ranges) // frees the old array
	}
}

// pruneAllDropped is pruneDropped for all groups and partitions. Call it when ids have expired.
func (ids *idState) pruneAllDropped() {
	for _, g := range *ids.groups {
		for i := range g.dropped {
			ids.pruneDropped(&g.dropped[i], i)
		}
	}
}

// trackStart marks the records before the committed offset of a new group as dropped, because the group skips them.
// ids may be nil.
func (ids *idState) trackStart(g *group, partition int) {
	if start := g.committed[partition]; start > 0 && ids.tracksDrops(g) {
		ids.trackDropped(g, partition, []stored.DroppedRange{{End: start}})
		ids.trackLateness(g, partition)
	}
}

// trackLateness marks the records before the committed offset of a new group as meant only for earlier groups.
// ids may be nil.
func (ids *idState) trackLateness(g *group, partition int) {
	if ids.tracksDrops(g) && ids.replicated.tracksLateGroups() {
		g.dropped[partition].Start = g.committed[partition]
	}
}

// IsLate reports whether the group has begun behind a record that was only for earlier groups.
func (v GroupView) IsLate(at base.Position) bool {
	return v.group.dropped != nil && at.Offset < v.group.dropped[at.Partition].Start
}

// trackSeek marks the unsettled records before this offset as dropped. It forgets the ranges from the offset on,
// because the group gets those records again. Call it before the group moves. ids may be nil.
func (ids *idState) trackSeek(g *group, partition int, to int64) {
	if g.dropped != nil {
		g.dropped[partition].RemoveFrom(to)
	}
	if !ids.tracksDrops(g) {
		return
	}
	var skipped []stored.DroppedRange
	skip := func(first, end int64) {
		if first < to {
			skipped = append(skipped, stored.DroppedRange{First: first, End: end})
		}
	}
	skip(g.committed[partition], to)
	// The seek also empties the window, whose records are below the committed offset. Redeliveries stay.
	w := g.window(partition)
	for _, e := range w.entries {
		if !e.Letter {
			skip(e.Offset, e.Offset+1)
		}
		if e.lowest >= to || e.backlog.len() == 0 {
			continue
		}
		offsets, isComplete := stored.NumbersBelow(ids.replicated.blockReader(), &e.backlog.onDisk, to)
		if !isComplete { // a seek is the way past a damaged block, so it must not fail
			g.dropped[partition].DoubtBelow(min(to, g.committed[partition]))
		}
		for _, offset := range offsets {
			skip(offset, offset+1)
		}
		for i := e.backlog.onDisk.Len(); i < e.backlog.len(); i++ {
			offset := w.heldBackAt(e, i).Number
			skip(offset, offset+1)
		}
	}
	ids.trackDropped(g, partition, skipped)
}

// trackDiscards marks the discarded dead letters that have ids as dropped. It leaves out a record that a seek has given
// to the group again, because the outcome of that copy will count. ids may be nil.
func (ids *idState) trackDiscards(g *group, discarded []base.ConsumerRecord) {
	if !ids.tracksDrops(g) {
		return
	}
	offsets := make([]map[int64]bool, len(ids.partitions))
	for i := range discarded {
		r := &discarded[i]
		if r.ID() == "" || r.Offset >= g.committed[r.Partition] || g.window(r.Partition).isHeldBack(r) {
			continue
		}
		if offsets[r.Partition] == nil {
			offsets[r.Partition] = map[int64]bool{}
		}
		offsets[r.Partition][r.Offset] = true
	}
	for partition, settled := range offsets {
		if settled == nil {
			continue
		}
		var ranges []stored.DroppedRange
		for offset := range settled {
			if !g.window(partition).hasEntry(offset) {
				ranges = append(ranges, stored.DroppedRange{First: offset, End: offset + 1})
			}
		}
		ids.trackDropped(g, partition, ranges)
	}
}

// isHeldBack reports whether the window has a copy of the record in the backlog of its key.
func (w *window) isHeldBack(r *base.ConsumerRecord) bool {
	if r.Offset < w.firstOffset() {
		return false
	}
	head := w.heads[stored.RecordOf(r).KeyHash()]
	return head != nil && head.lowest <= r.Offset && w.indexInBacklog(head, r.Offset) >= 0
}

// cloneDropped gives equal lists the same form, whether they were emptied or restored.
func cloneDropped(all []stored.Dropped) (cloned []stored.Dropped) {
	for _, d := range all {
		d.Ranges = append([]stored.DroppedRange(nil), d.Ranges...)
		cloned = append(cloned, d)
	}
	return cloned
}
