package fuzz

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// Options of a run. It ends at the first limit.
type Options struct {
	Seed    uint64
	Systems []string
	Steps   int64         // for each surface; the last trace is complete
	For     time.Duration // 0 is no limit
	Shrink  time.Duration // time limit for making a failing trace smaller, for each surface
	// Progress is called with the steps of the slowest surface that still runs. The calls do not overlap.
	Progress func(steps int64)
}

// A Result is the result of a run.
type Result struct {
	Surfaces      []Surface // in the order of the arguments
	Traces, Steps int64     // that were drawn; the highest count of any surface
	Reached       *Reached  // for each kind of result, the highest count of any surface
}

// A Surface has the results on one surface.
type Surface struct {
	Report        runner.Report // its outcomes are one trace that passed and the one that failed
	Traces, Steps int64         // that ran, including the failing step
	Busy          time.Duration // time of waiting for the adapter
	Failure       *Failure      // nil if there is none
}

// A Failure is a trace that failed, and the smallest case made of it.
type Failure struct {
	Trace    Trace
	Number   uint64 // of the trace in its system
	Smallest runner.Outcome
	Again    bool // it failed again on a new adapter
}

// Run runs traces, which are sequences of random calls, on all surfaces at the same time. Each surface draws its own
// traces, because they depend on its features. A surface stops at its first failure.
func Run(ctx context.Context, surfaces []runner.Surface, o Options) Result {
	r := Result{Surfaces: make([]Surface, len(surfaces)), Reached: NewReached()}
	p := &progress{report: o.Progress, steps: map[*worker]int64{}}
	workers := make([]*worker, len(surfaces))
	for i, s := range surfaces {
		workers[i] = &worker{surface: s, result: &r.Surfaces[i], reached: NewReached(), progress: p}
		p.steps[workers[i]] = 0
	}
	var wg sync.WaitGroup
	for _, w := range workers {
		wg.Go(func() { w.work(ctx, o) })
	}
	wg.Wait()
	for _, w := range workers {
		r.Traces = max(r.Traces, w.result.Traces)
		r.Steps = max(r.Steps, w.result.Steps)
		for p, n := range w.reached.times {
			r.Reached.times[p] = max(r.Reached.times[p], n)
		}
	}
	return r
}

// progress reports how far the slowest worker is.
type progress struct {
	mu     sync.Mutex        // guards steps and the calls of report
	report func(steps int64) // may be nil
	steps  map[*worker]int64 // of the workers that still run
}

func (p *progress) advance(w *worker) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.steps[w] = w.result.Steps
	if p.report != nil {
		p.report(slices.Min(slices.Collect(maps.Values(p.steps))))
	}
}

func (p *progress) remove(w *worker) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.steps, w)
}

// A worker runs traces on one surface.
type worker struct {
	surface  runner.Surface
	result   *Surface
	reached  *Reached // by the calls that the surface has answered
	progress *progress
}

// numbered is a trace with its number in its system.
type numbered struct {
	Trace
	number uint64
}

func (w *worker) work(ctx context.Context, o Options) {
	session := runner.Open(ctx, w.surface)
	failed, outcome := w.judgeAll(ctx, session, o)
	w.progress.remove(w)
	session.Close(ctx)
	outcomes := w.result.Report.Outcomes
	w.result.Report = session.Report
	w.result.Report.Outcomes = outcomes
	if failed != nil {
		w.fail(ctx, *failed, outcome, o)
	}
}

// judgeAll runs one trace of each system in turn, until a limit is reached. It returns the trace that failed, or nil.
func (w *worker) judgeAll(ctx context.Context, session *runner.Session, o Options) (*numbered, runner.Outcome) {
	hello := session.Report.Hello
	systems := slices.DeleteFunc(slices.Clone(o.Systems), func(system string) bool {
		return !hello.Has(system) || !session.Report.Profiles.HasRandomCalls(system, hello.Features)
	})
	if len(systems) == 0 {
		return nil, runner.Outcome{}
	}
	began := time.Now()
	for i := 0; ctx.Err() == nil && !session.Over() && w.result.Steps < o.Steps; i++ {
		number := uint64(i / len(systems))
		t := NewTrace(o.Seed, systems[i%len(systems)], number)
		outcome := w.judge(ctx, session, t)
		w.progress.advance(w)
		if outcome.Verdict.Failed() {
			return &numbered{t, number}, outcome
		}
		if o.For > 0 && time.Since(began) >= o.For {
			break
		}
	}
	return nil, runner.Outcome{}
}

func (w *worker) judge(ctx context.Context, session *runner.Session, t Trace) runner.Outcome {
	reached := NewReached()
	c := t.draw(scopeOf(session.Report, t.System), reached)
	o := session.Judge(ctx, &c)
	if o.Verdict == runner.Pass || o.Verdict == runner.Fail {
		for p, n := range reached.times {
			w.reached.times[p] += n
		}
	}
	w.result.Busy += o.Took
	w.result.Traces++
	w.result.Steps += int64(len(c.Steps))
	if o.Verdict != runner.Pass || w.result.Traces == 1 {
		w.result.Report.Outcomes = append(w.result.Report.Outcomes, o)
	}
	return o
}

// fail makes the trace smaller, on a new adapter.
func (w *worker) fail(ctx context.Context, n numbered, failed runner.Outcome, o Options) {
	session := runner.Open(ctx, w.surface)
	smallest, again := Shrink(ctx, session, n.Trace, failed, o.Shrink)
	session.Close(ctx)
	if !again {
		smallest = failed
	}
	cutBehind(&smallest)
	name(&smallest, o.Seed)
	w.result.Failure = &Failure{n.Trace, n.number, smallest, again}
}

// cutBehind removes the steps after the one that failed. It keeps them if no earlier step
// succeeds, because a case needs a step that succeeds.
func cutBehind(o *runner.Outcome) {
	d := o.Divergence
	if d == nil || d.Step == runner.Constructor {
		return
	}
	through := o.Case.Steps[:d.Step+1]
	if slices.ContainsFunc(through, func(s corpus.Step) bool { return s.Raises == "" }) {
		o.Case.Steps = through
		label(o.Case)
	}
}
