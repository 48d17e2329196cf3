package runner_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func parseKnown(t *testing.T, text string) []runner.Known {
	t.Helper()
	list, err := runner.ParseKnown(text)
	require.NoError(t, err)
	return list
}

func TestParseKnown(t *testing.T) {
	list := parseKnown(t, "# case surface verdict reason\n\n  a-case   go\tfail  the reason, in  words\n")
	assert.Equal(t, []runner.Known{{Case: "a-case", Surface: "go", Verdict: runner.Fail, Reason: "the reason, in words", Line: 3}}, list)
}

func TestParseKnown_Refuses(t *testing.T) {
	for text, reason := range map[string]string{
		"a go fail\n":             "line 1: \"a go fail\" is not a case, a surface, a verdict and a reason",
		"\na go pass because\n":   `line 2: the verdict must be fail, crash, timeout or flaky, not "pass"`,
		"a[ go fail r":            `line 1: "a[": syntax error in pattern`,
		"a go fail:1,2 r":         `"1,2" is not a list of wrong steps`,
		"a go flaky:1=abcd r":     "only the verdict fail has steps",
		"a go incomplete because": "must be fail, crash, timeout or flaky",
	} {
		_, err := runner.ParseKnown(text)
		assert.ErrorContains(t, err, reason)
	}
}

func outcomeOf(id string, verdict runner.Verdict) runner.Outcome {
	c := corpus.Case{System: "event", ID: id, Spec: []string{"EB-01"}, Why: "the\nrule"}
	return runner.Outcome{Case: &c, Verdict: verdict}
}

// outcomes returns the reports of a run with one case for each verdict. Two more cases exist.
func outcomes() []runner.Report {
	return []runner.Report{{Surface: "go", Outcomes: []runner.Outcome{
		outcomeOf("bad", runner.Fail), outcomeOf("dead", runner.Crash), outcomeOf("good", runner.Pass),
		outcomeOf("null", runner.NotApplicable), outcomeOf("late", runner.Incomplete),
	}}}
}

func allCases() (cases []corpus.Case) {
	for _, id := range []string{"bad", "dead", "good", "null", "late", "unselected", "racy"} {
		cases = append(cases, *outcomeOf(id, "").Case)
	}
	return cases
}

var allSurfaces = []string{"go", "python"}

func TestCompare(t *testing.T) {
	for text, why := range map[string]string{
		"bad go fail r":                      "",
		"dead go crash r":                    "",
		"event/bad go FAIL see #1":           "",
		"message/bad go fail r":              "its system is event, not message",
		"bad go fail r\nevent/bad go fail r": "is also on line 1",
		"good go fail r":                     "passes now: remove this line",
		"dead go fail r":                     "its verdict is now crash",
		"bad go timeout r":                   "its verdict is now fail",
		"null go fail r":                     "its verdict is now not applicable",
		"bad pyhton fail r":                  "there is no such surface",
		"unselected go fail r":               "",
		"bad python fail r":                  "",
		"late go fail r":                     "",
		"bad go fail r\nbad go fail r":       "is also on line 1",
		"bad go fail r\nbad go crash r":      "is also on line 1",

		"bad go flaky r\ndead go flaky r\ngood go flaky r": "",
		"null go flaky r":                "its verdict is now not applicable",
		"* go flaky r":                   "",
		"event/b* go fail r":             "",
		"*l* go fail r":                  "", // its cases do not apply, have no result, or did not run
		"*ad go fail r\ndead go crash r": "",
		"b* go fail r\n*ad go crash r":   "",
		"*d go fail r":                   "is wrong for 2 of its cases; for example, the verdict of dead is crash",
		"g* go fail r":                   "is wrong for 1 of its cases; for example, the verdict of good is pass",
		"* go flaky r\nb* go fail r":     "all its cases are on other lines, such as line 1, and the first pattern wins",
		"b* pyhton fail r":               "there is no such surface",
	} {
		stale := runner.Compare(parseKnown(t, text), outcomes(), allCases(), allSurfaces)
		if why == "" {
			assert.Empty(t, stale, text)
			continue
		}
		require.Len(t, stale, 1, text)
		assert.Equal(t, why, stale[0].Why, text)
		assert.Contains(t, stale[0].String(), stale[0].Known.Case)
	}
}

