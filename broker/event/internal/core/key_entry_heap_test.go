package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEntryHeap_OrdersTwoEntries(t *testing.T) {
	var h entryHeap
	for _, offset := range []int64{2, 1} {
		e := &entry{}
		e.Offset = offset
		h.Push(e)
		h.fix(e)
	}
	assert.EqualValues(t, 1, h[0].lowest)
}

func TestEntryHeap_VisitsEachEntryBelowAnOffsetOnce(t *testing.T) {
	var h entryHeap
	for offset := range int64(8) {
		h.Push(&entry{lowest: offset})
	}
	var visited []int64
	h.below(6, func(e *entry) { visited = append(visited, e.lowest) })
	assert.ElementsMatch(t, []int64{0, 1, 2, 3, 4, 5}, visited)
}
