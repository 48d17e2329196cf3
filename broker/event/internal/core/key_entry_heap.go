package core

import (
	"container/heap"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// An entryHeap has the entries of a window, and first the entry with the lowest offset. A history asks for that offset
// after each settlement, and in an outage a window may have as many entries as the capacity.
type entryHeap []*entry

// lowestOffset returns the lowest offset of the entry and its backlog, without a redelivery, or [base.Never]. It reads
// no block, so that damage in one window holds up no other group.
func (e *entry) lowestOffset() int64 {
	switch b := e.backlog; {
	case !e.Letter:
		return e.Offset
	case b.len() == 0:
		return base.Never
	case b.onDisk.Len() > 0:
		return e.HeldFrom
	default:
		return b.log.At(b.log.Base()).Number
	}
}

// fix follows a change of the entry's record or backlog.
func (h *entryHeap) fix(e *entry) {
	e.lowest = e.lowestOffset()
	if len(*h) > 1 { // a single worker that keeps up has one entry, and need not pay for the heap
		heap.Fix(h, e.index)
	}
}

func (h *entryHeap) remove(e *entry) {
	if e.index == len(*h)-1 {
		h.Pop()
	} else {
		heap.Remove(h, e.index)
	}
}

// below calls visit for the entries whose lowest offset is below this offset, in no order. It reads few other entries.
func (h *entryHeap) below(offset int64, visit func(*entry)) {
	var walk func(i int)
	walk = func(i int) {
		if i < len(*h) && (*h)[i].lowest < offset {
			visit((*h)[i])
			walk(2*i + 1)
			walk(2*i + 2)
		}
	}
	walk(0)
}

// The other methods are those of [heap.Interface].

func (h *entryHeap) Len() int { return len(*h) }

func (h *entryHeap) Less(i, j int) bool { return (*h)[i].lowest < (*h)[j].lowest }

func (h *entryHeap) Swap(i, j int) {
	entries := *h
	entries[i], entries[j] = entries[j], entries[i]
	entries[i].index = i
	entries[j].index = j
}

func (h *entryHeap) Push(element any) {
	e := element.(*entry)
	e.index = len(*h)
	*h = append(*h, e)
}

func (h *entryHeap) Pop() any { return popLast(h) }

// popLast removes the last item of a heap's slice, and clears its place so that the item can be freed.
func popLast[Items ~[]*T, T any](items *Items) *T {
	last := len(*items) - 1
	item := (*items)[last]
	(*items)[last] = nil
	*items = (*items)[:last]
	return item
}
