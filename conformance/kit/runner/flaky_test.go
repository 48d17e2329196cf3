package runner_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// findFlaky runs a case that expects true. The broker gives the answer for each run, which counts from 1, and may be an
// error of the adapter.
func findFlaky(t *testing.T, needs []string, answer func(run int) any) (found runner.Report, runs int) {
	f := &fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
		runs++
		value := answer(runs)
		err, _ := value.(error)
		return adapter.Response{Results: [][]adapter.Result{{{Value: value}}}}, err
	}}
	f.hello.Features = needs
	cases := numbered(1)
	cases[0].Needs = needs
	first, _ := run(t, surfaceOf(f), cases)
	before := slices.Clone(first.Outcomes)
	found = runner.FindFlaky(t.Context(), surfaceOf(f), first)
	assert.Equal(t, before, first.Outcomes)
	return found, runs
}

func TestFindFlaky(t *testing.T) {
	// once has another answer in one run.
	once := func(usual any, n int, other any) func(int) any {
		return func(run int) any { return map[bool]any{false: usual, true: other}[run == n] }
	}
	always := func(value any) func(int) any { return func(int) any { return value } }
	taking := func(d time.Duration) func(int) any {
		return func(int) any {
			time.Sleep(d)
			return true
		}
	}
	threads := []string{surface.PubSubThreads}
	for why, tc := range map[string]struct {
		needs   []string
		answer  func(int) any
		verdict runner.Verdict
		runs    int
	}{
		"it always passes":        {threads, always(true), runner.Pass, 1000},
		"it always fails":         {nil, always(false), runner.Fail, 1000},
		"it always crashes":       {nil, always(&adapter.Crash{}), runner.Crash, 4},
		"it fails rarely":         {threads, once(true, 900, false), runner.Flaky, 1000},
		"it passes rarely":        {nil, once(false, 7, true), runner.Flaky, 1000},
		"it hangs at first":       {nil, once(true, 1, &adapter.Timeout{}), runner.Flaky, 1},
		"its wrong result varies": {nil, once(false, 2, "other"), runner.Flaky, 1000},
		"it fails with threads":   {threads, always(false), runner.Flaky, 1000},
		"it is slow":              {nil, taking(time.Second), runner.Pass, 61},
		"it is very slow":         {nil, taking(time.Hour), runner.Pass, 3},
	} {
		synctest.Test(t, func(t *testing.T) {
			found, runs := findFlaky(t, tc.needs, tc.answer)
			assert.Equal(t, []runner.Verdict{tc.verdict}, verdicts(found), why)
			assert.InDelta(t, tc.runs, runs, float64(tc.runs/10), why)
		})
	}

	found, _ := findFlaky(t, nil, once(true, 5, errors.New("garbage")))
	assert.EqualError(t, found.Broken, "garbage")
}

// A flaky line would hide each later race of the case.
func TestFindFlaky_FailureBeforeTheThreadsIsSteady(t *testing.T) {
	s := surfaceOf(recorder(1, false, true, false))
	first, _ := run(t, s, []corpus.Case{concurrent()})
	assert.Equal(t, []runner.Verdict{runner.Fail}, verdicts(runner.FindFlaky(t.Context(), s, first)))
}

func TestFindFlaky_RareLossGetsALineOfItsOwn(t *testing.T) {
	runs := 0
	s := surfaceOf(&fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
		records := []any{map[string]any{"payload": "a"}}
		switch runs++; runs {
		case 2:
			records = append(records, records[0])
		case 50:
			records = []any{}
		}
		return adapter.Response{Results: [][]adapter.Result{{{Value: records}}}}, nil
	}})
	cases := []corpus.Case{caseOf("a", []any{map[string]any{"payload": "a"}})}
	first, _ := run(t, s, cases)
	text, err := runner.RewriteKnown("* "+s.Name+" flaky r", []runner.Report{runner.FindFlaky(t.Context(), s, first)}, cases)
	require.NoError(t, err)
	assert.Regexp(t, `(?m)^a +\w+ +flaky:loss +r$`, text)
}
