package core

import (
	"cmp"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A history keeps the records that every group has acknowledged, so that a group can read them again (EX-44). Without a
// history, the topic deletes these records at once. A topic needs one if it has limits, or a group ordered by key.
//
// Copying each record to a second store would slow down every acknowledgement. So the records stay in their partition's
// log, and only a border moves. The history describes the records before that border in segments. A segment knows its
// size and its age, so the history can drop it without reading a record from the disk.
//
// For example, a partition has the offsets 10 to 17, and its slowest group has the committed offset 15:
//
//	oldest()             earliest()  end()
//	| 10 11 12 | 13 14   | 15 16 17  |
//	| segment  | segment | retained  |
//
// When that group acknowledges 15, the record joins the last segment or begins a new segment, and earliest() becomes
// 16. When the history exceeds its size, it drops 10 to 12 together, and oldest() becomes 13.
//
// Invariants:
//
//   - The segments of a partition cover the offsets from oldest() up to earliest(), in order and without gaps.
//   - A record never returns from the history to the retained records, even if a group seeks back to it.
//   - No group has a committed offset below oldest().
//   - The bytes of a record in the log count either for the topic's account or for the history.
//
// This file lets records enter. history_drop.go drops them, history_unsettled.go and history_without_limits.go have
// the rules for order by key, and history_replay.go has the rules for a group that reads the past.
type history struct {
	stored.History       // its fields Partitions and Open are nil, because each partition has its own part
	bytes          int64 // the sum over the segments of all partitions

	estimated []int // by partition: the number of segments that [Replicated.Estimate] has counted

	// No segment expires before firstExpiry. It may be too early, and may differ between replicas, because it only
	// saves searches. Set it to 0 to make the next trim search.
	firstExpiry int64

	timer   *time.Timer // in memory: drops the expired segments; may be nil
	timerAt int64       // when the timer fires, or base.Never

	// What it needs of its topic and its broker. These fields never change.
	topicName  string
	partitions []partition
	groups     *groupList
	limits     *topicLimits
	account    *account
	clock      *clock
	replicated *Replicated                // nil in memory
	startTimer func(at int64) *time.Timer // in memory: calls dropOldSegments at this time, under the topic's lock
}

// Retain sets the limits of the topic's history, and reports whether they have changed (EX-44).
func (b *Broker) Retain(topic string, r base.Retention) (bool, error) {
	if err := cmp.Or(b.CheckOpen(), b.checkRetention(r)); err != nil {
		return false, err
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return false, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	r.Duration = time.Duration(base.Milliseconds(r.Duration)) * time.Millisecond
	if r == t.history.retention() {
		return false, nil
	}
	t.history.dropExpired() // first, because a longer duration must bring back no expired record
	if t.history.keepsOnlyUnsettled() {
		t.history.dropHidden()
	}
	if t.history == nil {
		t.beginHistory()
		t.replicated.estimateSegments(len(t.partitions) + 1)
	}
	if t.replicated.keepsUnsettled() && (!t.history.HasLimit() || r == base.Retention{}) {
		t.history.CutAt = 0 // it has another meaning without limits
	}
	t.history.Duration = r.Duration.Milliseconds()
	t.history.MaxBytes = r.MaxBytes
	t.history.firstExpiry = 0
	if t.history.keepsOnlyUnsettled() {
		for i := range t.partitions {
			t.history.admitUnsettled(&t.partitions[i])
		}
	} else {
		t.history.trim(b.callTime())
	}
	t.closeHistoryIfUnused()
	if t.groupList.replayed() != 0 {
		t.publishWaiting() // a larger history has more room for a replay
	}
	return true, nil
}

func (b *Broker) checkRetention(r base.Retention) error {
	if err := base.CheckDelay("duration", r.Duration); err != nil {
		return err
	}
	switch {
	case r.MaxBytes < 0:
		return base.Invalid("max_bytes", "%d is negative", r.MaxBytes)
	case r.MaxBytes == 0 && r.Duration != 0 && !b.boundsHistories():
		return base.Invalid("max_bytes", "is missing; outside a file, a history needs a limit of bytes")
	}
	return nil
}

// boundsHistories reports whether a full disk or the option max_bytes limits the size of histories (EX-45, FI-12).
func (b *Broker) boundsHistories() bool {
	return b.replicated.isFile() || (b.budget != nil && b.replicated.budgetBoundsHistories())
}

// retention returns the limits. h may be nil.
func (h *history) retention() base.Retention {
	if h == nil {
		return base.Retention{}
	}
	return base.Retention{Duration: time.Duration(h.Duration) * time.Millisecond, MaxBytes: h.MaxBytes}
}

// beginHistory gives the topic an empty history without limits.
func (t *topicState) beginHistory() {
	for i := range t.partitions { // first, because it may find a damaged block
		t.partitions[i].resetFreed()
	}
	t.openHistory(stored.History{})
	for i := range t.partitions {
		t.partitions[i].countRetained()
	}
}

// openHistory gives the topic a history. saved is the zero value for a new history.
func (t *topicState) openHistory(saved stored.History) {
	onTimer := func(t *topicState) {
		if h := t.history; h != nil {
			h.timerAt = base.Never
			h.dropOldSegments(h.clock.now())
		}
	}
	t.history = &history{
		History:    saved,
		estimated:  make([]int, len(t.partitions)),
		timerAt:    base.Never,
		topicName:  t.name,
		partitions: t.partitions,
		groups:     &t.groupList,
		limits:     &t.topicLimits,
		account:    &t.account,
		clock:      &t.broker.clock,
		replicated: t.replicated,
		startTimer: func(at int64) *time.Timer { return t.startTimer(at, onTimer) },
	}
	// The partitions own their segments and counts from now on. A second copy would become stale.
	t.history.Partitions = nil
	t.history.Open = nil
	for i, segments := range saved.Partitions {
		t.partitions[i].segments = segments
	}
	for i, unsettled := range saved.Open {
		t.partitions[i].unsettled = unsettled
	}
	if t.account.budget != nil {
		t.account.budget.histories[t.history] = true
	}
	t.history.count(saved.Size())
}

// closeHistoryIfUnused removes a history without limits once it is empty. Until then, a group still needs its records.
// It stays for a group ordered by key, which would begin it again with its next record.
func (t *topicState) closeHistoryIfUnused() {
	if t.history.HasLimit() || t.history.bytes > 0 || (t.groupIndex.byKey > 0 && t.replicated.keepsUnsettled()) {
		return
	}
	t.history.stopTimer()
	if t.account.budget != nil {
		delete(t.account.budget.histories, t.history)
	}
	t.history = nil
}

// count adds to the size of the history, also in the budget.
func (h *history) count(bytes int64) {
	h.bytes += bytes
	if h.account.budget != nil {
		h.account.budget.historyBytes += bytes
	}
}

// admit lets the partition's records enter that every group has acknowledged, and then enforces the limits. Call it
// whenever a group has moved in the partition, also if no record can enter, because a segment may have waited for that.
func (h *history) admit(p *partition) {
	if h.keepsOnlyUnsettled() {
		h.admitUnsettled(p)
		return
	}
	now := h.clock.callTime()
	passed := p.firstCommitted()
	p.markSettled(now)
	// A topic without groups keeps its retained records (EB-14).
	for len(*h.groups) > 0 && p.earliest() < passed {
		h.enter(p, p.nextSegment(passed, 0), now)
		p.markSettled(now)
		h.trim(now) // at once, so that a small history never has long segments
	}
	h.trim(now)
}

// spareSegments is the least number of segments by which the array of a partition grows.
const spareSegments = 32

// enter moves the earliest retained records into the history, as a new segment or as a part of the last segment.
func (h *history) enter(p *partition, segment stored.Segment, now int64) {
	if h.isPeriodOver(segment.Bytes, now) {
		h.Period = stored.HistoryPeriod{Number: h.Period.Number + 1, Began: now}
	}
	h.Period.Bytes += segment.Bytes
	h.count(segment.Bytes)
	h.account.count(-int(segment.Bytes))
	p.retainedBytes -= segment.Bytes
	// Records enter as unsettled, and markSettled then checks them. A call of an earlier level skips that state,
	// unless an earlier record has it, because the unsettled records must be the last of the history.
	if p.unsettled > 0 || h.replicated.historyWaitsForWindows() {
		p.unsettled += segment.End - p.earliest()
	}
	segment.Entered = now
	segment.Period = h.Period.Number
	// On a full disk the last segment grows beyond its period, because a new segment would need room.
	if n := len(p.segments); n > 0 && (p.segments[n-1].Period == segment.Period || h.replicated.isDiskFull()) {
		last := &p.segments[n-1]
		segment.Bytes += last.Bytes
		segment.Latest = max(segment.Latest, last.Latest)
		*last = segment
		return
	}
	if len(p.segments) == 0 { // firstExpiry covers only the partitions that had a segment
		h.firstExpiry = 0
	}
	if len(p.segments) == cap(p.segments) { // dropSegment uses up the array, so a short list would often be copied
		p.segments = slices.Grow(p.segments, spareSegments)
	}
	p.segments = append(p.segments, segment)
	// Segments come and go with each record, so a file reserves disk only for the most that the partition has had.
	if n := len(p.segments); n > h.estimated[p.index] {
		h.replicated.estimateSegments(n - h.estimated[p.index])
		h.estimated[p.index] = n
	}
}

// isPeriodOver reports whether records with this many bytes begin a new [stored.HistoryPeriod].
func (h *history) isPeriodOver(bytes, now int64) bool {
	return h.Period.Bytes+bytes > stored.MaxPeriodBytes(h.bytes) ||
		(h.Duration != 0 && now > h.Period.Began+h.Duration/stored.PeriodsPerHistory)
}
