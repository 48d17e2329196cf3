// Package runner runs the cases on each surface and compares the results.
package runner

import (
	"context"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// An Adapter runs cases on one implementation. An [adapter.Crash] or an
// [adapter.Timeout] is the result of the case, and another adapter is started for the
// next one. After any other error, the surface gets no more cases.
type Adapter interface {
	Hello() adapter.Hello
	Probe(context.Context) error
	Do(context.Context, adapter.Request) (adapter.Response, error)
	Close(context.Context) error
	Stderr() string
}

// Options of a run. The zero value runs the cases in order.
type Options struct {
	Shuffle      bool
	Seed         uint64
	FirstFailure bool // stop the surface at its first failure, except those in Known
	Locate       bool // run some cases again to find the step that crashed or hung
	Complete     bool // ignore MaxWait, because diff needs a result for each case
	Known        []Known

	// ShareRounds divides the rounds of each concurrent case among the project's surfaces. Any other
	// surface makes all rounds.
	ShareRounds bool

	// OverlapTime is how long a concurrent case goes on while its threads meet too seldom. A fast adapter makes all
	// rounds of [Persistence] in a moment, in which a busy machine may give it only one core. With 0, these rounds are the limit.
	OverlapTime time.Duration

	// Progress is called after each case on each surface, from several goroutines. It may be nil.
	Progress func()

	// Script returns the script for each round of a concurrent case, for a surface with these
	// features; nil means the case's own script.
	Script func(c *corpus.Case, round int, features []string) history.Script
}

// surfacesPerCore limits the surfaces that run at the same time. More would only displace each other from
// the caches, and with fewer, a core would be idle while cases wait.
const surfacesPerCore = 3

// Run runs all cases on all surfaces, several at the same time. The reports are in
// the order of the surfaces, and outcomes in the order of the cases.
func Run(ctx context.Context, surfaces []Surface, cases []corpus.Case, o Options) []Report {
	order := order(len(cases), o)
	reports := make([]Report, len(surfaces))
	var wg sync.WaitGroup
	running := make(chan struct{}, surfacesPerCore*runtime.GOMAXPROCS(0))
	for i, s := range slices.Backward(surfaces) { // the project's slowest surface is the last
		var rounds func(*corpus.Case) int
		if o.ShareRounds && s.Own != nil {
			rounds = func(c *corpus.Case) int { return shareRounds(surfaces, c) }
		}
		running <- struct{}{}
		wg.Go(func() {
			defer func() { <-running }()
			reports[i] = judgeAll(ctx, s, cases, order, rounds, o)
		})
	}
	wg.Wait()
	return reports
}

func order(n int, o Options) []int {
	if o.Shuffle {
		return rand.New(rand.NewPCG(o.Seed, 0)).Perm(n)
	}
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	return order
}

// notReached is the detail of cases that did not run.
const notReached = "not reached"

// judgeAll runs the concurrent cases last, on an adapter of their own, which may use
// another library.
func judgeAll(ctx context.Context, s Surface, cases []corpus.Case, order []int, rounds func(*corpus.Case) int, o Options) Report {
	outcomes := make([]Outcome, len(cases))
	for i := range cases {
		outcomes[i] = Outcome{Case: &cases[i], Verdict: Incomplete, Detail: notReached}
	}
	sequential, concurrent := split(cases, order)
	var session *Session
	more := true
	if len(sequential) > 0 || len(concurrent) == 0 {
		session = Open(ctx, s)
		more = session.all(ctx, outcomes, sequential, o)
	}
	if len(concurrent) > 0 && more {
		if session == nil || session.Report.Hello.Has(surface.Threads) { // otherwise no case applies
			session = Open(ctx, s.recorder())
		}
		session.script = o.Script
		session.rounds = rounds
		session.overlapTime = o.OverlapTime
		session.all(ctx, outcomes, concurrent, o)
	}
	for i, outcome := range outcomes {
		if outcome.Detail == notReached && session.Report.Broken == nil { // otherwise the hello may be missing
			outcomes[i] = session.withoutRunning(outcome.Case)
		}
	}
	if o.Locate && session.Report.Broken == nil {
		locate(ctx, s, outcomes, o)
	}
	session.Report.Outcomes = outcomes
	return session.Report
}

func split(cases []corpus.Case, order []int) (sequential, concurrent []int) {
	for _, n := range order {
		if isConcurrent(&cases[n]) {
			concurrent = append(concurrent, n)
		} else {
			sequential = append(sequential, n)
		}
	}
	return sequential, concurrent
}

// all runs some of the cases and closes the session. It reports whether to continue
// with others.
func (s *Session) all(ctx context.Context, outcomes []Outcome, order []int, o Options) bool {
	s.mayFail = func(c *corpus.Case) bool { return o.knows(c, s.Report.Surface) }
	stop := false
	for _, n := range order {
		if s.Over() || stop {
			break
		}
		c := outcomes[n].Case
		if !usesGates(c) || o.Complete || s.waited(outcomes) < MaxWait {
			outcomes[n] = s.Judge(ctx, c)
		} else if outcomes[n] = s.withoutRunning(c); outcomes[n].Verdict == Incomplete {
			outcomes[n].Detail = WaitedTooLong
		}
		if o.Progress != nil {
			o.Progress()
		}
		stop = o.FirstFailure && outcomes[n].Verdict.Failed() && !s.mayFail(c)
	}
	s.Close(ctx)
	return !s.Over() && !stop
}

// MaxWait ends the cases on pub-sub's threads when their unexpected failures have taken this long together. That is
// three failed steps reached, or one timeout. The failures need not be in a row, because a broker that fails only
// some of these cases would also take minutes.
const MaxWait = 20 * time.Second

// WaitedTooLong is the detail of the cases that did not run because of [MaxWait].
const WaitedTooLong = "not reached, because earlier cases with threads failed after long waits"

// waited returns the time that counts for [MaxWait].
func (s *Session) waited(outcomes []Outcome) (sum time.Duration) {
	for _, o := range outcomes {
		if o.Verdict.Failed() && usesGates(o.Case) && !s.mayFail(o.Case) {
			sum += o.Took
		}
	}
	return sum
}

// knows reports whether the case is in the list of known failures of the surface.
func (o Options) knows(c *corpus.Case, surface string) bool {
	return slices.ContainsFunc(o.Known, func(k Known) bool { return k.Surface == surface && k.matches(c) })
}

// Request returns the request for a sequential case.
func Request(id int64, c *corpus.Case) adapter.Request {
	r := adapter.Request{ID: id, System: c.System, New: c.Constructor().Args}
	if c.NewRaises == "" {
		calls := make([]corpus.Call, len(c.Steps))
		for i, step := range c.Steps {
			calls[i] = step.Call
		}
		r.Threads = [][]corpus.Call{calls}
	}
	return r
}
