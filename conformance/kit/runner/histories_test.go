package runner_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter/adaptertest"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
)

// concurrent returns a case in which two threads create the same topic.
func concurrent() corpus.Case {
	create := func(topic string) corpus.Call { return corpus.Call{Op: "create", Args: []any{topic, int64(1)}} }
	return corpus.Case{
		ID: "c", System: "event", New: []any{int64(1)}, Rounds: 3, Check: corpus.Linearizable,
		Before:  []corpus.Step{{Call: create("t"), Returns: true}},
		Threads: [][]corpus.Call{{create("u")}, {create("u")}},
	}
}

// recorder returns these values, the first one for the call before the threads. The
// times of all calls overlap.
func recorder(overlap int64, values ...any) *fake {
	return &fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
		var response adapter.Response
		for _, v := range values {
			response.Results = append(response.Results, []adapter.Result{{Value: v, At: &adapter.Span{Call: 1, Return: 2}}})
		}
		response.Overlap = &overlap
		return response, nil
	}}
}

func TestRun_ConcurrentCases(t *testing.T) {
	silent := recorder(1, true, true, false)
	answer := silent.do
	silent.do = func(r adapter.Request) (adapter.Response, error) {
		response, err := answer(r)
		response.Overlap = nil
		return response, err
	}
	crash := &fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
		return adapter.Response{}, &adapter.Crash{How: "fell over"}
	}}
	refusing := &fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
		return adapter.Response{New: &adapter.Result{Error: "E", Message: "no"}}, nil
	}}
	for _, tc := range []struct {
		why     string
		adapter *fake
		verdict runner.Verdict
		detail  string
		exit    int
	}{
		{"one of the two makes it", recorder(1, true, true, false), runner.Pass, "", runner.ExitOK},
		{"both do", recorder(1, true, true, true), runner.Fail, "no order of the calls: create u 1 → true", runner.ExitFailed},
		{"the preparation goes wrong", recorder(1, false, true, false), runner.Fail,
			"before the threads, step 1: create t 1 → false instead of true", runner.ExitFailed},
		{"they never met", recorder(0, true, true, false), runner.Incomplete, "the threads met in only 0 of 100 histories instead of 1", runner.ExitIncomplete},
		{"only the times show that they met", silent, runner.Pass, "", runner.ExitOK},
		{"nobody says when", withPreparation(truthful()), runner.Incomplete, "returns no times", runner.ExitIncomplete},
		{"there is no broker", refusing, runner.Fail, "the constructor failed with E: no", runner.ExitFailed},
		{"a crash", crash, runner.Crash, "fell over, in history 1", runner.ExitFailed},
	} {
		report, exit := run(t, surfaceOf(tc.adapter), []corpus.Case{concurrent()})
		assert.Equal(t, tc.verdict, report.Outcomes[0].Verdict, tc.why)
		assert.Contains(t, report.Outcomes[0].Detail, tc.detail, tc.why)
		assert.Equal(t, tc.exit, exit, tc.why)
		assert.Equal(t, tc.verdict != runner.Pass, report.Outcomes[0].Stderr != "", tc.why)
	}
}

// withPreparation also returns results for the calls before the threads.
func withPreparation(f *fake) *fake {
	do := f.do
	f.do = func(r adapter.Request) (adapter.Response, error) {
		r.Threads = append([][]corpus.Call{r.Before}, r.Threads...)
		return do(r)
	}
	return f
}

// A surface that cannot make calls at the same time proves nothing about them.
func TestRun_ConcurrentCasesNeedThreads(t *testing.T) {
	f := truthful()
	f.hello.Serial = true
	report, exit := run(t, surfaceOf(f), []corpus.Case{concurrent(), caseOf("a", true)})
	assert.Equal(t, []runner.Verdict{runner.NotApplicable, runner.Pass}, verdicts(report))
	assert.Equal(t, `needs threads, but the hello has "serial": true`, report.Outcomes[0].Detail)
	assert.Equal(t, runner.ExitOK, exit)
}

// Concurrent cases run on another adapter, after the first one has ended.
func TestRun_ConcurrentCasesHaveAnAdapterOfTheirOwn(t *testing.T) {
	var started []string
	starts := func(name string, f *fake) func(context.Context) (runner.Adapter, error) {
		return func(context.Context) (runner.Adapter, error) { started = append(started, name); return f, nil }
	}
	s := runner.Surface{Name: "fake", Start: starts("plain", truthful()), Record: starts("counting", recorder(1, true, true, false))}
	report, _ := run(t, s, []corpus.Case{concurrent(), caseOf("a", true)})
	assert.Equal(t, []runner.Verdict{runner.Pass, runner.Pass}, verdicts(report))
	assert.Equal(t, []string{"plain", "counting"}, started)

	started = nil
	run(t, s, []corpus.Case{concurrent()})
	assert.Equal(t, []string{"counting"}, started)
}

