package corpus_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
)

func TestReadFile_LoopsEqualTheirItems(t *testing.T) {
	schema := compileSchema(t)
	steps := func(file string) []corpus.Step {
		assert.NoError(t, schema.Validate(readYAML(t, file)), file)
		return withoutLines(read(t, file).Steps)
	}
	for _, c := range []struct{ system, loop, written string }{
		{"event", `{for: i, from: 0, to: 1, each: [{call: [publish, t, $(i), x], returns: $(2*i+5)}, {call: [topics], returns: [t$(i)]}]}`,
			`{call: [publish, t, 0, x], returns: 5}, {call: [topics], returns: [t0]}, {call: [publish, t, 1, x], returns: 7}, {call: [topics], returns: [t1]}`},
		{"event", `{call: [topics], returns: [a, {for: i, from: 10, to: 9, digits: 3, each: [t$(i), "$(i)"]}, z]}`,
			`{call: [topics], returns: [a, t010, "10", t009, "9", z]}`},
		{"event", `{call: [discard, t, g, [{for: i, from: 7, to: 7, each: [$(i/2), $(i%4), $(1-i)]}]], returns: 0}`,
			`{call: [discard, t, g, [3, 3, -6]], returns: 0}`},
		{"event", `{for: i, from: 1, to: 2, each: [{call: [topics], returns: [{for: j, from: 1, to: $(i), each: [t$(i)-$(j)]}]}]}`,
			`{call: [topics], returns: [t1-1]}, {call: [topics], returns: [t2-1, t2-2]}`},
		{"pubsub", `{call: [calls_of, t, a], returns: [{for: i, from: 0, to: 1, each: [[$(i), x, 1]]}]}`,
			`{call: [calls_of, t, a], returns: [[0, x, 1], [1, x, 1]]}`},
	} {
		file := func(steps string) string {
			return "system: " + c.system + "\ncases: [{id: a, spec: [EB-01], why: b, new: " + map[string]string{"event": "[1]", "pubsub": "[]"}[c.system] + ", steps: [" + steps + "]}]"
		}
		assert.Equal(t, steps(file(c.written)), steps(file(c.loop)), c.loop)
	}
}

func TestReadFile_LoopSyntaxIsPlainElsewhere(t *testing.T) {
	c := read(t, validFiles["event"]+"      - {call: [topics], returns: [$(i)]}\n")
	assert.Equal(t, []any{"$(i)"}, c.Steps[1].Returns)
	c = read(t, validFiles["assign"]+"      - {call: [range_assign, {for: 1}, []], returns: {}}\n")
	assert.Equal(t, map[string]any{"for": int64(1)}, c.Steps[1].Call.Args[0])
}

func TestReadFile_RefusesWrongLoops(t *testing.T) {
	for loop, problem := range map[string]string{
		"{for: i, from: 0, each: [a]}":                     "to is missing",
		"{for: i, from: 0, to: 1, by: 2, each: [a]}":       `unknown key "by"`,
		"{for: I, from: 0, to: 1, each: [a]}":              "for: a name of small letters expected, not I",
		"{for: i, from: a, to: 1, each: [a]}":              "integer expected, not a",
		"{for: i, from: 0, to: 4294967296, each: [a]}":     "4294967296 is outside signed 32 bits",
		"{for: i, from: 0, to: 1, digits: 10, each: [a]}":  "digits: 10 is outside 1 through 9",
		"{for: i, from: 0, to: 1, each: []}":               "each: an empty list",
		"{for: i, from: 0, to: 1, each: a}":                "each: list expected, not a",
		"{for: i, from: 0, to: 1, each: [t$(j)]}":          "$(j) is no number",
		"{for: i, from: 0, to: 1, each: [t$(1/i)]}":        "$(1/i) is no number",
		"{for: i, from: 0, to: 1, each: [t$(i]}":           "$(i is no number",
		"{for: i, from: 0, to: 1, each: [t$(i<<1)]}":       "$(i<<1) is no number",
		"{for: i, from: 0, to: 1, each: [$(65536*65536)]}": "$(65536*65536) is no number",
		"{for: i, from: 0, to: 1, each: [$(i)]}":           "string expected, not 0",

		"{for: i, from: 0, to: 9999, each: [{for: j, from: 0, to: 9999, each: [a_long_name]}]}": "written out, the loops of a file may not be longer",
	} {
		refusesStep(t, "event", "{call: [topics], returns: ["+loop+"]}", problem)
	}
}
