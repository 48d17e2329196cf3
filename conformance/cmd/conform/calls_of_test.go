package main

import (
	"fmt"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// callsOf returns the flag for a corpus with one case, which expects this result of calls_of.
// The right results are [[0, x, 1]] and [[0, x]].
func callsOf(t *testing.T, result string) string {
	return "--cases=" + folderWith(t, fmt.Sprintf(`{system: pubsub, cases: [{id: a, spec: [MY-01], why: b, steps: [
		{call: [create_topic, t], returns: true}, {call: [subscribe, t, a, []], returns: null}, {call: [publish, t, x], returns: 0},
		{call: [drain], returns: 1}, {call: [calls_of, t, a], returns: %s}]}]}`, result))
}

func TestRun_FormsOfCallsOf(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const ok, failed = runner.ExitOK, runner.ExitFailed
	for _, tc := range []struct {
		result, adapter string
		code            int
	}{
		{"[[0, x, 1]]", "faithful", ok},
		{"[[0, x, 2]]", "faithful", failed},
		{"[[0, z, 1]]", "faithful", failed},
		{"[[0, x]]", "faithful", ok},
		{"[[0, x]]", "no-attempts", ok},
		{"[[1, x]]", "faithful", failed},
		{"[[0, z]]", "no-attempts", failed},
		{"[]", "faithful", failed},
		{"[{for: i, from: 0, to: 0, each: [[$(i), x]]}]", "faithful", ok},
	} {
		code, out, stderr := conform(t, "run", callsOf(t, tc.result), stub(tc.adapter))
		assert.Equal(t, tc.code, code, "%s on %s: %s%s", tc.result, tc.adapter, stderr, out)
	}
}

func TestRun_CallsOfWithOnlyPayloadsIsRefused(t *testing.T) {
	code, _, stderr := conform(t, "run", callsOf(t, "[x]"), stub("faithful"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "[offset, payload]")

	const form = "each item of calls_of must be [offset, payload]"
	code, out, _ := conform(t, "run", callsOf(t, "[[0, x]]"), stub("payloads"))
	assert.Equal(t, runner.ExitBroken, code)
	assert.Contains(t, out, form)
	code, out, _ = conform(t, "doctor", stub("payloads"))
	assert.NotEqual(t, runner.ExitOK, code)
	assert.Contains(t, out, form)
}

func TestProgram_CallsOfWithoutAttempts(t *testing.T) {
	code, out, stderr := conform(t, "program", "a", "--language=python", callsOf(t, "[[0, x]]"))
	require.Equal(t, runner.ExitOK, code, stderr)
	assert.Contains(t, out, `[[0, \"x\", 1]]`)

	code, _, stderr = conform(t, "program", "a", "--language=python", callsOf(t, "[[0, z]]"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "write each as [offset, payload, attempt]")
}
