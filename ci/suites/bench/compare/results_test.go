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
	for _, c := range []struct {
		figure           float64
		unit, two, three string
	}{
		{1.5, "", "1.5 ns", "1.50 ns"},
		{12_000, "", "12 µs", "12.0 µs"},
		{999_000, "", "1.0 ms", "999 µs"},
		{9.96e9, "", "10 s", "9.96 s"},
		{5246, "MB", "5,200 MB", "5,250 MB"},
		{-123, "MB", "-120 MB", "-123 MB"},
		{0.0456, count, "0.046", "0.0456"},
		{0, count, "0.0", "0.00"},
		{300, perSecond, "3,300,000/s", "3,330,000/s"},
		{3e6, perSecond, "330/s", "333/s"},
	} {
		assert.Equal(t, c.two, amount([]float64{c.figure}, c.unit, figureDigits))
		assert.Equal(t, c.three, amount([]float64{c.figure}, c.unit, targetDigits))
	}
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

func TestPagesShowRatiosWithoutTargets(t *testing.T) {
	ratios := table{Page: "a.md", Rows: []row{{What: "slow", Ours: "a -> x", Peer: "b -> x", Against: "b", AtMost: 0.49}}}
	assert.Equal(t, `| | result | compared with | its result | ratio |
| --- | --- | --- | --- | --- |
| slow | 10 ns | b | 40 ns | 0.50 (0.25 to 1.00) |
`, sample.markdown(ratios))
	assert.Contains(t, sample.cells(ratios)[1], "≤ 0.49, MISSED")
}

func TestEmptyColumnsAreLeftOut(t *testing.T) {
	assert.Equal(t, [][]string{{"", "result"}, {"A", "10.0 ns"}}, sample.cells(table{Rows: []row{{What: "A", Ours: "a -> x"}}}))
}

func TestTableWithColumns(t *testing.T) {
	assert.Equal(t, `| | time | size |
| --- | --- | --- |
| A | 10 ns | 10 MB |
| B | 40 ns | 40 MB |
`, sample.markdown(table{
		Columns: []column{{Title: "time", Side: "{} -> x"}, {Title: "size", Side: "{} -> x", Unit: "MB"}},
		Rows:    []row{{What: "A", Ours: "a"}, {What: "B", Ours: "b"}},
	}))
}
