package pages

import (
	"slices"
)

const (
	// intactRun is the number of intact pages in a row that ends the search around a lost one.
	intactRun = 8
	// maxReturns is the number of lost pages that must be back before all listed ones count as back.
	maxReturns = 256
)

// Recheck switches to [Marking], and decides anew which pages are lost. listed has the names of all stored pages. It
// reports whether a lost page is back. It looks beyond the suspects, because each further loss would stop the cluster
// once more.
func (r *Reader) Recheck(listed []string, suspects ...int64) (hasReturned bool) {
	r.Mode = Marking
	wereLost := r.lost
	r.lost = nil
	slices.Sort(listed)
	needed := r.table.Without(&Table{})
	for _, id := range needed {
		if _, isListed := slices.BinarySearch(listed, id.String()); !isListed {
			r.check(id)
		}
	}
	returns := 0
	for _, number := range wereLost {
		if returns < maxReturns && r.check(r.table.ID(number)) {
			returns++
		}
	}
	for i, id := range needed {
		if slices.Contains(suspects, id.Number) && !r.check(id) {
			r.checkNeighbours(needed, i, 1) // a server keeps many pages in one file
			r.checkNeighbours(needed, i, -1)
		}
	}
	return returns > 0
}

func (r *Reader) checkNeighbours(ids []ID, i, step int) {
	for intact := 0; intact < intactRun && 0 <= i && i < len(ids); i += step {
		intact++
		if !r.check(ids[i]) {
			intact = 0
		}
	}
}

// check reports whether the page can be read. It pins a copy from the cache, so that the page gets stored again.
func (r *Reader) check(id ID) bool {
	if data := r.Cache.Find(id); data != nil {
		r.pinned[id] = data
	}
	_, err := r.page(id.Number)
	return err == nil
}
