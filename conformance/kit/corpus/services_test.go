package corpus_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadFile_DerivesTheFeaturesOfServices(t *testing.T) {
	for step, needs := range map[string][]string{
		`{call: [log, 1], returns: [service ended]}`:                           {"services"},
		`{call: [log, 1], returns: ["records were not handled: 2"]}`:           {"services", "close_warning"},
		`{call: [start, [topics]], returns: null}`:                             {"describe", "services"},
		`{call: [serve, s, t, g, [{ret: false}]], returns: null}`:              {"services", "results"},
		`{call: [serve, s, t, g, [{do: [[cancelled]]}]], returns: null}`:       {"services", "cancellation"},
		`{call: [serve, s, t, g, [{ret: throw_if_cancelled}]], returns: null}`: {"services", "cancellation"},
	} {
		c := read(t, withStep("event", step))
		assert.Equal(t, needs, c.Needs, step)
		assert.False(t, c.IsModelled(), step)
	}
}

// An adapter that lacks these features must skip such cases.
func TestReadFile_DerivesTheFeatureOfALogEntry(t *testing.T) {
	const failed = `{call: [log, 1], returns: ["handler failed: retry"]}`
	assert.Contains(t, read(t, withStep("pubsub", failed)).Needs, "pubsub_log")
	assert.Equal(t, []string{"services"}, read(t, withStep("event", failed)).Needs)
	assert.Contains(t, read(t, withStep("event", `{call: [log, 1], returns: ["serving: 0"]}`)).Needs, "worker_log")
}

// An adapter for the core must skip these cases. Only plain lanes belong to the core.
func TestLoad_ThreadsOfPubSub(t *testing.T) {
	const (
		gate       = `steps: [{call: [open, a], returns: null}]`
		concurrent = `threads: [[[create_topic, t]], [[create_topic, t]]], rounds: 1, check: linearizable`
	)
	for rest, want := range map[string]profile.Profile{
		`new: [{dispatcher: lanes}], ` + gate:                  profile.Core,
		`new: [{dispatcher: lanes}], ` + concurrent:            profile.Core,
		`new: [{dispatcher: lanes, max_attempts: 5}], ` + gate: profile.Subscriptions,
		`new: [{dispatcher: pool}], ` + gate:                   profile.Subscriptions,
		gate:                                                   profile.Strict,
		concurrent:                                             profile.Strict,
	} {
		loaded, err := corpus.Load(files("a.yaml", `{system: pubsub, cases: [{id: a, spec: [PS-21], why: b, `+rest+`}]}`))
		require.NoError(t, err, rest)
		assert.Equal(t, []string{"pubsub_threads"}, loaded[0].Needs, rest)
		assert.Equal(t, want, loaded[0].Profile, rest)
	}
}

func TestLoad_RefusesMistakesAboutServices(t *testing.T) {
	for rest, problem := range map[string]string{
		`steps: [{call: [notes, a, 1], returns: [[stop, true]]}]`:                "list expected",
		`steps: [{call: [notes, a, 1], returns: [[halt, true]]}]`:                "event has no operation halt",
		`steps: [{call: [notes, a, 1], returns: [[stop]]}]`:                      "note expected",
		`steps: [{call: [notes, a, 1], returns: [[stop, {raises: late}]]}]`:      "there is no kind of error late",
		`steps: [{call: [start, [backup, copy]], returns: null}]`:                "backup cannot be part of another step",
		`threads: [[[close]], [[create, t, 1]]], rounds: 1, check: linearizable`: "may only call operations of the reference model",
	} {
		_, err := corpus.Load(files("a.yaml", `{system: event, cases: [{id: a, spec: [SV-01], why: b, new: [2], `+rest+`}]}`))
		assert.ErrorContains(t, err, problem, rest)
	}
}
