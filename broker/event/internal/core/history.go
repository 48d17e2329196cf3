package core

import (
	"cmp"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// replayLevel is the level from which a history waits for the records of windows, makes room for a replay, knows when
// delayed records were due, and notes that it was cut short.
const replayLevel codec.Level = 6

// A history is the state of [stored.History]. This file lets records enter it, and history_drop.go drops them.
type history struct {
	stored.History
	bytes int64 // of all pieces

	firstEnd int64       // the time of no piece is over earlier; it may differ between copies
	timer    *time.Timer // in memory: drops the pieces whose time is over; may be nil
	timerAt  int64       // when the timer fires, or base.Never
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
	if t.history == nil {
		t.openHistory(stored.History{Partitions: make([][]stored.Piece, len(t.partitions))})
		t.replicated.estimatePieces(len(t.partitions) + 1)
		for i := 0; t.budget == nil && i < len(t.onDisk); i++ {
			t.onDisk[i].Freed = 0 // it may be out of date; nextPiece counts it
		}
	}
	t.history.Duration = r.Duration.Milliseconds()
	t.history.MaxBytes = r.MaxBytes
	t.history.firstEnd = 0
	t.trimHistory(b.callTime())
	t.closeHistoryIfUnused()
	return true, nil
}

func (b *Broker) checkRetention(r base.Retention) error {
	if err := base.CheckDelay("duration", r.Duration); err != nil {
		return err
	}
	switch {
	case r.MaxBytes < 0:
		return base.Invalid("max_bytes", "%d is negative", r.MaxBytes)
	case r.MaxBytes == 0 && r.Duration != 0 && !b.replicated.isFile():
		return base.Invalid("max_bytes", "is missing; the history is in memory unless the broker is in a file")
	}
	return nil
}

// retention returns the limits. h may be nil.
func (h *history) retention() base.Retention {
	if h == nil {
		return base.Retention{}
	}
	return base.Retention{Duration: time.Duration(h.Duration) * time.Millisecond, MaxBytes: h.MaxBytes}
}

// pieces returns those of the partition. h may be nil.
func (h *history) pieces(partition int) []stored.Piece {
	if h == nil {
		return nil
	}
	return h.Partitions[partition]
}

func (t *topicState) openHistory(saved stored.History) {
	t.history = &history{History: saved, timerAt: base.Never}
	if t.budget != nil {
		t.budget.histories[t] = true
	}
	t.countHistory(saved.Size())
}

func (t *topicState) closeHistoryIfUnused() {
	if t.history.HasLimit() || t.history.bytes > 0 {
		return
	}
	t.history.stopTimer()
	t.history = nil
	if t.budget != nil {
		delete(t.budget.histories, t)
	}
}

func (t *topicState) countHistory(bytes int64) {
	t.history.bytes += bytes
	if t.budget != nil {
		t.budget.historyBytes += bytes
	}
}

// trimToHistory is trim for a topic with a history.
func (t *topicState) trimToHistory(partition int) {
	now := t.broker.callTime()
	passed := t.firstCommitted(partition)
	for len(t.groups) > 0 && t.earliest(partition) < passed {
		next := t.nextPiece(partition, passed)
		t.count(-int(next.Bytes))
		t.enterHistory(partition, next, now)
		t.trimHistory(now) // at once, so that a small history never has long pieces
	}
	t.trimHistory(now)
	t.closeHistoryIfUnused()
}

// firstCommitted returns the lowest committed offset of the partition, or its end if the topic has no groups.
func (t *topicState) firstCommitted(partition int) int64 {
	first := t.partitions[partition].log.Next()
	for _, g := range t.groups {
		first = min(first, g.committed[partition])
	}
	return first
}

// nextPiece describes the earliest retained record. If a seek has passed its block, it may describe the rest of that
// block without reading it, so that the seek is fast, and can pass damage.
func (t *topicState) nextPiece(partition int, passed int64) stored.Piece {
	offset := t.earliest(partition)
	if !t.partitions[partition].log.Has(offset) {
		q := &t.onDisk[partition]
		if q.Freed == 0 { // this reads only if the history was opened within a block, and without a budget
			q.Freed = stored.BytesBefore(t.useBlocks(partition, 0), q, t.name, partition)
		}
		span := q.SpanOf(offset)
		isWorthSkipping := span.First == offset && span.Count > 1 && stored.MaxPeriodBytes(t.history.bytes) > 0
		if span.End() <= passed && (isWorthSkipping || t.isAnyQuarantined(partition)) {
			return stored.Piece{End: span.End(), Bytes: t.retainedBytesOf(partition, span), Latest: base.Never}
		}
	}
	record := t.readRecord(partition, offset)
	return stored.Piece{End: offset + 1, Bytes: int64(record.Size()), Latest: record.Time()}
}

// retainedBytesOf counts the retained records in the block of the earliest one, without reading it.
func (t *topicState) retainedBytesOf(partition int, span *block.Span) int64 {
	if span.First == t.earliest(partition) {
		return int64(stored.BytesOf(span))
	}
	q := &t.onDisk[partition]
	bytes := -int64(q.Freed)
	for i := 0; i < len(q.Blocks) && q.Blocks[i].First <= span.First; i++ {
		bytes += int64(stored.BytesOf(&q.Blocks[i]))
	}
	for _, p := range t.history.Partitions[partition] {
		bytes -= p.Bytes
	}
	return bytes
}

// enterHistory adds the piece, or joins it to the partition's last piece.
func (t *topicState) enterHistory(partition int, p stored.Piece, now int64) {
	h := t.history
	if h.isPeriodOver(p.Bytes, now) {
		h.Period = stored.HistoryPeriod{Number: h.Period.Number + 1, Began: now}
	}
	h.Period.Bytes += p.Bytes
	t.countHistory(p.Bytes)
	p.Entered = now
	p.Period = h.Period.Number
	pieces := h.Partitions[partition]
	if last := len(pieces) - 1; last >= 0 && (pieces[last].Period == p.Period || t.replicated.isDiskFull()) {
		p.Bytes += pieces[last].Bytes
		p.Latest = max(p.Latest, pieces[last].Latest)
		pieces[last] = p
		return
	}
	h.Partitions[partition] = append(pieces, p)
	if len(pieces) == 0 {
		h.firstEnd = 0
	}
	t.replicated.estimatePieces(1)
}

// isPeriodOver reports whether records with this many bytes begin a new period.
func (h *history) isPeriodOver(bytes, now int64) bool {
	return h.Period.Bytes+bytes > stored.MaxPeriodBytes(h.bytes) ||
		h.Duration != 0 && now > h.Period.Began+h.Duration/stored.PeriodsPerHistory
}

// HasHistory reports whether the partition has a record in the history.
func (v View) HasHistory(partition int) bool { return len(v.topic.history.pieces(partition)) > 0 }

// HistoryCutAt returns when a full disk or broker has last dropped records that the history would still have, or the
// zero time.
func (v View) HistoryCutAt() time.Time {
	h := v.topic.history
	if h == nil || h.CutAt == 0 || h.Duration != 0 && v.topic.broker.callTime() > h.CutAt+h.Duration {
		return time.Time{}
	}
	return time.UnixMilli(h.CutAt)
}

// History sums up the topic's history (EX-48).
func (v View) History() base.History {
	t := v.topic
	limits := t.history.retention()
	sum := base.History{Duration: limits.Duration, MaxBytes: limits.MaxBytes}
	if t.history != nil {
		sum.Bytes = t.history.bytes
	}
	for i := range t.partitions {
		sum.Oldest = append(sum.Oldest, t.oldest(i))
		sum.Records += t.earliest(i) - t.oldest(i)
	}
	return sum
}
