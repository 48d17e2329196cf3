package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSpread(t *testing.T) {
	assert.Equal(t, spread{2.5, 1, 4}, spreadOf([]float64{4, 1, 3, 2}))
	assert.Equal(t, "0.46 (0.040 to 123)", spread{0.456, 0.04, 123.4}.String())
}

func TestAmounts(t *testing.T) {
	assert.Equal(t, "1.50 ns", amount([]float64{1.5}, ""))
	assert.Equal(t, "12.0 µs", amount([]float64{12_000}, ""))
	assert.Equal(t, "1.20 ms", amount([]float64{1_200_000}, ""))
	assert.Equal(t, "28.0 MB", amount([]float64{28}, "MB"))
	assert.Equal(t, "3,330,000/s", amount([]float64{300}, perSecond))
	assert.Equal(t, "333/s", amount([]float64{3e6}, perSecond))
}

// The median of the ratios of a to b is 0.5, but the ratio of their medians is 0.25.
var sample = results{Figures: map[side][]float64{"a -> x": {10, 10, 100}, "b -> x": {20, 40, 100}, "c -> x": {2.001}}}

func TestTableOfRatios(t *testing.T) {
	ratios := table{Rows: []row{
		{What: "met", Ours: "a -> x", Peer: "b -> x", Against: "b", AtMost: 0.5, Reason: "Not shown."},
		{What: "slow", Ours: "a -> x", Peer: "b -> x", Against: "b", AtMost: 0.49, Reason: "The lock."},
		{What: "rate", Ours: "a -> x", Peer: "b -> x", Against: "b", Unit: perSecond, AtLeast: 2.1},
		{What: "alone", Ours: "c -> x", Unit: count, AtMost: 2},
	}}
	assert.Equal(t, [][]string{
		{"", "result", "compared with", "its result", "ratio", "target"},
		{"met", "10.0 ns", "b", "40.0 ns", "0.50 (0.25 to 1.00)", "≤ 0.5"},
		{"slow", "10.0 ns", "b", "40.0 ns", "0.50 (0.25 to 1.00)", "≤ 0.49, MISSED"},
		{"rate", "100,000,000/s", "b", "25,000,000/s", "2.00 (1.00 to 4.00)", "≥ 2.1, MISSED"},
		{"alone", "2.00", "", "", "", "≤ 2"},
	}, sample.cells(ratios))
	assert.Equal(t, "\n- slow: The lock.\n", sample.reasons(ratios))
}

func TestEmptyColumnsAreLeftOut(t *testing.T) {
	assert.Equal(t, [][]string{{"", "result"}, {"A", "10.0 ns"}}, sample.cells(table{Rows: []row{{What: "A", Ours: "a -> x"}}}))
}

func TestTableWithColumns(t *testing.T) {
	assert.Equal(t, `| | time | size |
| --- | --- | --- |
| A | 10.0 ns | 10.0 MB |
| B | 40.0 ns | 40.0 MB |
`, sample.markdown(table{
		Columns: []column{{Title: "time", Side: "{} -> x"}, {Title: "size", Side: "{} -> x", Unit: "MB"}},
		Rows:    []row{{What: "A", Ours: "a"}, {What: "B", Ours: "b"}},
	}))
}
