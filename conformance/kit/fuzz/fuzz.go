package fuzz

import (
	"context"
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
	Steps   int64         // the last trace is complete
	For     time.Duration // 0 is no limit
	Shrink  time.Duration // time limit for making a failing trace smaller, for each surface
	// Progress is called with the number of steps so far, from one goroutine.
	Progress func(steps int64)
}

// A Result is the result of a run.
type Result struct {
	Surfaces      []Surface // in the order of the arguments
	Traces, Steps int64     // that were drawn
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

// numbered is a trace on its way to the surfaces.
type numbered struct {
	Trace
	number uint64
	drawn  corpus.Case
}

// ahead is how many traces may wait for a slow surface.
const ahead = 64

// Run draws traces and runs them on all surfaces at the same time. A surface stops at
// its first failure.
func Run(ctx context.Context, surfaces []runner.Surface, o Options) Result {
	r := Result{Surfaces: make([]Surface, len(surfaces)), Reached: NewReached()}
	workers := make([]*worker, len(surfaces))
	var wg sync.WaitGroup
	for i, s := range surfaces {
		w := &worker{surface: s, result: &r.Surfaces[i], reached: NewReached(), traces: make(chan numbered, ahead), done: make(chan struct{})}
		workers[i] = w
		wg.Go(func() { w.work(ctx, o) })
	}
	r.draw(ctx, workers, o)
	wg.Wait()
	for _, w := range workers {
		for p, n := range w.reached.times {
			r.Reached.times[p] = max(r.Reached.times[p], n)
		}
	}
	return r
}

// draw draws one trace of each system in turn, until a limit is reached or all surfaces
// have stopped.
func (r *Result) draw(ctx context.Context, workers []*worker, o Options) {
	began := time.Now()
	for ctx.Err() == nil && r.Steps < o.Steps && (o.For == 0 || time.Since(began) < o.For) {
		number := uint64(r.Traces) / uint64(len(o.Systems))
		t := NewTrace(o.Seed, o.Systems[int(r.Traces)%len(o.Systems)], number)
		n := numbered{t, number, t.Case()}
		taken := false
		for _, w := range workers {
			taken = w.take(n) || taken
		}
		if !taken {
			break
		}
		r.Traces++
		r.Steps += int64(len(n.drawn.Steps))
		if o.Progress != nil {
			o.Progress(r.Steps)
		}
	}
	for _, w := range workers {
		close(w.traces)
	}
}

// A worker runs traces on one surface.
type worker struct {
	surface runner.Surface
	result  *Surface
	reached *Reached // by the calls that the surface has answered
	traces  chan numbered
	done    chan struct{} // closed when the worker stops
}

func (w *worker) take(n numbered) bool {
	select {
	case <-w.done:
		return false
	case w.traces <- n:
		return true
	}
}

func (w *worker) work(ctx context.Context, o Options) {
	session := runner.Open(ctx, w.surface)
	failed, outcome := w.judgeAll(ctx, session)
	close(w.done)
	session.Close(ctx)
	outcomes := w.result.Report.Outcomes
	w.result.Report = session.Report
	w.result.Report.Outcomes = outcomes
	if failed != nil {
		w.fail(ctx, *failed, outcome, o)
	}
}

// judgeAll returns the trace that failed, or nil.
func (w *worker) judgeAll(ctx context.Context, session *runner.Session) (*numbered, runner.Outcome) {
	if session.Over() {
		return nil, runner.Outcome{}
	}
	for n := range w.traces {
		o := w.judge(ctx, session, n)
		if o.Verdict.Failed() {
			return &n, o
		}
		if session.Over() || ctx.Err() != nil {
			break
		}
	}
	return nil, runner.Outcome{}
}

func (w *worker) judge(ctx context.Context, session *runner.Session, n numbered) runner.Outcome {
	hello, reached := session.Report.Hello, NewReached()
	if !slices.Contains(hello.Systems, n.drawn.System) {
		return runner.Outcome{Verdict: runner.NotApplicable}
	}
	c, _ := retell(n.drawn, hello.Features, reached)
	if !contain(hello.Features, c.Needs) {
		return runner.Outcome{Verdict: runner.NotApplicable}
	}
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
		o.Case.Needs = needs(o.Case)
	}
}
