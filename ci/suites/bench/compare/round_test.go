package main

import (
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// measureWith measures the tables in three rounds, with a script in place of the experiments.
func measureWith(t *testing.T, script string, tables ...table) (results, error) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("build/bench", 0o700))
	require.NoError(t, os.WriteFile("build/bench/experiment", []byte("#!/bin/sh\n"+script), 0o700))
	r := results{Rounds: 3}
	err := r.measure(t.Context(), plan(tables, r.Rounds), io.Discard)
	return r, err
}

func TestExperimentsRunOnceInARoundAndAlternate(t *testing.T) {
	const counting = `echo >>starts; n=$(wc -l <starts); echo "{\"cpu\": $n, \"time\": ${n}0}"`
	r, err := measureWith(t, counting,
		table{Rows: []row{{Ours: "A -> cpu", Peer: "B -> cpu"}}},
		table{Columns: []column{{Side: "{} -> cpu"}, {Side: "{} -> time"}}, Rows: []row{{Ours: "A"}}},
		table{Rounds: 1, Rows: []row{{Ours: "C -> cpu"}}})
	require.NoError(t, err)
	assert.Equal(t, map[side][]float64{"A -> cpu": {1, 5, 6}, "A -> time": {10, 50, 60}, "B -> cpu": {2, 4, 7}, "C -> cpu": {3}}, r.Figures)
}

func TestAFailureEndsTheRounds(t *testing.T) {
	for script, want := range map[string]string{
		"echo a record is lost >&2; exit 1": "A: exit status 1\na record is lost\n",
		`echo '{"time": 1}'`:                "A -> cpu: there is no such figure",
	} {
		_, err := measureWith(t, script, table{Rows: []row{{Ours: "A -> cpu"}}})
		assert.EqualError(t, err, want)
	}
}

func TestAFailureKeepsTheFinishedRounds(t *testing.T) {
	tables := []table{{Rows: []row{{Ours: "A -> cpu"}}}}
	_, err := measureWith(t, `echo >>starts; n=$(wc -l <starts); [ $n -lt 3 ] && echo "{\"cpu\": $n}"`, tables...)
	require.Error(t, err)
	saved, err := options{}.load(targets{Tables: tables})
	require.NoError(t, err)
	assert.Equal(t, results{Rounds: 2, Figures: map[side][]float64{"A -> cpu": {1, 2}}}, saved)
}

func TestFiguresOfGoBenchmarks(t *testing.T) {
	figures := goFigures("cpu: 4 at 2 GHz\nBenchmarkWork/plain-2   100   52.25 ns/op   3.5 B/record\nPASS\n")
	assert.Equal(t, map[string]float64{"ns/op": 52.25, "B/record": 3.5}, figures)
}

// The pattern for a benchmark must not match longer names.
func TestExactly(t *testing.T) {
	assert.Equal(t, `^BenchmarkAck$/^groups=1$`, exactly("Ack/groups=1"))
}
