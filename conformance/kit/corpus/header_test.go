package corpus_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// beginnings has the constructor and a first step for each system.
var beginnings = map[string]string{
	"event":  "new: [2], steps: [{call: [create, t, 1], returns: true}",
	"pubsub": "steps: [{call: [create_topic, t], returns: true}",
	"assign": "steps: [{call: [range_assign, {}, []], returns: {}}",
}

// withStep returns a file whose case has no needs.
func withStep(system, step string) string {
	return fmt.Sprintf("{system: %s, cases: [{id: a, spec: [EB-01], why: b, %s, %s]}]}", system, beginnings[system], step)
}

func TestReadFile_DerivesNeeds(t *testing.T) {
	for _, tc := range []struct{ system, step, feature string }{
		{"event", `{call: [publish, t, 0, null], raises: invalid_argument}`, "null_strings"},
		{"event", `{call: [publish, t, 0, {hex: ff00}], raises: invalid_argument}`, "raw_bytes"},
		{"event", `{call: [ack, t, g, m, 2147483648, 0], raises: invalid_argument}`, "long_integers"},
		{"event", `{call: [ack, t, g, m, 0, 9223372036854775808], raises: invalid_argument}`, "wide_integers"},
		{"event", `{call: [publish_many, t, []], returns: []}`, "batch"},
		{"pubsub", `{call: [redeliver, t, a], returns: 0}`, "redeliver"},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[redeliver, t, a]]}]], returns: null}`, "redeliver"},
		{"pubsub", `{call: [subscribe, t, a, [{do: [[publish, t, null]]}]], returns: null}`, "null_strings"},
		{"assign", `{call: [range_assign, {a: 9223372036854775808}, []], returns: {}}`, "wide_integers"},
		{"assign", `{call: [encode_assignment, {version: 0, partitions: [{topic: {hex: ff}, partitions: []}]}], raises: invalid_argument}`, "raw_bytes"},
	} {
		assert.Equal(t, []string{tc.feature}, read(t, withStep(tc.system, tc.step)).Needs, tc.step)
	}
}

func TestReadFile_StaysValidWithANewFeature(t *testing.T) {
	const file = `{system: event, cases: [{id: a, spec: [EB-01], why: b, needs: [batch], new: [2], steps: [
		{call: [create, t, 1], returns: true}, {call: [publish_many, t, []], returns: []}, {call: [leave, t, g, m], returns: false}]}]}`
	assert.Equal(t, []string{"batch"}, read(t, file).Needs)

	event, _ := surface.FindSystem("event")
	leave := &event.Operations[slices.IndexFunc(event.Operations, func(o surface.Operation) bool { return o.Name == "leave" })]
	features := surface.Features
	t.Cleanup(func() { leave.Feature, surface.Features = "", features })
	leave.Feature, surface.Features = "later", append(slices.Clone(features), "later")
	assert.Equal(t, []string{"batch", "later"}, read(t, file).Needs)
}

func TestLoad_OnlyACaseWithServicesMayNameTheirLog(t *testing.T) {
	file := func(step string) string {
		return strings.Replace(withStep("event", step), "why: b,", "why: b, needs: [worker_log],", 1)
	}
	const serve = `{call: [serve, s, t, g, []], returns: null}`
	assert.NotContains(t, read(t, withStep("event", serve)).Needs, surface.WorkerLog)
	assert.Contains(t, read(t, file(serve)).Needs, surface.WorkerLog)

	_, err := corpus.Load(files("a.yaml", file(`{call: [publish, t, 0, a], returns: 0}`)))
	assert.ErrorContains(t, err, "nothing in this case needs worker_log")
}

func TestLoad_WrongArgumentsNeedTheFeaturesOfOptions(t *testing.T) {
	cases, err := corpus.Load(files("a.yaml", `{system: pubsub, cases: [{id: wrong-arguments, spec: [PS-16], why: b,
		new: [{binary: true}], steps: [{call: [create_topic, t], returns: true}]}]}`))
	require.NoError(t, err)
	require.Greater(t, len(cases), 1)
	for _, c := range cases {
		assert.Contains(t, c.Needs, surface.Binary, c.ID)
	}
}

func TestReadFile_WhyInBlockStyleIsOneLine(t *testing.T) {
	for _, style := range []string{">", ">-", "|", "|+"} {
		file := strings.Replace(validFiles["event"], "a file with one fault", style+"\n      one  two\n\n        three\n", 1)
		assert.Equal(t, "one two three", read(t, file).Why, style)
	}
}
