package codec

import (
	"io"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type grown struct {
	Added  int `level:"2"`
	Name   string
	Latest map[string]int `level:"3"`
}

func TestLevel_LeavesOutHigherFields(t *testing.T) {
	value := map[int][]*grown{1: {{2, "a", map[string]int{"b": 3}}}}
	assert.Equal(t, First.Append(nil, map[int][]*struct{ Name string }{1: {{"a"}}}), First.Append(nil, value))
	for level, want := range map[Level]grown{1: {0, "a", nil}, 2: {2, "a", nil}, 3: *value[1][0], 4: *value[1][0]} {
		var got map[int][]*grown
		require.NoError(t, level.Decode(level.Append(nil, value), &got))
		assert.Equal(t, want, *got[1][0], "level %d", level)
	}
}

func TestLevel_WriteLosesNothing(t *testing.T) {
	require.NoError(t, First.Write(io.Discard, []grown{{Name: "a", Latest: map[string]int{}}}))
	require.NoError(t, Level(2).Write(io.Discard, []grown{{Added: 1}}))
	require.EqualError(t, First.Write(io.Discard, []grown{{}, {Added: 1}}),
		"level 1 lacks the field codec.grown.Added, which is set")
}

func TestLevel_HasOnlyOperationsUpToItself(t *testing.T) {
	operations := Operations{1: {"old"}, 3: {"new"}}
	assert.True(t, Level(3).Has(operations, "old"))
	assert.True(t, Level(3).Has(operations, "new"))
	assert.False(t, Level(2).Has(operations, "new"))
	assert.False(t, Level(3).Has(operations, "other"))
}
