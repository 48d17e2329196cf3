package corpus_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withoutLines clears the lines of the steps.
func withoutLines(steps []corpus.Step) []corpus.Step {
	for i := range steps {
		steps[i].Line = 0
	}
	return steps
}

// withAnchors returns a file with the anchors in its first line, and the steps in its third.
func withAnchors(anchors, steps string) string {
	return "x-anchors: [" + anchors + "]\nsystem: event\ncases: [{id: a, spec: [EB-01], why: b, new: [1], steps: [" + steps + "]}]\n"
}

func TestReadFile_AliasesEqualTheirValues(t *testing.T) {
	const a, b = "{call: [topics], returns: [a]}", "{call: [topics], returns: [b]}"
	schema := compileSchema(t)
	for _, tc := range []struct{ anchors, steps, written string }{
		{"", "&s " + a + ", *s", a + "," + a},
		{"&k returns, &v a", "{call: [topics], *k : [*v]}", a},
		{"&v b, &v a", "{call: [topics], returns: [*v]}", a},
		{"&a " + a, "{<<: *a}", a},
		{"&a " + a, "{<<: *a, returns: [b]}, {returns: [b], <<: *a}, *a", b + "," + b + "," + a},
		{"&a " + a + ", &b {returns: [b]}", "{<<: [*a, *b]}, {<<: [*b, *a]}", a + "," + b},
		{"&a " + a + ", &b {<<: *a, returns: [b]}", "{<<: *b}", b},
		{"", "{<<: {call: [topics]}, returns: [a]}", a},
		{"&a [" + a + "], &ab [*a, " + b + "]", "*ab, " + a, a + "," + b + "," + a},
		{"&a [{call: [topics], returns: [t$(i)]}]", "{for: i, from: 1, to: 2, each: [*a]}",
			"{call: [topics], returns: [t1]}, {call: [topics], returns: [t2]}"},
		{"&l [{for: i, from: 1, to: 2, each: [" + a + "]}]", "*l, *l", strings.Repeat(a+",", 4)},
	} {
		file := withAnchors(tc.anchors, tc.steps)
		assert.Equal(t, withoutLines(read(t, withAnchors("", tc.written)).Steps), withoutLines(read(t, file).Steps), file)
		assert.NoError(t, schema.Validate(readYAML(t, file)), file)
	}
}

func TestReadFile_SplicesListsInBefore(t *testing.T) {
	file := "$schema: case.schema.json\nx-setup: &setup [{call: [create, t, 1], returns: true}]\n" +
		validThreads + "    before: [*setup, {call: [topics], returns: [t]}]\n"
	assert.Len(t, read(t, file).Before, 2)
	assert.NoError(t, compileSchema(t).Validate(readYAML(t, file)))
}

func TestReadFile_QuotedMergeKeyIsOrdinary(t *testing.T) {
	assert.Equal(t, map[string]any{"<<": int64(1), "a": int64(2)}, argument(t, "range_assign", `{"<<": 1, <<: {a: 2}}`))
}

func TestReadFile_FoldingWhyLeavesItsAnchor(t *testing.T) {
	file := withAnchors("", "{call: [publish, t, 0, *a], returns: 0}")
	c := read(t, "x-a: &a |\n  b\n  c\n"+strings.Replace(file, "why: b", "why: *a", 1))
	assert.Equal(t, "b\nc\n", c.Steps[0].Call.Args[2])
	assert.Equal(t, "b c", c.Why)
}

