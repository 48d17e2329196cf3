package pages

import (
	"bytes"
	"sort"
)

// A Table says which pages a checkpoint needs. Snapshots store it. It never changes after its checkpoint.
type Table struct {
	Snapshot
	End         int64        // the number of the next page
	Generations []Generation // sorted
	Lost        []int64      // the sorted pages that count as damaged in every replica
}

// A Generation has the pages that one checkpoint has written.
type Generation struct {
	First int64  // the number of the first page
	Sum   uint64 // see [ID]
	Live  []byte // a bit for each page, which is set if the page is needed
}

func (g *Generation) has(number int64) bool {
	i := number - g.First
	return i/8 < int64(len(g.Live)) && g.Live[i/8]&(1<<(i%8)) != 0
}

func (g *Generation) add(number int64) {
	i := number - g.First
	g.Live[i/8] |= 1 << (i % 8)
}

// generationOf returns the last generation that begins at the page or before it, or an empty one.
func (t *Table) generationOf(number int64) *Generation {
	if i := sort.Search(len(t.Generations), func(i int) bool { return t.Generations[i].First > number }); i > 0 {
		return &t.Generations[i-1]
	}
	return &Generation{First: number}
}

// ID returns the ID of a page that the table needs.
func (t *Table) ID(number int64) ID { return ID{number, t.generationOf(number).Sum} }

// Needs reports whether the table needs the page.
func (t *Table) Needs(id ID) bool {
	g := t.generationOf(id.Number)
	return g.Sum == id.Sum && g.has(id.Number)
}

// HasDropped reports whether neither this checkpoint nor a later one needs the page.
func (t *Table) HasDropped(id ID) bool { return id.Number < t.End && !t.Needs(id) }

// Without returns the pages that t needs, and a later table does not.
func (t *Table) Without(later *Table) (dropped []ID) {
	for _, g := range t.Generations {
		if same := later.generationOf(g.First); same.First == g.First && bytes.Equal(same.Live, g.Live) {
			continue
		}
		for i := range 8 * int64(len(g.Live)) {
			if id := (ID{g.First + i, g.Sum}); g.has(id.Number) && !later.Needs(id) {
				dropped = append(dropped, id)
			}
		}
	}
	return dropped
}
