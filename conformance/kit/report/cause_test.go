package report_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestText_OneFailureInFullForOneCause(t *testing.T) {
	r := runner.Report{Surface: "mine"}
	for i := range 5 {
		c := example()
		c.ID, c.Spec = fmt.Sprint("case-", i), []string{fmt.Sprintf("EB-%02d", i)}
		got := adapter.Result{Error: "Odd\x1b", Message: fmt.Sprint(i / 4)}
		d := runner.Divergence{Step: runner.Constructor, Got: got}
		c.System = []string{"event", "message", "message", "message", "pubsub"}[i] // each constructor has its own clause
		r.Outcomes = append(r.Outcomes, runner.Outcome{Case: c, Verdict: runner.Fail, Divergence: &d})
	}
	got := text(t, runOf(runner.ExitFailed, r), false)
	assert.Equal(t, 2, strings.Count(got, "again:"), "the last has another message")
	assert.Contains(t, got, "case-1 on mine: The constructor should return a broker, but failed with Odd\\u{1b}.\n")
	assert.Contains(t, got, "CLUE for mine: In 5 of 5 failing cases, the constructor fails unexpectedly.\n")
}

// onThreads returns the failure of a case of pub-sub whose last step is wrong.
func onThreads(id string, d runner.Divergence, calls ...corpus.Call) runner.Outcome {
	c := &corpus.Case{ID: id, System: "pubsub", Spec: []string{"PS-21"}, Needs: []string{surface.PubSubThreads}}
	for _, call := range calls {
		c.Steps = append(c.Steps, corpus.Step{Call: call})
	}
	d.Step = len(calls) - 1
	return runner.Outcome{Case: c, Verdict: runner.Fail, Divergence: &d}
}

func TestText_FailuresOnThreads(t *testing.T) {
	reached := corpus.Call{Op: "reached", Args: []any{"a", int64(2)}}
	callsOf := corpus.Call{Op: "calls_of", Args: []any{"t", "A"}}
	m0, m1 := []any{int64(0), "m0"}, []any{int64(1), "m1"}
	stall := runner.Divergence{Got: adapter.Result{Error: "InVain"}}
	stall.Handled = []runner.Handled{{Query: callsOf, Calls: []any{m1}}}
	order := runner.Divergence{Want: adapter.Result{Value: []any{m0, m1}}, Got: adapter.Result{Value: []any{m1, m0}}}
	twice := runner.Divergence{Want: order.Want, Got: adapter.Result{Value: []any{m0, m0}}}
	r := runner.Report{Surface: "mine", Outcomes: []runner.Outcome{
		onThreads("stall", stall, reached), onThreads("stall-2", stall, reached),
		onThreads("twice", twice, reached, callsOf),
		onThreads("order", order, reached, callsOf), onThreads("order-2", order, reached, callsOf),
		{Case: example(), Verdict: runner.Incomplete, Detail: runner.WaitedTooLong},
	}}
	got := text(t, runOf(runner.ExitFailed, r), false)
	assert.Regexp(t, `(?s)/twice on mine\n.*/order on mine\n.*/stall on mine\n`, got, "wrong values come first")
	assert.Equal(t, 1, strings.Count(got, "\n  the items are right, but the order is wrong\n"))
	assert.Contains(t, got, "order-2 on mine: Step 2 (calls_of) should return [[0, m0], [1, m1]], "+
		"but returned [[1, m1], [0, m0]]: the order is wrong.\n")
	assert.Contains(t, got, "stall-2 on mine: Step 1 (reached) did not see arrival 2 at the gate a; "+
		"calls_of t A returned [[1, m1]].\n")
	assert.Contains(t, got, "  then       calls_of t A → [[1, m1]]\n")
	assert.Contains(t, got, "GAVE UP on the threads of mine, because failures had waited for over 20s: "+
		"1 case did not run")

	protocol, err := os.ReadFile("../../PROTOCOL.md")
	require.NoError(t, err)
	quoted := regexp.MustCompile(`the protocol says: "(.+)"`).FindStringSubmatch(got)
	require.NotNil(t, quoted)
	assert.Contains(t, string(protocol), quoted[1])
}

func TestText_NamesTheFeaturesThatLeftOutCases(t *testing.T) {
	r := verdicts("pnnnn")
	for i, lacks := range []string{surface.LongIntegers, surface.NullStrings, surface.NullStrings, "event"} {
		r.Outcomes[i+1].Lacks = lacks
	}
	assert.Contains(t, text(t, runOf(runner.ExitOK, r), false),
		"\ncases left out for lack of a feature: 2 need null_strings, 1 needs long_integers\nok: ")
}