func TestReadFile_RefusesWrongAliases(t *testing.T) {
	nested := func(depth int, inner string) string {
		return strings.Repeat("[", depth) + inner + strings.Repeat("]", depth)
	}
	for _, tc := range []struct{ anchors, steps, problem string }{
		{"&a [*a]", "", "1: *a is inside its own anchor"},
		{"&a {b: {<<: *a}}", "", "1: *a is inside its own anchor"},
		{"&a 1", "{<<: *a}", "3: <<: a map or a list of maps expected, not 1"},
		{"&a {}", "{<<: [*a, [*a]]}", "3: <<: a map or a list of maps expected, not a list"},
		{"&a {}", "{<<: *a, <<: *a}", "3: duplicate key <<: write <<: [*a, *b]"},
		{"&a call", "{call: [topics], *a : [topics]}", `3: duplicate key "call"`},
		{"&a [b]", "{*a : 1}", "3: a key has to be a string"},
		{"&a ! 1", "", "1: tag !"},
		{"&a b", "{call: [create, t, *a], returns: true}", "3: integer expected, not b"},
		{"&a " + nested(15, "b") + ", " + nested(15, "*a"), "", "1: *a: written out, it is nested deeper than 32"},
	} {
		refuses(t, withAnchors(tc.anchors, tc.steps), tc.problem)
	}
	read(t, withAnchors("&a "+nested(15, "b")+", "+nested(14, "*a"), "{call: [topics], returns: []}"))
}

func TestReadFile_LimitOfAliasesIsExact(t *testing.T) {
	anchors := "&a " + strings.Repeat("a", 1<<10-len(", ")) + strings.Repeat(", *a", 2<<10)
	read(t, withAnchors(anchors, "{call: [topics], returns: []}"))
	refuses(t, withAnchors(anchors+`, &b "", *b`, ""), "1: *b: written out, the aliases of a file may not add more than 2097152 bytes in all")
}

func TestReadFile_AliasesStayBounded(t *testing.T) {
	// levels returns anchors of which each has ten aliases of the one before. The last is a<n>.
	levels := func(n int, first, format string) string {
		anchors := "&a0 " + first
		for i := range n {
			anchors += fmt.Sprintf(", &a%d "+format, i+1, strings.Repeat(fmt.Sprintf("*a%d,", i), 10))
		}
		return anchors
	}
	var keys strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&keys, "k%d: 1,", i)
	}
	const step, tooMany = "{call: [topics], returns: []}", "the aliases of a file may not add more"
	for name, tc := range map[string]struct{ anchors, steps, problem string }{
		"lists":            {levels(25, step, "[%s]"), "*a25", tooMany},
		"merges":           {levels(25, "{a: 1}", "{a: {<<: [%[2]s]}, b: [%[2]s]}"), "*a25", tooMany},
		"aliases in loops": {levels(4, step, "[%s]"), "{for: i, from: 0, to: 999999, each: *a4}", "the loops of a file may not be longer"},
		"loops in aliases": {levels(4, "{for: i, from: 0, to: 9999, each: ["+step+"]}", "[%s]"), "*a4", "the loops of a file may not be longer"},
		"wrong steps":      {levels(5, "{}", "[%s]"), strings.Repeat("*a5,", 7), "there are more problems"},
		"long variable":    {"&a " + strings.Repeat("a", 100_000), "{for: i, from: 0, to: 99, each: [{for: *a, from: 0, to: 0, each: [" + step + "]}]}", "the loops of a file may not be longer"},
		"wrong loops":      {"&a {" + keys.String() + "}", strings.Repeat("{for: i, from: 0, to: 999, each: [{<<: *a, for: j, from: 0, to: 0, each: [a]}]},", 2), "there are more problems"},
		"repeat":           {levels(4, "{call: [publish, t, 0, {repeat: x, times: 1000000}], returns: 0}", "[%s]"), "*a4", "the strings of a file may not be longer"},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := corpus.ReadFile(files("x.yaml", withAnchors(tc.anchors, tc.steps)), "x.yaml")
		runtime.ReadMemStats(&after)
		require.ErrorContains(t, err, tc.problem, name)
		assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(100<<20), name)
	}
	// Merges of the same keys do not grow.
	read(t, withAnchors(levels(25, step, "{<<: [%s]}"), "*a25"))
}
