package pages

import (
	"bytes"
	"sort"
)

// A Table says which pages a checkpoint needs. Snapshots store it. It never changes after its checkpoint.
type Table struct {
	Snapshot
	End      int64     // the number of the next page
	Segments []Segment // sorted
	Lost     []int64   // the sorted pages that count as damaged in every replica
}

// A Segment has the pages that one checkpoint has written.
type Segment struct {
	First int64  // the number of the first page
	Sum   uint64 // see [ID]
	Live  []byte // a bit for each page, which is set if the page is needed
}

func (s *Segment) has(number int64) bool {
	i := number - s.First
	return i/8 < int64(len(s.Live)) && s.Live[i/8]&(1<<(i%8)) != 0
}

func (s *Segment) add(number int64) {
	i := number - s.First
	s.Live[i/8] |= 1 << (i % 8)
}

// segmentOf returns the last segment that begins at the page or before it, or an empty one.
func (t *Table) segmentOf(number int64) *Segment {
	if i := sort.Search(len(t.Segments), func(i int) bool { return t.Segments[i].First > number }); i > 0 {
		return &t.Segments[i-1]
	}
	return &Segment{First: number}
}

// ID returns the ID of a page that the table needs.
func (t *Table) ID(number int64) ID { return ID{number, t.segmentOf(number).Sum} }

// Needs reports whether the table needs the page.
func (t *Table) Needs(id ID) bool {
	s := t.segmentOf(id.Number)
	return s.Sum == id.Sum && s.has(id.Number)
}

// HasDropped reports whether neither this checkpoint nor a later one needs the page.
func (t *Table) HasDropped(id ID) bool { return id.Number < t.End && !t.Needs(id) }

// Without returns the pages that t needs, and a later table does not.
func (t *Table) Without(later *Table) (dropped []ID) {
	for _, s := range t.Segments {
		if same := later.segmentOf(s.First); same.First == s.First && bytes.Equal(same.Live, s.Live) {
			continue
		}
		for i := range 8 * int64(len(s.Live)) {
			if id := (ID{s.First + i, s.Sum}); s.has(id.Number) && !later.Needs(id) {
				dropped = append(dropped, id)
			}
		}
	}
	return dropped
}
