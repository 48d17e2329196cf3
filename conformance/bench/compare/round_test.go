package main

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These programs count their starts, which shows their order.
const counting = `#!/bin/sh
echo >>asked
echo "Benchmark$2 1 $(wc -l <asked) ns/op"
`

func TestSidesAlternate(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("build/bench", 0o700))
	require.NoError(t, os.WriteFile(filepath.Join("build", "bench", "event.test"), []byte(counting), 0o700))
	all := targets{
		Groups: []group{{Title: "Go", Rows: []row{{What: "W", Ours: "event A", Peer: "event B", Against: "B"}}}},
		Growth: []curve{{What: "groups", Side: "event C", Points: []int{1, 128}}},
	}
	r, err := measureAll(t.Context(), stage{}, all, 2, io.Discard)
	require.NoError(t, err)
	assert.Equal(t, rowResult{What: "W", Against: "B", Unit: "ns", Ours: []float64{1, 6}, Peer: []float64{2, 5}}, r.Groups[0].Rows[0])
	assert.Equal(t, [][]float64{{3, 8}, {4, 7}}, r.Growth[0].Costs)
}

func TestAnExperimentRunsOnceInARound(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("build/bench", 0o700))
	const experiment = `#!/bin/sh
echo >>asked
echo "{\"cpu\": $(wc -l <asked), \"time\": $(wc -l <asked)0}"
`
	require.NoError(t, os.WriteFile("build/bench/file", []byte(experiment), 0o700))
	all := targets{Groups: []group{{Rows: []row{{Ours: "file A -> cpu"}, {Ours: "file A -> time"}, {Ours: "file B -> cpu", Once: true}}}}}
	r, err := measureAll(t.Context(), stage{}, all, 2, io.Discard)
	require.NoError(t, err)
	for i, want := range [][]float64{{1, 3}, {10, 30}, {2}} {
		assert.Equal(t, want, r.Groups[0].Rows[i].Ours)
	}
}

func TestAFailureEndsTheRounds(t *testing.T) {
	t.Chdir(t.TempDir())
	all := targets{Groups: []group{{Rows: []row{{Ours: "event A", Peer: "event B"}}}}}
	_, err := measureAll(t.Context(), stage{}, all, 2, io.Discard)
	assert.ErrorContains(t, err, "event A: ")
}
