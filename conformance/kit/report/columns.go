package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A row compares two elements of lists, or two entries of maps.
type row struct {
	want, got string
	differ    bool
}

// rowsOf returns nil unless both values are lists, or both are maps.
func rowsOf(want, got any) []row {
	switch want := want.(type) {
	case []any:
		if got, ok := got.([]any); ok {
			return rowsOfLists(want, got)
		}
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			return rowsOfMaps(want, got)
		}
	}
	return nil
}

const missing = "(nothing)"

func rowsOfLists(want, got []any) []row {
	rows := make([]row, max(len(want), len(got)))
	for i := range rows {
		rows[i] = row{missing, missing, i >= len(want) || i >= len(got) || !wire.Equal(want[i], got[i])}
		if i < len(want) {
			rows[i].want = wire.Format(want[i])
		}
		if i < len(got) {
			rows[i].got = wire.Format(got[i])
		}
	}
	return rows
}

// keysOf returns the keys of both maps, in the order of the cases.
func keysOf(want, got map[string]any) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(want)), maps.Keys(got))
	slices.SortFunc(keys, wire.CompareKeys)
	return slices.Compact(keys)
}

func rowsOfMaps(want, got map[string]any) []row {
	var rows []row
	for _, key := range keysOf(want, got) {
		left, ok1 := want[key]
		right, ok2 := got[key]
		r := row{missing, missing, ok1 != ok2 || !wire.Equal(left, right)}
		if ok1 {
			r.want = entry(key, left)
		}
		if ok2 {
			r.got = entry(key, right)
		}
		rows = append(rows, r)
	}
	return rows
}

func entry(key string, value any) string { return wire.Format(key) + ": " + wire.Format(value) }

func writeColumns(b *strings.Builder, rows []row) {
	width := len("expected")
	for _, r := range rows {
		width = max(width, len([]rune(r.want)))
	}
	fmt.Fprintf(b, "         %-*s   %s\n", width, "expected", "actual")
	for i, r := range rows {
		fmt.Fprintf(b, "  %s  %-*s   %s\n", marker(r.differ, i), width, r.want, r.got)
	}
}
