package pages

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// readerOf returns a reader without a cache, whose pages are in the map.
func readerOf(contents ...string) (r *Reader, blocks []remote.Block, stored map[string][]byte) {
	r = NewReader()
	stored = map[string][]byte{}
	r.Cache = NewCache(0, func(name string) ([]byte, error) { return stored[name], nil })
	w := NewWriter(r, MaxBlock)
	for _, content := range contents {
		b, _ := w.Put([]byte(content))
		blocks = append(blocks, b)
	}
	table := w.Finish(1, nil)
	for id, data := range r.Pinned() {
		stored[id.String()] = data
	}
	r.Unpin(table)
	return r, blocks, stored
}

func TestWriter_KeepsExactlyThePagesOfABlock(t *testing.T) {
	contents := []string{"a", strings.Repeat("b", maxContent), "c", strings.Repeat("de", maxContent) + "f"}
	for kept, pageCount := range []int{1, 1, 1, 3} {
		r, blocks, stored := readerOf(contents...)
		require.Len(t, stored, 5, "the short blocks share a page")
		old := r.table
		w := NewWriter(r, MaxBlock)
		_, _ = w.Keep(blocks[kept])
		for _, id := range old.Without(w.Finish(2, nil)) {
			delete(stored, id.String())
		}
		assert.Len(t, stored, pageCount)
		content, err := r.Get(blocks[kept])
		require.NoError(t, err)
		assert.Equal(t, contents[kept], content)
	}
}

func TestReader_NeverTakesAnOutageForALoss(t *testing.T) {
	for _, mode := range []Mode{Strict, Lenient, Marking} {
		r, blocks, _ := readerOf("a")
		r.Mode = mode
		r.Cache = NewCache(0, func(string) ([]byte, error) { return nil, errors.New("no answer") })
		assert.Panics(t, func() { _, _ = r.Get(blocks[0]) })
		assert.Empty(t, r.lost)
	}
}

func TestReader_RefusesTheContentOfAnotherPage(t *testing.T) {
	r, blocks, stored := readerOf(strings.Repeat("a", MaxBlock), strings.Repeat("b", MaxBlock))
	stored[r.table.ID(0).String()] = stored[r.table.ID(1).String()]
	r.Mode = Lenient
	_, err := r.Get(blocks[0])
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.Empty(t, r.lost, "a query changes nothing")
}
