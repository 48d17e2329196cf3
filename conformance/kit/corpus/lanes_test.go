package corpus_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLoad_DerivesACaseForLanes(t *testing.T) {
	loaded, err := corpus.Load(files("a.yaml", `{system: pubsub, cases: [{id: pubsub-a, spec: [PS-05, PS-08, PS-21], why: b, steps: [
		{call: [create_topic, t], returns: true}, {call: [subscribe, t, s, [{times: 1, ret: false}]], returns: null},
		{call: [offset, t, s], returns: 0}, {call: [publish, t, x], returns: 0}, {call: [drain], returns: 0},
		{call: [offset, t, s], returns: 0}, {call: [unsubscribe, t, s], returns: true}]}]}`))
	require.NoError(t, err)
	require.Len(t, loaded, 2)
	assert.Equal(t, []string{"PS-05", "PS-08"}, loaded[0].Spec)
	assert.Equal(t, "subscribe t s [{times: 1, ret: false}]", loaded[0].Steps[1].Call.String())

	derived := loaded[1]
	assert.Equal(t, "pubsub-threads-a", derived.ID)
	assert.Equal(t, []string{"PS-21", "PS-08"}, derived.Spec)
	var calls []string
	for _, step := range derived.Steps[3:] {
		calls = append(calls, step.Call.String())
	}
	assert.Equal(t, []string{
		"offset t s", "publish t x", "drain", "reached calls 2", "unsubscribe t s", "publish t last", "calls_of t s",
	}, calls)
	assert.Equal(t, "[[0, x], [0, x]]", wire.Format(derived.Steps[len(derived.Steps)-1].Returns))
}

func TestLoad_RefusesHandlersThatNeverEndOnLanes(t *testing.T) {
	_, err := corpus.Load(files("a.yaml", `{system: pubsub, cases: [{id: a, spec: [PS-05, PS-21], why: b, steps: [
		{call: [create_topic, t], returns: true}, {call: [subscribe, t, s, [{do: [[publish, t, x]]}]], returns: null},
		{call: [publish, t, x], returns: 0}]}]}`))
	assert.ErrorContains(t, err, "a.yaml:1: case a names PS-21, but on lanes its handlers get more than 10000 calls")
}

// A case leaves the core if a result depends on the limit of attempts.
func TestLoadSelected_FindsTheCasesForLanesInTheCore(t *testing.T) {
	loaded, err := corpus.LoadSelected(cases.FS, []string{"pubsub-threads-example-of-a-replay", "pubsub-threads-*"})
	require.NoError(t, err)
	for _, c := range loaded {
		assert.Equal(t, profile.Core, c.Profile, c.ID)
	}
}
