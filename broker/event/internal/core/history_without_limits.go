package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A new group starts at the earliest record that some group has not settled (EB-07). But a group ordered by key takes
// its records out of the log as soon as they enter its window. So its topic has a history even without Retain. A
// history without limits has the length zero: it drops a record as soon as all groups have settled that record and all
// earlier ones (EX-62).
//
// For example, the only group has read the offsets 10 to 19, and has settled all except 12 and 15. The history has 12
// to 19, and a new group gets these. When 12 is settled, the history drops 12 to 14.
//
// The settled records behind a failing record would pile up for an hour, although most topics never get a new group. So
// the history keeps only a limited surplus, and then drops its oldest records. These are the unsettled records, because
// a log has no gaps. The windows have their own copies, so only a new group misses them; see seek_missed.go.
//
// Invariants:
//
//   - The history takes no room from senders. Like any history, it counts for no capacity, and gives way to a full
//     broker or disk.
//   - Only whole segments are dropped, so that a settlement reads no block. The first segment may thus begin with
//     settled records, which no call shows; see firstReadable and dropHidden.
//   - Its records do not expire, so it reads no clock. If the topic gets a Duration, markSettled sets their times.

// maxSurplusBytes bounds a history without limits, beside its exempt records. The surplus of each partition is also
// bounded by the capacity, so a new group is about as far behind as any other group may be.
const maxSurplusBytes = 64 << 20

// surplusPause is for how many milliseconds a history without limits keeps no surplus, after it has given way to a full
// disk. Otherwise the surplus would soon fill the disk again, and full servers refuse sends for a while (CL-14).
const surplusPause = 60 * 60 * 1000

// keepsOnlyUnsettled reports whether the rules of this file apply. h may be nil.
func (h *history) keepsOnlyUnsettled() bool {
	return h != nil && !h.HasLimit() && h.replicated.keepsUnsettled()
}

// admitUnsettled is admit for a history without limits.
func (h *history) admitUnsettled(p *partition) {
	passed := p.firstCommitted()
	settled := p.firstUnsettled()
	// A topic without groups keeps its retained records (EB-14).
	for len(*h.groups) > 0 && p.earliest() < passed {
		h.enter(p, p.nextSegment(passed, settled), 0)
		h.dropUnneeded(p) // at once, so that a small history never has long segments
	}
	h.dropUnneeded(p)
}

// admitFromWindow is a faster admitUnsettled for the earliest retained record, which has just entered a window. That
// record is unsettled, and settles no other, so the windows need no search.
func (h *history) admitFromWindow(p *partition, offset int64, size int) {
	if p.firstCommitted() <= offset {
		return
	}
	h.enter(p, stored.Segment{End: offset + 1, Bytes: int64(size), Latest: base.Never}, 0)
	if h.mayHaveSurplus(p) {
		h.dropSurplus(p)
	}
}

// dropUnneeded drops the segments before the partition's first unsettled record, and then the surplus.
func (h *history) dropUnneeded(p *partition) {
	earliest := p.earliest()
	p.unsettled = min(p.unsettled, max(earliest-p.firstUnsettled(), 0))
	needed := min(earliest-p.unsettled, p.firstCommitted()) // a group may have begun a replay while there was a limit
	for len(p.segments) > 0 && p.segments[0].End <= needed {
		h.count(-p.dropSegment())
	}
	if h.mayHaveSurplus(p) {
		h.dropSurplus(p)
	}
}

// mayHaveSurplus is mostly false, and saves the call of dropSurplus.
func (h *history) mayHaveSurplus(p *partition) bool {
	return p.unsettled > int64(h.limits.capacity) || h.bytes > maxSurplusBytes || h.CutAt != 0
}

// dropSurplus drops the oldest segments while the records that are not exempt exceed a bound.
func (h *history) dropSurplus(p *partition) {
	if h.CutAt != 0 && h.clock.callTime() >= h.CutAt+surplusPause {
		h.CutAt = 0
	}
	most := int64(h.limits.capacity)
	if h.CutAt != 0 {
		most = 0
	}
	exempt := p.exemptStart()
	mayDropBelow := min(exempt, p.firstCommitted())
	for exempt-p.unsettledStart() > most && p.segments[0].End <= mayDropBelow {
		h.count(-p.dropSegment())
	}
	for h.bytes > maxSurplusBytes && h.bytes-h.exemptBytes() > maxSurplusBytes { // the first test only saves time
		oldest := h.nextToDrop(true)
		if oldest == nil {
			return
		}
		h.count(-oldest.dropSegment())
	}
}

// pauseSurplus drops the whole surplus for a while, and returns its bytes.
func (h *history) pauseSurplus() int64 {
	before := h.bytes
	h.CutAt = max(h.clock.callTime(), 1) // 0 would mean never
	for i := range h.partitions {
		h.dropSurplus(&h.partitions[i])
	}
	return before - h.bytes
}

// dropPassed drops all records that every group has read, also the unsettled ones.
func (h *history) dropPassed() {
	for p := h.nextToDrop(false); p != nil; p = h.nextToDrop(false) {
		h.count(-p.dropSegment())
	}
}

// dropHidden drops the settled records at the start of each first segment. Call it before the history gets a limit,
// because calls would then show these records again.
func (h *history) dropHidden() {
	hidden := make([]stored.Segment, len(h.partitions))
	for i := range h.partitions { // first, because it may find a damaged block
		p := &h.partitions[i]
		hidden[i] = stored.Segment{End: p.firstReadable(), Bytes: p.bytesBelow(p.firstReadable())}
	}
	for i, segment := range hidden {
		p := &h.partitions[i]
		if segment.End > p.oldest() {
			p.segments[0].Bytes -= segment.Bytes
			p.segments = slices.Insert(p.segments, 0, segment)
			h.count(-p.dropSegment())
		}
	}
}

// PauseSurpluses is pauseSurplus for all topics that have a surplus, because a cluster's servers are full (CL-14).
func (r *Replicated) PauseSurpluses() (bytes int64) {
	for _, h := range r.histories() {
		if h.keepsOnlyUnsettled() && h.bytes > h.exemptBytes() {
			bytes += h.pauseSurplus()
		}
	}
	return bytes
}

// firstReadable returns the oldest offset that a group can start at, or the end if there is none.
func (p *partition) firstReadable() int64 {
	// A group may have begun a replay while there was a limit. Until it ends, segments count as a whole (EX-46).
	if p.topic.history.keepsOnlyUnsettled() && p.firstCommitted() >= p.unsettledStart() {
		return p.unsettledStart()
	}
	return p.oldest()
}

// replayEnd returns the offset below which users see records as the past. In a history without limits, the unsettled
// records are an ordinary backlog.
func (p *partition) replayEnd() int64 {
	if p.topic.history.keepsOnlyUnsettled() {
		return p.unsettledStart()
	}
	return p.earliest()
}
