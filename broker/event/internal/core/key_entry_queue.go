package core

import (
	"cmp"
	"container/heap"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// An entryQueue has heads that are not in flight, and first the head that is delivered next. Each entry knows its
// place, so an operator can remove any of a million quickly.
type entryQueue []*entry

// add and remove avoid the heap for the only entry, which is the usual case if the workers keep up.
func (q *entryQueue) add(e *entry) {
	q.Push(e)
	if len(*q) > 1 {
		heap.Fix(q, e.place)
	}
}

func (q *entryQueue) remove(e *entry) {
	if len(*q) == 1 {
		q.Pop()
	} else {
		heap.Remove(q, e.place)
	}
}

// due returns when the back-off of the first entry ends, or [base.Never] if the queue is empty.
func (q *entryQueue) due() int64 {
	if len(*q) == 0 {
		return base.Never
	}
	return (*q)[0].Rests
}

// The other methods are those of [heap.Interface].

func (q *entryQueue) Len() int { return len(*q) }

// Less gives the order of EX-23, both for entries in a back-off and for the others.
func (q *entryQueue) Less(i, j int) bool {
	a, b := (*q)[i], (*q)[j]
	return cmp.Or(
		cmp.Compare(a.Rests, b.Rests),
		cmp.Compare(a.Offset, b.Offset),
		cmp.Compare(a.Number, b.Number),
		cmp.Compare(a.partition, b.partition),
	) < 0
}

func (q *entryQueue) Swap(i, j int) {
	entries := *q
	entries[i], entries[j] = entries[j], entries[i]
	entries[i].place = i
	entries[j].place = j
}

func (q *entryQueue) Push(element any) {
	e := element.(*entry)
	e.place = len(*q)
	*q = append(*q, e)
}

func (q *entryQueue) Pop() any { return popLast(q) }
