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