func TestRun_ConcurrentCasesThatNobodyCanJudge(t *testing.T) {
	impossible := concurrent()
	impossible.New = []any{int64(0)}
	report, _ := run(t, surfaceOf(recorder(1, true, true, false)), []corpus.Case{impossible})
	assert.Equal(t, runner.Fail, report.Outcomes[0].Verdict)
	assert.Contains(t, report.Outcomes[0].Detail, "the reference model refuses the constructor: invalid argument: capacity")

	handlers := concurrent()
	handlers.System = "pubsub"
	handlers.Before, handlers.Threads = nil, [][]corpus.Call{{{Op: "drain"}}, {{Op: "drain"}}}
	f := truthful()
	f.hello.Systems = append(slices.Clone(f.hello.Systems), "pubsub")
	report, exit := run(t, surfaceOf(f), []corpus.Case{handlers})
	assert.Equal(t, runner.Incomplete, report.Outcomes[0].Verdict)
	assert.Contains(t, report.Outcomes[0].Detail, "a history of pubsub may only have")
	assert.Equal(t, runner.ExitIncomplete, exit)
}

// On a busy machine, threads may run one after the other for a while.
func TestRun_ThreadsThatDoNotMeetAtFirst(t *testing.T) {
	f := recorder(0, true, true, false)
	apart, rounds := f.do, 0
	f.do = func(r adapter.Request) (adapter.Response, error) {
		if rounds++; rounds < 7 {
			return apart(r)
		}
		return recorder(1, true, true, false).do(r)
	}
	report, exit := run(t, surfaceOf(f), []corpus.Case{concurrent()})
	assert.Equal(t, runner.Pass, report.Outcomes[0].Verdict)
	assert.Equal(t, &runner.Tally{Histories: 7, Calls: 14, Overlap: 1, Met: 1}, report.Outcomes[0].Histories)
	assert.Equal(t, runner.ExitOK, exit)
}

// A busy machine may run the threads in turn for seconds, in which a fast adapter makes many rounds.
func TestRun_ThreadsThatDoNotMeetForSomeTime(t *testing.T) {
	const overlapTime = 5 * time.Second
	for apartFor, want := range map[time.Duration]struct {
		verdict runner.Verdict
		took    time.Duration
	}{
		4 * time.Second: {runner.Pass, 4*time.Second + 50*time.Millisecond},
		time.Hour:       {runner.Incomplete, overlapTime + time.Second + 60*time.Millisecond}, // the second case gets less time
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			f := &fake{hello: hello, do: func(r adapter.Request) (adapter.Response, error) {
				defer time.Sleep(10 * time.Millisecond)
				return recorder(int64(time.Since(began)/apartFor), true, true, false).do(r)
			}}
			cases := []corpus.Case{concurrent(), concurrent()}
			o := runner.Options{OverlapTime: overlapTime}
			report := runner.Run(t.Context(), []runner.Surface{surfaceOf(f)}, cases, o)[0]
			assert.Equal(t, []runner.Verdict{want.verdict, want.verdict}, verdicts(report))
			assert.InDelta(t, want.took, time.Since(began), float64(20*time.Millisecond))
		})
	}
}

