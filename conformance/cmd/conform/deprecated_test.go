package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// callsOf returns the flag for a corpus with one case, which expects this result of calls_of.
// The right results are [[0, x, 1]] and [x].
func callsOf(t *testing.T, result string) string {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "a.yaml"), fmt.Appendf(nil, `{system: pubsub, cases: [{id: a, spec: [PS-05], why: b, steps: [
		{call: [create_topic, t], returns: true}, {call: [subscribe, t, a, []], returns: null}, {call: [publish, t, x], returns: 0},
		{call: [drain], returns: 1}, {call: [calls_of, t, a], returns: %s}]}]}`, result), 0o600))
	return "--cases=" + folder
}

func TestRun_FormsOfCallsOf(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const ok, failed = runner.ExitOK, runner.ExitFailed
	for result, codes := range map[string][2]int{
		"[[0, x, 1]]": {ok, ok},
		"[[0, x, 2]]": {failed, ok},
		"[[0, z, 1]]": {failed, failed},
		"[[0, x]]":    {ok, ok},
		"[[1, x]]":    {failed, ok},
		"[[0, z]]":    {failed, failed},
		"[x]":         {ok, ok},
		"[z]":         {failed, failed},
		"[x, x]":      {failed, failed},
		"[]":          {failed, failed},

		"[{for: i, from: 0, to: 0, each: [[$(i), x]]}]": {ok, ok},
	} {
		for i, name := range []string{"long-form", "short-form"} {
			code, out, stderr := conform(t, "run", callsOf(t, result), stub(name), "--json=-")
			assert.Equal(t, codes[i], code, "%s on %s: %s%s", result, name, stderr, out)
		}
	}
}

func TestRun_BlockTimeoutComesWithTheLongForm(t *testing.T) {
	const pattern = "pubsub-new-block-timeout-0-is-accepted"
	code, out, _ := conform(t, "run", stub("long-form"), "--require=block_timeout", pattern)
	assert.Equal(t, runner.ExitOK, code, out)

	code, out, _ = conform(t, "run", stub("short-form"), "-v", pattern)
	assert.Equal(t, runner.ExitIncomplete, code, out)
	assert.Contains(t, out, "(needs block_timeout)")

	code, out, _ = conform(t, "run", stub("short-form"), "--require=block_timeout", callsOf(t, "[x]"))
	assert.Equal(t, runner.ExitBroken, code, out)
	assert.Contains(t, out, "its hello lacks block_timeout")
}

func TestRun_BrokenCallsOfDoesNotStopOtherSystems(t *testing.T) {
	code, out, _ := conform(t, "run", stub("no-form"), "retry-of-the-delivery-in-flight")
	assert.Equal(t, runner.ExitOK, code, out)
}

func TestDoctor_NamesTheShortForm(t *testing.T) {
	code, out, _ := conform(t, "doctor", stub("short-form"))
	assert.Equal(t, runner.ExitOK, code, out)
	assert.Contains(t, out, "calls_of returns only payloads")
	_, out, _ = conform(t, "doctor", stub("long-form"))
	assert.NotContains(t, out, "calls_of returns only payloads")
}

func TestProgram_ShortFormOfCallsOf(t *testing.T) {
	_, long, _ := conform(t, "program", "a", "--language=python", callsOf(t, "[[0, x, 1]]"))
	code, out, stderr := conform(t, "program", "a", "--language=python", callsOf(t, "[x]"))
	require.Equal(t, runner.ExitOK, code, stderr)
	const result = `[[0, \"x\", 1]]`
	assert.Contains(t, long, result)
	assert.Contains(t, out, result)

	code, _, stderr = conform(t, "program", "a", "--language=python", callsOf(t, "[z]"))
	assert.Equal(t, runner.ExitUsage, code)
	assert.Contains(t, stderr, "write each as [offset, payload, attempt]")
}

func TestRun_KnownFailureOfARetiredCase(t *testing.T) {
	const passes, retired = "retry-of-the-delivery-in-flight", "ack-by-a-member-without-partitions-is-false"
	list := filepath.Join(t.TempDir(), "known.txt")
	for other, want := range map[string]int{"#": runner.ExitOK, passes: runner.ExitStale, "misspelt": runner.ExitStale} {
		require.NoError(t, os.WriteFile(list, fmt.Appendf(nil, "%s faithful fail r\n%s faithful fail r\n", retired, other), 0o600))
		code, report, out := conform(t, "run", stub("faithful"), "--known-failing="+list, "--json=-", passes)
		assert.Equal(t, want, code, out)
		assert.Contains(t, out, "WARNING  list of known failures, line 1: "+retired+" on faithful (fail): this case no longer exists")
		assert.Contains(t, report, `"retired": [`)
	}
}

func TestMutate_Score(t *testing.T) {
	for _, flag := range []string{"--sample=1", "--system=event", "--path=broker/event"} {
		code, _, stderr := conform(t, "mutate", "--score=SCORE.md", flag)
		assert.Equal(t, runner.ExitUsage, code)
		assert.Contains(t, stderr, "conform: --score: ")
	}

	survivor := mutation.Mutant{File: "a.go", Line: 7, Function: "f", Before: "8", After: "9", Reason: "the table grows", Accepted: 1}
	results := []mutation.Result{{Fate: mutation.Killed}, {Fate: mutation.Killed}, {Fate: mutation.TimedOut},
		{Fate: mutation.Stillborn}, {Fate: mutation.Survived, Mutant: survivor}}
	page := scorePage{file: filepath.Join(t.TempDir(), "SCORE.md")}
	page.add(mutation.NewScore("event", results, true), results)
	require.NoError(t, page.write())
	written, err := os.ReadFile(page.file)
	require.NoError(t, err)
	assert.NoError(t, checkOverwrite(page.file))
	assert.Contains(t, string(written), "\n| event | 4 | 2 | 1 | 1 | 1 (25.0 %) | 100.0 % |\n")
	assert.Contains(t, string(written), "\n- `a.go:7 f: 8 => 9`: the table grows\n")
}
