package core

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// replayLevel is explained at [stored.ReplayLevel].
const replayLevel = stored.ReplayLevel

// A history is the state of [stored.History]. This file lets records enter it, and history_drop.go drops them.
type history struct {
	stored.History       // without its lists, which the partitions have
	bytes          int64 // of all segments

	firstExpiry int64       // the time of no segment is over earlier; it may differ between copies
	timer       *time.Timer // in memory: drops the segments whose time is over; may be nil
	timerAt     int64       // when the timer fires, or base.Never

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
	t.history.dropExpired() // a longer time brings back no record
	if t.history == nil {
		for i := range t.partitions { // first, because it may find a damaged block
			t.partitions[i].resetFreed()
		}
		t.openHistory(stored.History{})
		t.replicated.estimateSegments(len(t.partitions) + 1)
		for i := range t.partitions {
			t.partitions[i].countRetained()
		}
	}
	t.history.Duration = r.Duration.Milliseconds()
	t.history.MaxBytes = r.MaxBytes
	t.history.firstExpiry = 0
	t.history.trim(b.callTime())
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

// boundsHistories reports whether a full disk or the option max_bytes makes histories give way (EX-45, FI-12).
func (b *Broker) boundsHistories() bool {
	return b.replicated.isFile() || b.budget != nil && b.replicated.hasLevel(retriesLevel)
}

// retention returns the limits. h may be nil.
func (h *history) retention() base.Retention {
	if h == nil {
		return base.Retention{}
	}
	return base.Retention{Duration: time.Duration(h.Duration) * time.Millisecond, MaxBytes: h.MaxBytes}
}

func (t *topicState) openHistory(saved stored.History) {
	onTimer := func(t *topicState) {
		if h := t.history; h != nil {
			h.timerAt = base.Never
			h.dropOldSegments(h.clock.now())
		}
	}
	t.history = &history{
		History:    saved,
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

func (t *topicState) closeHistoryIfUnused() {
	if t.history.HasLimit() || t.history.bytes > 0 {
		return
	}
	t.history.stopTimer()
	if t.account.budget != nil {
		delete(t.account.budget.histories, t.history)
	}
	t.history = nil
}

func (h *history) count(bytes int64) {
	h.bytes += bytes
	if h.account.budget != nil {
		h.account.budget.historyBytes += bytes
	}
}

// admit is [partition.trim] for a topic with a history.
func (h *history) admit(p *partition) {
	now := h.clock.callTime()
	passed := p.firstCommitted()
	p.markSettled(now)
	for len(*h.groups) > 0 && p.earliest() < passed {
		h.enter(p, p.nextSegment(passed), now)
		p.markSettled(now)
		h.trim(now) // at once, so that a small history never has long segments
	}
	h.trim(now)
}

// enter moves the earliest retained records into the history, as a new segment or as a part of the last segment.
func (h *history) enter(p *partition, segment stored.Segment, now int64) {
	if h.isPeriodOver(segment.Bytes, now) {
		h.Period = stored.HistoryPeriod{Number: h.Period.Number + 1, Began: now}
	}
	h.Period.Bytes += segment.Bytes
	h.count(segment.Bytes)
	h.account.count(-int(segment.Bytes))
	p.retainedBytes -= segment.Bytes
	if p.unsettled > 0 || h.replicated.hasLevel(replayLevel) {
		p.unsettled += segment.End - p.earliest()
	}
	segment.Entered = now
	segment.Period = h.Period.Number
	if n := len(p.segments); n > 0 && (p.segments[n-1].Period == segment.Period || h.replicated.isDiskFull()) {
		last := &p.segments[n-1]
		segment.Bytes += last.Bytes
		segment.Latest = max(segment.Latest, last.Latest)
		*last = segment
		return
	}
	if len(p.segments) == 0 {
		h.firstExpiry = 0
	}
	p.segments = append(p.segments, segment)
	h.replicated.estimateSegments(1)
}

// isPeriodOver reports whether records with this many bytes begin a new period.
func (h *history) isPeriodOver(bytes, now int64) bool {
	return h.Period.Bytes+bytes > stored.MaxPeriodBytes(h.bytes) ||
		h.Duration != 0 && now > h.Period.Began+h.Duration/stored.PeriodsPerHistory
}