// On a starved machine, the first thread sleeps in a call, which then overlaps with all calls of the second.
func TestRun_OverlapAloneShowsNoRace(t *testing.T) {
	create := func(topic string) corpus.Call { return corpus.Call{Op: "create", Args: []any{topic, int64(1)}} }
	at := func(value bool, from, to int64) adapter.Result {
		return adapter.Result{Value: value, At: &adapter.Span{Call: from, Return: to}}
	}
	for why, tc := range map[string]struct {
		last    string // the topic of the second thread's last call
		every   int    // the first thread sleeps in its first call every n rounds, and otherwise in its second
		verdict runner.Verdict
		rounds  int
	}{
		"it sleeps in the contested call":      {"u", 1, runner.Pass, 100},
		"it seldom does":                       {"u", 8, runner.Pass, 200},
		"it very seldom does":                  {"u", 500, runner.Pass, 1000},
		"it does only once":                    {"u", 1000, runner.Incomplete, 1000},
		"the threads have no call in conflict": {"x", 5000, runner.Pass, 100},
	} {
		c, round := concurrent(), 0
		c.Before, c.Rounds = nil, 100
		c.Threads = [][]corpus.Call{{create("u"), create("v")}, {create("w"), create(tc.last)}}
		f := &fake{hello: hello, do: func(adapter.Request) (adapter.Response, error) {
			first := []adapter.Result{at(true, 1, 2), at(true, 3, 20)}
			if round++; round%tc.every == 0 {
				first = []adapter.Result{at(true, 1, 20), at(true, 21, 22)}
			}
			return adapter.Response{Results: [][]adapter.Result{first, {at(true, 10, 11), at(tc.last != "u", 12, 13)}}}, nil
		}}
		report, _ := run(t, surfaceOf(f), []corpus.Case{c})
		assert.Equal(t, tc.verdict, report.Outcomes[0].Verdict, why)
		assert.Equal(t, tc.rounds, report.Outcomes[0].Histories.Histories, why)
	}
}

// The count of the adapter may be too high, or made up.
func TestRun_OverlapIsComparedWithTheTimes(t *testing.T) {
	for stub, want := range map[string]runner.Tally{
		"threads": {Histories: 3, Calls: 6, Overlap: 6, Met: 1},
		"in-turn": {Histories: 100, Calls: 200},
	} {
		report, _ := run(t, runner.Process(stub, adaptertest.Command(stub), ample), []corpus.Case{concurrent()})
		assert.Equal(t, &want, report.Outcomes[0].Histories, stub)
		assert.Equal(t, want.Overlap > 0, report.Outcomes[0].Verdict == runner.Pass, stub)
	}
}

// The kit's table decides whether one of the project's surfaces is serial.
func TestRun_OwnSurfaceIsNotSerial(t *testing.T) {
	f := recorder(1, true, true, false)
	own, _ := surface.Find("go")
	f.hello = adapter.Hello{Surface: "go", Systems: own.Systems, Features: own.Features, Errors: own.Errors, Serial: true}
	s := surfaceOf(f)
	s.Name, s.Own = "go", &own
	report, exit := run(t, s, []corpus.Case{concurrent()})
	assert.ErrorContains(t, report.Broken, `its hello has "serial": true`)
	assert.Equal(t, runner.ExitBroken, exit)
}

// After a few searches that took too long, the others are skipped.
func TestRun_SearchesThatTakeTooLong(t *testing.T) {
	defer runner.LimitSearches(0)()
	c := concurrent()
	c.Rounds = 100
	report, exit := run(t, surfaceOf(recorder(1, true, true, false)), []corpus.Case{c})
	assert.Equal(t, runner.MaxTimeouts, report.Outcomes[0].Histories.Histories)
	assert.Contains(t, report.Outcomes[0].Detail, "3 of 3 histories took longer than 0s to check")
	assert.Equal(t, runner.ExitIncomplete, exit)
}

func TestRun_OwnSurfacesShareTheRounds(t *testing.T) {
	var surfaces []runner.Surface
	for _, name := range []string{"go", "c", "cpp", "python-c"} { // the last has no threads
		own, _ := surface.Find(name)
		f := recorder(1, true, true, false)
		f.hello = adapter.Hello{Surface: name, Systems: own.Systems, Features: own.AllFeatures(), Errors: own.Errors, Serial: own.Serial}
		s := surfaceOf(f)
		s.Name, s.Own = name, &own
		surfaces = append(surfaces, s)
	}
	surfaces = append(surfaces, surfaceOf(recorder(1, true, true, false))) // of another project
	for _, tc := range []struct {
		surfaces []runner.Surface
		rounds   int
		share    bool
		want     []int
	}{
		{surfaces, 100, true, []int{34, 34, 34, 100}},
		{surfaces, 12, true, []int{10, 10, 10, 12}},
		{surfaces, 3, true, []int{3, 3, 3, 3}},
		{surfaces, 100, false, []int{100, 100, 100, 100}},
		{surfaces[:1], 100, true, []int{100}},
	} {
		c := concurrent()
		c.Rounds = tc.rounds
		var made []int
		for _, report := range runner.Run(t.Context(), tc.surfaces, []corpus.Case{c}, runner.Options{ShareRounds: tc.share}) {
			if o := report.Outcomes[0]; o.Verdict == runner.Pass {
				made = append(made, o.Histories.Histories)
			}
		}
		assert.Equal(t, tc.want, made)
	}
}
