package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// This file has the methods of partition that only a history or a start by time needs.

// nextPiece describes the earliest retained record. If a seek has passed its block, it may describe the rest of that
// block without reading it, so that the seek is fast, and can pass damage.
func (p *partition) nextPiece(passed int64) stored.Piece {
	t := p.topic
	offset := p.earliest()
	if !p.log.Has(offset) {
		q := p.onDisk
		if q.Freed == 0 { // this reads only if the history was opened within a block, and without a budget
			q.Freed = stored.BytesBefore(t.useBlocks(p.index, 0), q, t.name, p.index)
		}
		span := q.SpanOf(offset)
		isWorthSkipping := span.First == offset && span.Count > 1 && stored.MaxPeriodBytes(t.history.bytes) > 0
		if span.End() <= passed && (isWorthSkipping || t.isAnyQuarantined(p.index)) {
			return stored.Piece{End: span.End(), Bytes: p.retainedBytesOf(span), Latest: base.Never}
		}
	}
	record := p.read(offset)
	return stored.Piece{End: offset + 1, Bytes: int64(record.Size()), Latest: record.Time()}
}

// retainedBytesOf counts the retained records in the block of the earliest one, without reading it.
func (p *partition) retainedBytesOf(span *block.Span) int64 {
	if span.First == p.earliest() {
		return int64(stored.BytesOf(span))
	}
	q := p.onDisk
	bytes := -int64(q.Freed)
	for i := 0; i < len(q.Blocks) && q.Blocks[i].First <= span.First; i++ {
		bytes += int64(stored.BytesOf(&q.Blocks[i]))
	}
	for _, piece := range p.pieces {
		bytes -= piece.Bytes
	}
	return bytes
}

// forgetFreed precedes a new history. Without a budget, [block.Queue.Freed] is out of date; nextPiece counts it anew.
func (p *partition) forgetFreed() {
	if p.onDisk != nil && p.topic.budget == nil {
		p.onDisk.Freed = 0
	}
}

// dropPiece removes the first piece and its records, without reading them. It returns their bytes.
func (p *partition) dropPiece() int64 {
	piece := p.pieces[0]
	p.pieces = p.pieces[1:]
	if q := p.onDisk; q != nil {
		freed := q.Freed + int(piece.Bytes)
		for len(q.Blocks) > 0 && q.Blocks[0].End() <= piece.End {
			freed -= stored.BytesOf(&q.Blocks[0])
			q.DropBefore(q.Blocks[0].End())
		}
		if len(q.Blocks) > 0 {
			q.First = piece.End
			q.Freed = freed
		}
	}
	for p.log.Base() < piece.End {
		p.log.TrimFront()
		p.log.Shrink()
	}
	p.topic.countHistory(-piece.Bytes)
	return piece.Bytes
}

// offsetAt returns the offset of the first record whose time is at least the start, or the end. It reads only the
// blocks and the pieces that may have such a record.
func (p *partition) offsetAt(start int64) int64 {
	switch {
	case start == 0:
		return p.oldest()
	case start == base.End:
		return p.end()
	case p.onDisk != nil:
		blocks := p.topic.useBlocks(p.index, 0)
		if offset, found := stored.FindTime(blocks, p.onDisk, p.topic.name, p.index, start); found {
			return offset
		}
	}
	offset := p.log.Base()
	isFoundBefore := func(limit int64) bool {
		for offset < limit && p.log.At(offset).content().Time() < start {
			offset++
		}
		return offset < limit
	}
	for _, piece := range p.pieces {
		if piece.Latest >= start && isFoundBefore(piece.End) {
			return offset
		}
		offset = max(offset, piece.End)
	}
	isFoundBefore(p.end())
	return offset
}
