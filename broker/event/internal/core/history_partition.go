package core

import (
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// This file has the methods of partition that only a [history] needs. A history counts bytes, but most records of a
// file are in blocks, which are slow to read and may be damaged. So these methods derive sizes from the totals of
// blocks and segments where they can. For example, if a block has 1,000 bytes of records, of which 100 are dropped and
// 300 are in segments, then 600 are retained. [block.Queue.Freed] has the dropped bytes of the first block.

// nextSegment returns a segment for the earliest retained record. passed is the lowest committed offset. If all groups
// have passed the block of that record, the segment may cover the rest of the block without reading it. So a long seek
// is fast, and can pass damage. The caller drops the records below droppedBelow at once.
func (p *partition) nextSegment(passed, droppedBelow int64) stored.Segment {
	t := p.topic
	offset := p.earliest()
	if !p.log.Has(offset) {
		q := p.onDisk
		if q.Freed == 0 { // this reads only if the history was opened within a block, and without a budget
			q.Freed = stored.BytesBefore(p.useBlocks(0), q, t.name, p.index)
			p.retainedBytes -= int64(q.Freed)
		}
		span := q.SpanOf(offset)
		// A skipped block has no known arrivals, and is dropped whole. A small history must be exact (EX-46).
		isWorthSkipping := span.First == offset && span.Count > 1 && stored.MaxPeriodBytes(t.history.bytes) > 0
		isDropped := span.End() <= droppedBelow
		if span.End() <= passed && (isWorthSkipping || isDropped || t.groupList.isAnyQuarantined(p.index)) {
			return stored.Segment{End: span.End(), Bytes: p.retainedBytesOf(span), Latest: base.Never}
		}
	}
	record := p.read(offset)
	return stored.Segment{End: offset + 1, Bytes: int64(record.Size()), Latest: record.Arrival()}
}

// retainedBytesOf returns the bytes of the retained records in the block that has the earliest retained record. It
// reads no block.
func (p *partition) retainedBytesOf(span *block.Span) int64 {
	if span.First == p.earliest() {
		return int64(stored.BytesOf(span))
	}
	q := p.onDisk
	bytes := -int64(q.Freed)
	for i := 0; i < len(q.Blocks) && q.Blocks[i].First <= span.First; i++ {
		bytes += int64(stored.BytesOf(&q.Blocks[i]))
	}
	return bytes - stored.SegmentBytes(p.segments)
}

// bytesBelow returns the bytes of the history's records below the offset end. It reads at most one block.
func (p *partition) bytesBelow(end int64) int64 {
	bytes, offset := 0, p.oldest()
	if q := p.onDisk; q != nil && len(q.Blocks) > 0 && q.Blocks[0].End() <= end {
		bytes = -q.Freed
		for i := 0; i < len(q.Blocks) && q.Blocks[i].End() <= end; i++ {
			bytes += stored.BytesOf(&q.Blocks[i])
			offset = q.Blocks[i].End()
		}
	}
	for ; offset < end; offset++ {
		bytes += p.read(offset).Size()
	}
	return int64(bytes)
}

// resetFreed prepares [block.Queue.Freed] for a new history, because only a budget or a history keeps it up to date.
// Counting it reads a block, so that is usually left to nextSegment. But a replay may need retainedBytes before a
// record enters the history (EX-50), so resetFreed counts at once if a replay is possible.
func (p *partition) resetFreed() {
	t := p.topic
	if p.onDisk == nil || t.account.budget != nil {
		return
	}
	p.onDisk.Freed = 0
	replayed := t.groupList.replayed()
	if (replayed&base.Bit(p.index) != 0 || p.retained() > t.capacity) && t.replicated.makesRoomForReplays() {
		p.onDisk.Freed = stored.BytesBefore(p.useBlocks(0), p.onDisk, t.name, p.index)
	}
}

// countRetained sets retainedBytes if the topic has a history. It reads no block.
func (p *partition) countRetained() {
	if p.topic.history == nil {
		return
	}
	var bytes int
	for offset := p.log.Base(); offset < p.end(); offset++ {
		bytes += p.log.At(offset).content().Size()
	}
	if q := p.onDisk; q != nil {
		for i := range q.Blocks {
			bytes += stored.BytesOf(&q.Blocks[i])
		}
		bytes -= q.Freed
	}
	p.retainedBytes = int64(bytes) - stored.SegmentBytes(p.segments)
}

// segmentAt returns the index of the segment that has the offset. It returns the number of segments for a later offset.
func (p *partition) segmentAt(offset int64) int {
	return sort.Search(len(p.segments), func(i int) bool { return p.segments[i].End > offset })
}

// startOf returns the offset at which the segment with this index begins, or at which the next segment would.
func (p *partition) startOf(segment int) int64 {
	if segment == 0 {
		return p.oldest()
	}
	return p.segments[segment-1].End
}

// dropSegment removes the first segment and its records, without reading them. It returns their bytes, which
// the history must no longer count.
func (p *partition) dropSegment() int64 {
	segment := p.segments[0]
	if len(p.segments) == 1 {
		p.segments = p.segments[:0] // keeps the array; otherwise a group that keeps up would allocate for each record
	} else {
		p.segments = p.segments[1:]
	}
	if q := p.onDisk; q != nil {
		freed := q.Freed + int(segment.Bytes)
		for len(q.Blocks) > 0 && q.Blocks[0].End() <= segment.End {
			freed -= stored.BytesOf(&q.Blocks[0])
			q.DropBefore(q.Blocks[0].End())
		}
		if len(q.Blocks) > 0 {
			q.First = segment.End
			q.Freed = freed
		}
	}
	for p.log.Base() < segment.End {
		p.log.TrimFront()
		p.log.Shrink()
	}
	p.unsettled = min(p.unsettled, p.earliest()-p.oldest())
	return segment.Bytes
}
