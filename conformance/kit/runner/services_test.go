package runner_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestJudge_ConvertsResultsOfServices(t *testing.T) {
	const (
		threw   = `[[0, 0, "threw a#1", "m"]]`
		refused = `[["stop", {"raises": "invalid_argument"}]]`
	)
	for _, tc := range []struct {
		op, want, got string
		passes        bool
	}{
		{"log", `["handler failed: dead letter"]`, `["handler failed: topic=t then=\"dead letter\" error=x"]`, true},
		{"log", `["handler failed: dead letter"]`, `["handler failed: topic=t then=retry error=x"]`, false},
		{"log", `["service ended"]`, `["service ended: topic=t error=\"a \\\" then=retry\" records=1"]`, true},
		{"log", `["service ended"]`, `["service ended"]`, false},
		{"log", `[]`, `["service ended: topic=t"]`, false},
		{"notes", refused, `[["stop", {"error": "ValueError", "message": "m"}]]`, true},
		{"notes", refused, `[["stop", {"error": "KeyError"}]]`, false},
		{"notes", refused, `[["stop", {"ok": []}]]`, false},
		{"notes", refused, refused, false},
		{"notes", `[["drain", null]]`, `[["drain", {"ok": null}]]`, true},
		{"notes", `[]`, `[["drain", {"ok": false}], 1]`, false},
		{"causes", threw, threw, true},
		{"causes", threw, `[[0, 0, "threw a#1; at rules.py:7 in follow", "m"]]`, true},
		{"causes", threw, `[[0, 0, "threw a#2; at rules.py:7 in follow", "m"]]`, false},
		{"causes", threw, `[[0, 0, "threw a#1; at rules.py:7 in follow", "o"]]`, false},
		{"causes", threw, `[[0, 0, "threw a#1; at rules.py", "m"]]`, false},
		{"causes", threw, `[[0, 0, "threw a#1; caused by b; at rules.py:7 in follow", "m"]]`, false},
		{"causes", `[[0, 0, "busy", "m"]]`, `[[0, 0, "busy; at rules.py:7 in follow", "m"]]`, false},
		{"letter_errors", `[["t", "boom"]]`, `[["t", "Error: boom"]]`, true},
		{"letter_errors", `[["t", "boom"]]`, `[["t", "Error"]]`, false},
		{"letter_errors", `[["t", "boom"]]`, `[["u", "boom"]]`, false},
		{"letter_errors", `[["t", "boom"]]`, `[["t", "boom", 1]]`, false},
		{"letter_errors", `[]`, `[["t", "boom"]]`, false},
	} {
		want, err := wire.Decode([]byte(tc.want))
		require.NoError(t, err)
		got, err := wire.Decode([]byte(tc.got))
		require.NoError(t, err)
		c := &corpus.Case{System: "event", Steps: []corpus.Step{{Call: corpus.Call{Op: tc.op}, Returns: want}}}
		if tc.op == "letter_errors" {
			c.System = "pubsub"
		}
		divergence := runner.Judge(c, adapter.Response{Results: [][]adapter.Result{{{Value: got}}}}, declared)
		assert.Equal(t, tc.passes, divergence == nil, "%+v", tc)
	}
}
