package block

import (
	"sort"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A Queue is a queue of items in blocks. It has the items with the numbers from First up to, but not
// including, End. Files store this type; see [codec.Level] before you change it.
type Queue struct {
	First, End int64
	Blocks     []Span // the first block may begin before First

	// Freed has the bytes of the first block's items before First; see [Queue.FreeFirst]. In a partition's log, it has
	// the bytes that the limits count for these records, and only a budget or a history keeps it up to date.
	Freed int
}

// A Span is a block of a [Queue].
type Span struct {
	remote.Block
	First int64 // number of its first item
	Count int   // number of items

	// The rest is only for the log of a partition; see [Writer.Describe].
	Bound     int64 `level:"5"` // above the arrival of each record, or 0 if that is unknown
	Timed     bool  `level:"6"` // each record is known to have a time
	Uncounted int   `level:"6"` // bytes of due times, which no limit counts
}

// End returns the number of the first item after the block.
func (s *Span) End() int64 { return s.First + int64(s.Count) }

// Len returns the number of items.
func (q *Queue) Len() int { return int(q.End - q.First) }

// Size returns the number of bytes of the blocks.
func (q *Queue) Size() int64 {
	var size int64
	for i := range q.Blocks {
		size += q.Blocks[i].Size
	}
	return size
}

// SpanOf returns the block that has the item with this number.
func (q *Queue) SpanOf(number int64) *Span {
	return &q.Blocks[sort.Search(len(q.Blocks), func(i int) bool { return q.Blocks[i].End() > number })]
}

// At returns the item with this number.
func (q *Queue) At(from remote.BlockReader, number int64) (string, error) {
	s := q.SpanOf(number)
	content, err := from.Get(s.Block)
	if err != nil {
		return "", err
	}
	return Item(content, s.Count, int(number-s.First)), nil
}

// FreeFirst precedes the removal of the first item, which has this length; see [AddFreed]. It is not for a log.
func (q *Queue) FreeFirst(item int) { q.Freed = AddFreed(q.Freed, q.First == q.Blocks[0].First, item) }

// DropBefore removes the items before this number.
func (q *Queue) DropBefore(number int64) {
	q.First = number
	for len(q.Blocks) > 0 && q.Blocks[0].End() <= number {
		q.Blocks = q.Blocks[1:]
		q.Freed = 0
	}
}

// Extend returns a queue for the new state of a file. It has the items of q, and count new items, which
// appendItem encodes. Extend does not change q.
func (q *Queue) Extend(w *Writer, count int, appendItem func(dst []byte, i int) []byte) Queue {
	kept := q.Blocks
	first := q.End // the first item that is written
	if last := len(kept) - 1; count > 0 && last >= 0 && w.ShouldRewrite(kept[last].Block) {
		first = max(kept[last].First, q.First)
		kept = kept[:last]
	}
	extended := Queue{First: q.First, End: q.End + int64(count), Blocks: make([]Span, 0, len(kept)+1)}
	if len(kept) > 0 && w.Plan.Thins(kept[0].Block, kept[0].First == q.First) {
		extended.Blocks = append(extended.Blocks, q.thinFirst(w)...)
		kept = kept[1:]
	} else if len(kept) > 0 {
		extended.Freed = q.Freed
	}
	for _, s := range kept {
		s.Block = w.Keep(s.Block)
		extended.Blocks = append(extended.Blocks, s)
	}
	rewritten := int(q.End - first)
	extended.Blocks = w.appendSpans(extended.Blocks, first, rewritten+count, func(dst []byte, i int) []byte {
		if i < rewritten {
			return append(dst, Must(q.At(w.From, first+int64(i)))...)
		}
		return appendItem(dst, i-rewritten)
	})
	return extended
}

// thinFirst writes the queue's items of the first block into new blocks, and returns these.
func (q *Queue) thinFirst(w *Writer) []Span {
	return w.appendSpans(nil, q.First, int(q.Blocks[0].End()-q.First), func(dst []byte, i int) []byte {
		item := Must(q.At(w.Plan, q.First+int64(i)))
		w.Plan.Spend(len(item))
		return append(dst, item...)
	})
}

// appendSpans is [Writer.Write] for the items of a queue from the number first on. It appends their blocks to spans.
func (w *Writer) appendSpans(spans []Span, first int64, count int, appendItem func(dst []byte, i int) []byte) []Span {
	span := Span{First: first}
	w.Write(count, func(dst []byte, i int) []byte {
		item := len(dst)
		dst = appendItem(dst, i)
		if w.Describe != nil {
			w.Describe(&span, dst[item:])
		}
		return dst
	}, func(b remote.Block, items int) {
		span.Block = b
		span.Count = items
		spans = append(spans, span)
		span = Span{First: span.End()}
	})
	return spans
}
