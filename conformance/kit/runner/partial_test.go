package runner_test

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const pendingRecord = `"record": {"topic": "t", "partition": 0, "offset": 0, "payload": "p", "attempt": 2,
    "delivery": 0}, "member": "", "since": 0`

// pendingCase returns a case that expects one pending record with these further fields.
func pendingCase(fields string) (*corpus.Case, error) {
	text := fmt.Sprintf(`{system: event, cases: [{id: a, spec: [EX-30], why: a, new: [1],
  steps: [{call: [pending, t, g, 1], returns: [{%s, %s}]}]}]}`, pendingRecord, fields)
	cases, err := corpus.ReadFile(fstest.MapFS{"a.yaml": {Data: []byte(text)}}, "a.yaml")
	if err != nil {
		return nil, err
	}
	return &cases[0], nil
}

func TestJudge_OmittedFieldsAndValuesThatAreSet(t *testing.T) {
	for _, tc := range []struct {
		want, got string
		passes    bool
	}{
		{`reason: x`, `"rests_until": 5, "reason": "x"`, true},
		{`rests_until: 0`, `"rests_until": 0, "reason": "x"`, true},
		{`rests_until: 0`, `"rests_until": 0, "unknown": "x"`, false},
		{`rests_until: 0, reason: x`, `"rests_until": 0, "reason": "x"`, true},
		{`rests_until: 0, reason: x`, `"rests_until": 0, "reason": "z"`, false},
		{`rests_until: 0, reason: ""`, `"rests_until": 0`, false},
		{`rests_until: {set: true}`, `"rests_until": 5`, true},
		{`rests_until: {set: true}`, `"rests_until": 0`, false},
		{`rests_until: {set: true}`, `"rests_until": "5"`, false},
		{`rests_until: {set: true}`, `"rests_until": null`, false},
		{`rests_until: 0, reason: {set: true}`, `"rests_until": 0, "reason": "x"`, true},
		{`rests_until: 0, reason: {set: true}`, `"rests_until": 0, "reason": ""`, false},
		{`rests_until: 0, reason: {set: true}`, `"rests_until": 0`, false},
	} {
		c, err := pendingCase(tc.want)
		require.NoError(t, err)
		got, err := wire.Decode(fmt.Appendf(nil, "[{%s, %s}]", pendingRecord, tc.got))
		require.NoError(t, err)
		divergence := runner.Judge(c, adapter.Response{Results: [][]adapter.Result{{{Value: got}}}}, nil)
		assert.Equal(t, tc.passes, divergence == nil, "%s for %s", tc.got, tc.want)
	}
}

func TestReadFile_RefusesAWrongSet(t *testing.T) {
	for _, wrong := range []string{`rests_until: {set: false}`, `rests_until: {set: "true"}`} {
		_, err := pendingCase(wrong)
		assert.Error(t, err, wrong)
	}
}
