package core

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Reading the past must not stop the present. So the records that only replaying groups need count for the size of
// the history, and not for the capacity (EX-50). They stay retained, because they are not settled: they keep their
// ids, their time has not begun, and they count for the budget.

// trackReplay follows each step that places a group in the partition.
func (t *topicState) trackReplay(g *group, p *partition) {
	offset := g.committed[p.index]
	isInPast := offset < p.earliest() || p.end()-offset > int64(t.capacity)
	if isInPast && t.history != nil && t.history.HasLimit() && t.replicated.hasLevel(replayLevel) {
		g.replaying |= base.Bit(p.index)
		t.wasReplayed = true
	}
}

// finishAdding ends a call that has added the group. If the group replays a partition, that may have room now.
func (t *topicState) finishAdding(g *group) {
	if g.replaying != 0 {
		t.publishWaiting()
	}
}

// isAtCapacity reports whether the partition has as many records as its capacity allows.
func (p *partition) isAtCapacity() bool {
	t := p.topic
	return p.retained() >= t.capacity && p.used(t.history.relieved()) >= t.capacity // the first test only saves time
}

// used returns the number of the records that count for the capacity. relieved is the result of that method.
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

// relieved returns the partitions that a group replays, if the history has room for their records.
func (h *history) relieved() uint64 {
	if h == nil || !h.HasLimit() {
		return 0
	}
	replayed, bytes := h.replayed()
	if replayed == 0 || h.MaxBytes == 0 {
		return replayed
	}
	excess := h.bytes + bytes - h.MaxBytes
	for i := 0; excess >= 0 && i < len(h.partitions); i++ { // the history would drop these segments for a new record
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

// giveWayToReplay precedes each new record of a topic with a history. If the record exceeds the capacity, the history
// makes room for it.
func (h *history) giveWayToReplay(to *partition) {
	if to.retained() < h.limits.capacity || h.MaxBytes == 0 {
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
