package runner_test

import (
	"context"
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

// A gated is an adapter for pub-sub's threads, for a bubble. Each call returns null, but calls_of returns its name.
type gated struct {
	fake
	hangs func([]corpus.Call) bool // may be nil
}

// Do waits 8 s at each step reached for the gate named never, also after an earlier one has failed.
func (g *gated) Do(ctx context.Context, r adapter.Request) (adapter.Response, error) {
	const timeout = 30 * time.Second
	var took time.Duration
	results := make([]adapter.Result, len(r.Threads[0]))
	for i, call := range r.Threads[0] {
		if call.Op == "calls_of" {
			results[i].Value = call.Args[1]
		} else if call.Op == "reached" && call.Args[0] == "never" {
			results[i].Error, took = "InVain", took+8*time.Second
		}
	}
	if g.hangs != nil && g.hangs(r.Threads[0]) {
		took = time.Hour
	}
	select {
	case <-ctx.Done():
		return adapter.Response{}, ctx.Err()
	case <-time.After(min(took, timeout)):
	}
	if took > timeout {
		return adapter.Response{}, &adapter.Timeout{After: timeout}
	}
	return adapter.Response{Results: [][]adapter.Result{results}}, nil
}

// runGated also returns the time that the run would take.
func runGated(
	t *testing.T, hangs func([]corpus.Call) bool, o runner.Options, cases ...corpus.Case,
) (r runner.Report, took time.Duration) {
	t.Helper()
	g := &gated{hangs: hangs}
	g.hello = adapter.Hello{Systems: []string{"pubsub"}, Features: []string{surface.PubSubThreads}}
	s := runner.Surface{Name: "fake", Start: func(context.Context) (runner.Adapter, error) { return g, nil }}
	o.Locate = true
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		r = runner.Run(t.Context(), []runner.Surface{s}, cases, o)[0]
		took = time.Since(began)
	})
	return r, took
}

func step(op string, args ...any) corpus.Step {
	return corpus.Step{Call: corpus.Call{Op: op, Args: args}}
}

func subscribe(name, gate string) corpus.Step {
	return step("subscribe", "t", name, []any{map[string]any{"do": []any{[]any{"gate", gate}}}})
}

// waitsAt returns a case that publishes, and then waits at the gate several times.
func waitsAt(gate string, times int) corpus.Case {
	steps := slices.Repeat([]corpus.Step{step("reached", gate, int64(1))}, times)
	steps = append([]corpus.Step{subscribe("A", gate), step("publish", "t", "x")}, steps...)
	return corpus.Case{ID: gate, System: "pubsub", Needs: []string{surface.PubSubThreads}, Steps: steps}
}

func has(op string) func([]corpus.Call) bool {
	return func(calls []corpus.Call) bool {
		return slices.ContainsFunc(calls, func(c corpus.Call) bool { return c.Op == op })
	}
}

func TestGates_FailedReachedHasTheCallsOfHandlers(t *testing.T) {
	c := waitsAt("a", 1)
	c.Steps = append(c.Steps, subscribe("A", "a"), subscribe("B", "b"), subscribe("C", "b"), subscribe("D", "b"),
		subscribe("E", "never"), step("reached", "never", int64(1)))
	r, _ := runGated(t, nil, runner.Options{}, c)
	d := r.Outcomes[0].Divergence
	require.NotNil(t, d)
	assert.Equal(t, len(c.Steps)-1, d.Step)
	var names []any
	for _, h := range d.Handled {
		names = append(names, h.Calls)
	}
	assert.Equal(t, []any{"E", "A", "B", "C"}, names)
}

func TestGates_GivesUpOnlyOnThreads(t *testing.T) {
	good, bad, plain, elsewhere := waitsAt("a", 1), waitsAt("never", 1), waitsAt("a", 0), waitsAt("a", 1)
	plain.Needs, elsewhere.Needs = nil, []string{surface.PubSubThreads, surface.Status}
	r, _ := runGated(t, nil, runner.Options{}, bad, good, bad, good, bad, good, plain, elsewhere)
	assert.Equal(t, []runner.Verdict{
		runner.Fail, runner.Pass, runner.Fail, runner.Pass, runner.Fail,
		runner.Incomplete, runner.Pass, runner.NotApplicable,
	}, verdicts(r))
	assert.Equal(t, runner.WaitedTooLong, r.Outcomes[5].Detail)

	r, _ = runGated(t, nil, runner.Options{Complete: true}, bad, bad, bad, good)
	assert.Equal(t, runner.Pass, r.Outcomes[3].Verdict)
}

func TestGates_KnownFailuresDoNotCount(t *testing.T) {
	cases := slices.Repeat([]corpus.Case{waitsAt("never", 4)}, 5) // each times out
	r, _ := runGated(t, nil, runner.Options{Known: []runner.Known{{Case: "never", Surface: "fake"}}}, cases...)
	assert.Equal(t, slices.Repeat([]runner.Verdict{runner.Timeout}, 5), verdicts(r))
}

func TestGates_FindsTheCauseOfAHangWithinAMinute(t *testing.T) {
	first := func(hangs func([]corpus.Call) bool, c corpus.Case) runner.Outcome {
		r, took := runGated(t, hangs, runner.Options{}, slices.Repeat([]corpus.Case{c}, 60)...)
		assert.Less(t, took, 45*time.Second)
		assert.Equal(t, runner.Timeout, r.Outcomes[0].Verdict)
		return r.Outcomes[0]
	}
	assert.Equal(t, new(1), first(has("publish"), waitsAt("a", 200)).Fatal)
	assert.Equal(t, new(2), first(nil, waitsAt("never", 4)).WrongStep(), "the waits add up to a timeout")

	long := waitsAt("a", 200)
	long.Steps = append(long.Steps, step("gate", "done"))
	assert.Equal(t, new(202), first(has("gate"), long).Fatal)

	leavesGatesClosed := func(calls []corpus.Call) bool { return has("reached")(calls) && !has("open")(calls) }
	o := first(leavesGatesClosed, waitsAt("a", 200))
	assert.Nil(t, o.WrongStep())
	assert.Contains(t, o.Detail, "the adapter must open them at the end of each request")
}
