package core

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A group replays a partition when it reads old records, after a seek or as a new group. Meanwhile it acknowledges no
// new record, so the partition would soon be full and stop the senders. To avoid that, the retained records that only
// replaying groups need count for the history's MaxBytes instead of the capacity (EX-50).
//
// For example, the capacity is 100. The group "audit" has gone back into the history, and 500 records have been sent
// since then. The group "billing" has acknowledged 480 of them. The partition retains all 500, but only 20 count for
// the capacity. If the records that "audit" needs reach MaxBytes, all 500 count, and the partition is full.
//
// Invariants:
//
//   - A group replays a partition until it reaches the partition's end.
//   - The records beyond the capacity are still retained: they keep their ids, do not expire, and count for the budget.
//   - The room is computed from the offsets and sizes on each call, so the end of a replay has nothing to undo.

// trackReplay begins a replay if the group is in the history, or further from the end than the capacity. Call it
// whenever a group is added or moved by a seek.
func (t *topicState) trackReplay(g *group, p *partition) {
	offset := g.committed[p.index]
	isInPast := offset < p.earliest() || p.end()-offset > int64(t.capacity)
	if isInPast && t.history != nil && t.history.HasLimit() && t.replicated.makesRoomForReplays() {
		g.replaying |= base.Bit(p.index)
		t.mayBeOverfull = true
	}
}

// finishAdding ends a call that has added the group. If the group replays a partition, that may have room now.
func (t *topicState) finishAdding(g *group) {
	if g.replaying != 0 {
		t.publishWaiting()
	}
}

// used returns the number of the records that count for the capacity. relieved is the result of [history.relieved].
func (p *partition) used(relieved uint64) int {
	mask := base.Bit(p.index)
	if relieved&mask == 0 {
		return p.retained()
	}
	first := p.end()
	for _, g := range p.topic.groupList {
		if g.replaying&mask == 0 {
			first = min(first, g.committed[p.index])
		}
	}
	return int(p.end() - max(first, p.earliest()))
}

// relieved returns the partitions in which replaying groups do not count for the capacity. These are all replayed
// partitions if the history has room for their retained records, and otherwise none. h may be nil.
func (h *history) relieved() uint64 {
	if h == nil || !h.HasLimit() {
		return 0
	}
	replayed, bytes := h.replayed()
	if replayed == 0 || h.MaxBytes == 0 {
		return replayed
	}
	excess := h.bytes + bytes - h.MaxBytes
	// Segments that every group has passed count as room, because evictForReplay would drop them.
	for i := 0; excess >= 0 && i < len(h.partitions); i++ {
		p := &h.partitions[i]
		needed := p.firstCommitted()
		for k := 0; excess >= 0 && k < len(p.segments) && p.segments[k].End <= needed; k++ {
			excess -= p.segments[k].Bytes
		}
	}
	if excess >= 0 {
		return 0
	}
	return replayed
}

// replayed returns the partitions that a group replays, and the bytes of their retained records.
func (h *history) replayed() (partitions uint64, bytes int64) {
	partitions = h.groups.replayed()
	for set := partitions; set != 0; set &= set - 1 {
		bytes += h.partitions[bits.TrailingZeros64(set)].retainedBytes
	}
	return partitions, bytes
}

// evictForReplay drops segments to make room for a record that exceeds the capacity of a replayed partition. Call it
// before each record enters a log, if the history has MaxBytes.
func (h *history) evictForReplay(to *partition) {
	if to.retained() < h.limits.capacity {
		return
	}
	replayed, bytes := h.replayed()
	for replayed&base.Bit(to.index) != 0 && h.bytes+bytes >= h.MaxBytes {
		p := h.nextToDrop(false)
		if p == nil {
			return
		}
		h.count(-p.dropSegment())
	}
}
