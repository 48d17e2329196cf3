package core

import (
	"iter"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// trim drops the segments that exceed a limit and that no group needs (EX-45, EX-46).
func (h *history) trim(now int64) {
	if now >= h.firstExpiry {
		h.dropOldSegments(now)
	} else { // only this copy may have seen a later time, and found that a group needed the segment
		h.scheduleExpiry(h.firstExpiry)
	}
	for h.isTooLarge() {
		p := h.nextToDrop(h.HasLimit())
		if p == nil {
			return
		}
		h.count(-p.dropSegment())
		h.CutAt = 0
	}
}

func (h *history) isTooLarge() bool {
	if h.MaxBytes == 0 {
		return !h.HasLimit()
	}
	return h.bytes > h.MaxBytes && h.bytes-h.exemptBytes() > h.MaxBytes // the first test only saves time
}

// dropOldSegments drops the segments whose time is over, and makes sure that it is called again in time. If a group
// needs such a segment, firstExpiry stays in the past, so the call that moves the group comes here again.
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
		if end > now {
			next = min(next, end)
		}
	}
	h.scheduleExpiry(next)
}

// expiryOf returns when the time of the segment is over. The history must have a Duration.
func (h *history) expiryOf(segment *stored.Segment) int64 {
	return segment.Entered + 1 + h.Duration // the time is rounded down
}

// expiredSegments returns the number of the first segments whose time is over, and that no group needs.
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
	for _, g := range p.topic.groupList {
		w := g.window(p.index)
		if g.committed[p.index] < segment.End || w.holdsHistory && w.firstOffset() < segment.End {
			return false
		}
	}
	return segment.End <= p.unsettledStart()
}

// dropExpired precedes a call that may keep records of the history. In memory, the timer may be late; a replicated
// broker has called Expire.
func (h *history) dropExpired() {
	if h != nil && h.replicated == nil {
		h.dropOldSegments(h.clock.now())
	}
}

// nextToDrop returns the partition whose first segment has entered first, of the segments that no group needs, or nil.
// With keepsExempt, it also keeps the segments that have unsettled records.
func (h *history) nextToDrop(keepsExempt bool) (first *partition) {
	for i := range h.partitions {
		p := &h.partitions[i]
		if len(p.segments) == 0 || first != nil && first.segments[0].Period <= p.segments[0].Period {
			continue
		}
		if end := p.segments[0].End; end <= p.firstCommitted() && (!keepsExempt || end <= p.exemptStart()) {
			first = p
		}
	}
	return first
}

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

// giveWay precedes each new record. It keeps the histories from exceeding the budget. b may be nil.
func (b *budget) giveWay() {
	if b != nil && b.historyBytes > 0 { // mostly false, so only this check is inlined
		b.dropHistories()
	}
}

func (b *budget) dropHistories() {
	for b.usage.all+b.historyBytes >= b.max {
		if dropFromLargest(maps.Keys(b.histories)) == 0 {
			return
		}
	}
}

// dropFromLargest drops a segment of the largest history that can drop one, and returns its bytes, or 0.
func dropFromLargest(histories iter.Seq[*history]) int64 {
	var largest *history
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
		return 0
	}
	if largest.replicated.hasLevel(replayLevel) {
		largest.CutAt = max(largest.clock.callTime(), 1)
	}
	bytes := from.dropSegment()
	largest.count(-bytes)
	return bytes
}

func (h *history) isLargerThan(other *history) bool {
	return h.bytes > other.bytes || h.bytes == other.bytes && h.topicName < other.topicName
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
		bytes := dropFromLargest(slices.Values(histories))
		if bytes == 0 {
			break
		}
		shed += bytes
	}
	return shed > 0
}