func TestOrphans(t *testing.T) {
	for _, text := range []string{"misspelt go fail r", "evnet/bad go fail r", "message/b* go fail r"} {
		list := parseKnown(t, "dead go crash r\nb* go fail r\n"+text)
		assert.Empty(t, runner.Compare(list, outcomes(), allCases(), allSurfaces), text)
		orphans := runner.Orphans(list, allCases())
		require.Len(t, orphans, 1, text)
		assert.Equal(t, 3, orphans[0].Known.Line, text)
	}
}

// Known failures do not make the run fail, but all other failures do.
func TestExit_KnownFailures(t *testing.T) {
	exit := func(text string, ids ...string) int {
		reports := outcomes()
		var kept []runner.Outcome
		for _, o := range reports[0].Outcomes {
			for _, id := range ids {
				if o.Case.ID == id {
					kept = append(kept, o)
				}
			}
		}
		reports[0].Outcomes = kept
		return runner.Exit(reports, runner.Compare(parseKnown(t, text), reports, allCases(), allSurfaces))
	}
	assert.Equal(t, runner.ExitFailed, exit("", "bad", "good"))
	assert.Equal(t, runner.ExitFailed, exit("badd go fail r", "bad", "good"), "a misspelt id hides nothing")
	assert.Equal(t, runner.ExitOK, exit("bad go fail r", "bad", "good"))
	assert.Equal(t, runner.ExitOK, exit("* go flaky r", "bad", "dead", "good"))
	assert.Equal(t, runner.ExitFailed, exit("b* go flaky r\n* python flaky r", "bad", "dead"))
	assert.Equal(t, runner.ExitStale, exit("good go fail r", "good"))
	assert.Equal(t, runner.ExitStale, exit("dead go fail r", "dead", "good"), "a crash hides behind no fail")
	assert.Equal(t, runner.ExitFailed, exit("good go fail r", "bad", "good"), "a failure comes before a stale entry")
	assert.Equal(t, runner.ExitStale, exit("good go fail r", "good", "late"), "a stale entry comes before what was not judged")
}

func TestCompare_LossesAndRaces(t *testing.T) {
	stall := outcomeOf("bad", runner.Fail)
	stall.Case.Steps = []corpus.Step{{Call: corpus.Call{Op: "reached"}}}
	stall.Wrong = []runner.Divergence{{Handled: []runner.Handled{{}}}}
	race, overwritten, dropped := outcomeOf("bad", runner.Fail), outcomeOf("bad", runner.Fail), stall
	overwritten.Illegal = &runner.Illegal{Judgement: history.Judgement{Anomaly: history.Anomaly{Name: history.OffsetReused}}}
	dropped.Wrong = []runner.Divergence{{Want: adapter.Result{Value: int64(-1)}, Got: adapter.Result{Value: int64(0)}}}
	for _, tc := range []struct {
		line    string
		outcome runner.Outcome
		red     bool
	}{
		{"b* go flaky r", stall, true},
		{"bad go flaky r", stall, true},
		{"bad go flaky:loss r", stall, false},
		{"b* go flaky r", overwritten, true},
		{"bad go fail r", overwritten, true},
		{"bad go flaky:loss r", overwritten, false},
		{"bad go fail r", dropped, true},
		{"bad go fail:1=abcd a step before the threads", race, true},
		{"bad go fail r", race, false},
	} {
		reports := []runner.Report{{Surface: "go", Outcomes: []runner.Outcome{tc.outcome}}}
		runner.Compare(parseKnown(t, tc.line), reports, allCases(), allSurfaces)
		assert.Equal(t, tc.red, reports[0].Outcomes[0].Red(), tc.line)
	}
}
