package snapshot

import (
	"cmp"
	"iter"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// bufferBytes is the approximate memory for reordering the items of blocks.
const bufferBytes = 16 << 20

// A merger merges sorted lists. It holds the next items of each list itself, because with many lists a cache would
// drop each block between two of its items. It reads a part of a list only when its first item is the next.
type merger[T any] struct {
	compare func(a, b T) int
	cursors pqueue.Queue[*cursor[T]]
	open    int // the number of cursors that hold items
}

// A cursor is the rest of a list of a [merger].
type cursor[T any] struct {
	merger *merger[T]
	rank   int
	next   T   // compares like the next item
	items  []T // that were read
	unread *listPart[T]
}

// A listPart is the unread part of a list of a [merger].
type listPart[T any] struct {
	first T                                     // compares like its first item
	read  func() (items []T, rest *listPart[T]) // returns at least one item; rest is nil at the end
}

// Before implements [pqueue.Element].
func (c *cursor[T]) Before(other *cursor[T]) bool {
	return cmp.Or(c.merger.compare(c.next, other.next), c.rank-other.rank) < 0
}

// newMerger returns a merger with a first list.
func newMerger[T any](inMemory []T, compare func(a, b T) int) *merger[T] {
	m := &merger[T]{compare: compare}
	if len(inMemory) > 0 {
		m.add(&listPart[T]{inMemory[0], func() ([]T, *listPart[T]) { return inMemory, nil }})
	}
	return m
}

// add adds a list, which may be nil. Its items follow the equal items of earlier lists.
func (m *merger[T]) add(list *listPart[T]) {
	if list != nil {
		m.cursors.Add(&cursor[T]{merger: m, rank: len(m.cursors), next: list.first, unread: list})
	}
}

// all yields the items, and uses up the merger.
func (m *merger[T]) all(yield func(T) bool) {
	for len(m.cursors) > 0 {
		c := m.cursors[0]
		if c.items == nil {
			m.open++
			c.items, c.unread = c.unread.read()
		}
		if !yield(c.items[0]) {
			return
		}
		if c.items = c.items[1:]; len(c.items) > 0 {
			c.next = c.items[0]
		} else {
			m.open--
			c.items = nil
			if c.unread == nil {
				m.cursors.RemoveFirst()
				continue
			}
			c.next = c.unread.first
		}
		m.cursors.ReorderFirst()
	}
}

// sortedDelayed yields the delayed records of the partition in their order. The runs that overlap share a buffer of
// about this many bytes.
func (r *topicReader) sortedDelayed(partition, buffer int) iter.Seq[stored.Delayed] {
	return func(yield func(stored.Delayed) bool) {
		q := &r.topic.Delays.Partitions[partition]
		m := newMerger(q.Records, stored.CompareDelayed)
		for i := range q.Runs {
			run := &runReader{&q.Runs[i], r.from, func() int { return buffer / m.open }}
			for number := run.Records.First; number < run.Records.End; number = run.SkipCancelled(number + 1) {
				time := run.Read(r.from, number).Time
				if time.Due > 1 {
					m.add(run.part(time, number, run.Records.End))
					break
				}
				m.add(run.part(time, number, number+1)) // records that a clock has moved to 1970 have a new order
			}
		}
		m.all(yield)
	}
}

// A runReader reads a run of delayed records for a [merger].
type runReader struct {
	*stored.Run
	from  remote.BlockReader
	share func() int // returns the bytes that it may hold now
}

// part returns the records from this number up to, but not including, end. The first has this time.
func (r *runReader) part(time stored.DueTime, number, end int64) *listPart[stored.Delayed] {
	const readsPerBlock = 4 // at most, even if that exceeds the share
	read := func() (records []stored.Delayed, rest *listPart[stored.Delayed]) {
		span := r.Records.SpanOf(number)
		room := max(r.share(), int(span.Size)/readsPerBlock+1)
		for ; number < min(end, span.End()) && room > 0; number = r.SkipCancelled(number + 1) {
			d := r.Read(r.from, number)
			d.Record.Text = strings.Clone(d.Record.Text) // otherwise it would keep the whole block
			records = append(records, d)
			room -= len(d.Record.Text) + stored.MovedItemOverhead
		}
		if number < end {
			rest = r.part(r.TimeOf(r.from, number), number, end)
		}
		return records, rest
	}
	return &listPart[stored.Delayed]{stored.Delayed{Time: time}, read}
}

// idsIn returns the ids in these blocks of a run, or nil if the list is empty.
func idsIn(blocks []stored.IDBlock, from remote.BlockReader) *listPart[stored.ID] {
	if len(blocks) == 0 {
		return nil
	}
	return &listPart[stored.ID]{stored.ID{Hash: blocks[0].First}, func() ([]stored.ID, *listPart[stored.ID]) {
		return blocks[0].AppendIDs(make([]stored.ID, 0, blocks[0].Len()), from), idsIn(blocks[1:], from)
	}}
}
