package core

import (
	"iter"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A history must stay within its limits, and must never take the room of new records. So it drops segments for these
// causes (EX-45, EX-46):
//
//	a segment is older than Duration       dropOldSegments
//	the history is larger than MaxBytes    trim
//	it has no limits                       dropUnneeded
//	the broker has reached its max_bytes   budget.evictHistory
//	the disk is full                       Replicated.ShedHistory
//	a replay needs the room                evictForReplay
//
// For example, partition 0 has segments of the periods 1 and 3, and partition 1 has a segment of period 2. A history
// that is too large drops them in the order 1, 2, 3. But if a group has gone back to the oldest record of partition 0,
// the history can drop only the segment of period 2, and may stay too large until that group moves on.
//
// Invariants:
//
//   - Only the first segment of a partition is dropped, so a log has no gaps.
//   - A segment stays until the committed offset of every group has passed it.
//   - All replicas drop the same segments in the same call. So only a broker in memory uses a timer, and names and
//     partition numbers break ties.

// trim drops the segments that exceed a limit and that no group needs (EX-45, EX-46).
func (h *history) trim(now int64) {
	if now >= h.firstExpiry {
		h.dropOldSegments(now)
	} else {
		// The times of calls can go back. This replica alone may have searched at a later time, found that a group
		// needed an expired segment, and scheduled nothing for it.
		h.scheduleExpiry(h.firstExpiry)
	}
	for h.isTooLarge() {
		p := h.nextToDrop(h.HasLimit()) // by the old rule without limits, exempt records go, too
		if p == nil {
			return
		}
		h.count(-p.dropSegment())
		h.CutAt = 0
	}
}

// isTooLarge reports whether the history exceeds MaxBytes. A history without any limit comes here only before
// [Replicated.keepsUnsettled], and is then always too large.
func (h *history) isTooLarge() bool {
	if h.MaxBytes == 0 {
		return !h.HasLimit()
	}
	return h.bytes > h.MaxBytes && h.bytes-h.exemptBytes() > h.MaxBytes // the first test only saves time
}

// dropOldSegments drops the expired segments, and schedules the next expiry. If a group needs an expired segment,
// firstExpiry stays in the past, so the call that moves the group tries again.
func (h *history) dropOldSegments(now int64) {
	h.firstExpiry = base.Never
	if h.Duration == 0 {
		return
	}
	next := int64(base.Never)
	for i := range h.partitions {
		p := &h.partitions[i]
		for range h.expiredSegments(p, now) {
			h.count(-p.dropSegment())
			h.CutAt = 0
		}
		if len(p.segments) == 0 {
			continue
		}
		end := h.expiryOf(&p.segments[0])
		h.firstExpiry = min(h.firstExpiry, end)
		if end > now { // otherwise the segment waits for a group, and a timer would fire again and again
			next = min(next, end)
		}
	}
	h.scheduleExpiry(next)
}

// expiryOf returns when the segment expires. The history must have a Duration.
func (h *history) expiryOf(segment *stored.Segment) int64 {
	return segment.Entered + 1 + h.Duration // the time is rounded down
}

// expiredSegments counts the partition's first segments that have expired, and that no group needs.
func (h *history) expiredSegments(p *partition, now int64) (n int) {
	for ; n < len(p.segments); n++ {
		segment := &p.segments[n]
		if h.expiryOf(segment) > now || !p.isSettled(segment) {
			break
		}
	}
	return n
}

// isSettled reports whether every group has settled the segment's records, also a group that replays them.
func (p *partition) isSettled(segment *stored.Segment) bool {
	if segment.End > min(p.unsettledStart(), p.firstCommitted()) {
		return false
	}
	holdsSegment := func(g *group) bool {
		w := g.window(p.index)
		return w.holdsHistory && w.firstOffset() < segment.End
	}
	return segment.End <= p.firstUnsettled() || !slices.ContainsFunc(p.topic.groupList, holdsSegment)
}

// dropExpired makes up for a late timer. Call it before a change that could keep expired records, such as a seek. A
// replicated broker has called [Replicated.Expire] already. h may be nil.
func (h *history) dropExpired() {
	if h != nil && h.replicated == nil {
		h.dropOldSegments(h.clock.now())
	}
}

// nextToDrop returns the partition with the oldest segment that every group has passed, or nil. With keepsExempt, it
// ignores the segments that have exempt records; see history_unsettled.go.
func (h *history) nextToDrop(keepsExempt bool) (first *partition) {
	for i := range h.partitions {
		p := &h.partitions[i]
		if len(p.segments) == 0 || (first != nil && first.segments[0].Period <= p.segments[0].Period) {
			continue
		}
		if end := p.segments[0].End; end <= p.firstCommitted() && (!keepsExempt || end <= p.exemptStart()) {
			first = p
		}
	}
	return first
}

// scheduleExpiry makes sure that dropOldSegments runs at this time, even if the topic gets no call.
func (h *history) scheduleExpiry(at int64) {
	switch {
	case h.replicated != nil:
		h.replicated.firstHistoryEnd = min(h.replicated.firstHistoryEnd, at)
	case at < h.timerAt:
		h.stopTimer()
		h.timerAt = at
		h.timer = h.startTimer(at)
	}
}

// stopTimer does nothing if h is nil.
func (h *history) stopTimer() {
	if h != nil && h.timer != nil {
		h.timer.Stop()
	}
}

// expireHistories does for a replicated broker what the timers do in memory, and reports whether a segment is gone.
func (r *Replicated) expireHistories() (hasDropped bool) {
	if r.time() < r.firstHistoryEnd {
		return false
	}
	r.firstHistoryEnd = base.Never
	for _, h := range r.histories() {
		before := h.bytes
		h.dropOldSegments(r.time())
		hasDropped = hasDropped || h.bytes < before
	}
	return hasDropped
}

// histories returns the histories of all topics, in no order.
func (r *Replicated) histories() (all []*history) {
	for _, t := range r.Broker.topics.all() {
		if t.history != nil {
			all = append(all, t.history)
		}
	}
	return all
}

// evictHistory drops segments while the histories and the other stored bytes together fill the budget. Call it before a
// new record is published or delayed. b may be nil.
func (b *budget) evictHistory() {
	if b != nil && b.historyBytes > 0 { // mostly false, so only this check is inlined
		b.dropHistories()
	}
}

func (b *budget) dropHistories() {
	for b.usage.all+b.historyBytes >= b.max {
		if _, bytes := dropFromLargest(maps.Keys(b.histories)); bytes == 0 {
			return
		}
	}
}

// dropFromLargest drops a segment of the largest history that can drop one. bytes is 0 if none can.
func dropFromLargest(histories iter.Seq[*history]) (largest *history, bytes int64) {
	var from *partition
	for h := range histories {
		if largest != nil && !h.isLargerThan(largest) {
			continue
		}
		if p := h.nextToDrop(false); p != nil {
			largest = h
			from = p
		}
	}
	if largest == nil {
		return nil, 0
	}
	if largest.replicated.remembersCuts() && !largest.keepsOnlyUnsettled() {
		largest.CutAt = max(largest.clock.callTime(), 1) // 0 would mean never
	}
	bytes = from.dropSegment()
	largest.count(-bytes)
	return largest, bytes
}

func (h *history) isLargerThan(other *history) bool {
	return h.bytes > other.bytes || (h.bytes == other.bytes && h.topicName < other.topicName)
}

// One call of ShedHistory drops this part of all histories, or at least this many bytes.
const (
	shedPart     = 16
	minShedBytes = 64 << 10
)

// ShedHistory drops a part of the histories, because the disk is full (FI-12). It reports whether it could.
func (r *Replicated) ShedHistory() bool {
	return r.ShedBytes(max(r.HistoryBytes()/shedPart, minShedBytes))
}

// HistoryBytes returns the size of all histories.
func (r *Replicated) HistoryBytes() (all int64) {
	for _, h := range r.histories() {
		all += h.bytes
	}
	return all
}

// ShedBytes is ShedHistory for a part of at least this size.
func (r *Replicated) ShedBytes(wanted int64) bool {
	histories := r.histories()
	var shed int64
	for shed < wanted {
		h, bytes := dropFromLargest(slices.Values(histories))
		if bytes == 0 {
			break
		}
		shed += bytes
		if h.keepsOnlyUnsettled() {
			shed += h.pauseSurplus()
		}
	}
	return shed > 0
}
