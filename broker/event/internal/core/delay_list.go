package core

import (
	"slices"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// maxDelayChunk is the most records in a chunk of a delayList.
const maxDelayChunk = 128

// A delayList has delayed records in the order of their times. Unlike in a heap, a page is found without a visit to the
// earlier records. The list is cut into chunks, so that a change shifts few records. No chunk is empty. The zero value
// is an empty list.
type delayList struct {
	chunks [][]*delayedRecord
	count  int
}

// first returns the earliest record, or nil.
func (l *delayList) first() *delayedRecord {
	if l.count == 0 {
		return nil
	}
	return l.chunks[0][0]
}

// firstFrom returns the earliest record from this time on, or nil.
func (l *delayList) firstFrom(from stored.DueTime) *delayedRecord {
	if l.count == 0 {
		return nil
	}
	return l.at(l.search(from))
}

// after returns the record that follows a record of the list, or nil.
func (l *delayList) after(d *delayedRecord) *delayedRecord { return l.at(l.step(l.locate(d))) }

// at returns the record at a place, or nil at the end.
func (l *delayList) at(chunk, index int) *delayedRecord {
	if index == len(l.chunks[chunk]) {
		return nil
	}
	return l.chunks[chunk][index]
}

// step returns the next place.
func (l *delayList) step(chunk, index int) (nextChunk, nextIndex int) {
	if index+1 == len(l.chunks[chunk]) && chunk+1 < len(l.chunks) {
		return chunk + 1, 0
	}
	return chunk, index + 1
}

// locate returns the place of a record of the list.
func (l *delayList) locate(d *delayedRecord) (chunk, index int) {
	chunk, index = l.search(d.Time)
	for l.chunks[chunk][index] != d { // a backup may have several records with one time
		chunk, index = l.step(chunk, index)
	}
	return chunk, index
}

// search returns the place of the earliest record from this time on, or else the end of the last chunk. The list must
// not be empty.
func (l *delayList) search(from stored.DueTime) (chunk, index int) {
	isBefore := func(d *delayedRecord) bool { // faster than Compare
		return d.Time.Due < from.Due || (d.Time.Due == from.Due && d.Time.Number < from.Number)
	}
	endsBefore := func(c []*delayedRecord) bool { return isBefore(c[len(c)-1]) }
	last := len(l.chunks) - 1
	switch { // most records enter at the end, and leave at the beginning
	case endsBefore(l.chunks[last]):
		return last, len(l.chunks[last])
	case !isBefore(l.first()):
		return 0, 0
	}
	chunk = sort.Search(last, func(i int) bool { return !endsBefore(l.chunks[i]) })
	records := l.chunks[chunk]
	return chunk, sort.Search(len(records), func(i int) bool { return !isBefore(records[i]) })
}

func (l *delayList) add(d *delayedRecord) {
	if l.count == 0 {
		*l = delayList{chunks: [][]*delayedRecord{{d}}, count: 1}
		return
	}
	// Behind the records with the same time, so that a restore keeps their order.
	chunk, i := l.search(stored.DueTime{Due: d.Time.Due, Number: d.Time.Number + 1})
	l.count++
	if i == maxDelayChunk { // behind the last chunk, which stays full
		l.chunks = append(l.chunks, append(make([]*delayedRecord, 0, maxDelayChunk), d))
		return
	}
	if full := l.chunks[chunk]; len(full) == maxDelayChunk {
		const half = maxDelayChunk / 2
		l.chunks = slices.Insert(l.chunks, chunk+1, slices.Clone(full[half:]))
		clear(full[half:])
		l.chunks[chunk] = full[:half]
		chunk += i / half
		i %= half
	}
	l.chunks[chunk] = slices.Insert(l.chunks[chunk], i, d)
}

// remove removes a record of the list.
func (l *delayList) remove(d *delayedRecord) {
	chunk, i := l.locate(d)
	l.count--
	l.chunks[chunk] = deleteAt(l.chunks[chunk], i)
	switch records := l.chunks[chunk]; {
	case len(records) == 0:
		l.chunks = deleteAt(l.chunks, chunk)
	case len(records) < cap(records)/8: // after many cancellations
		l.chunks[chunk] = slices.Clone(records)
	}
}

// deleteAt is [slices.Delete] for one item, but shifts nothing for the first.
func deleteAt[T any](items []T, i int) []T {
	if i > 0 {
		return slices.Delete(items, i, i+1)
	}
	clear(items[:1])
	return items[1:]
}

// all yields the records in their order.
func (l *delayList) all(yield func(*delayedRecord) bool) {
	for _, chunk := range l.chunks {
		for _, d := range chunk {
			if !yield(d) {
				return
			}
		}
	}
}

// reorder restores the order after the times have changed.
func (l *delayList) reorder() {
	old := *l
	*l = delayList{}
	for d := range old.all {
		l.add(d)
	}
}
