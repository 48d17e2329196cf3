package runner

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Limits of the search for flaky cases on one surface. Each case runs at least leastRuns times, even if time is up.
const (
	leastRuns     = 3
	mostRuns      = 1000
	timeForTrials = time.Minute
)

// ExpectingAll returns options with which no failure stops a surface, or starts a search for its step.
func (o Options) ExpectingAll(surfaces ...Surface) Options {
	o.Known = nil
	for _, s := range surfaces {
		o.Known = append(o.Known, Known{Case: "*", Surface: s.Name, Verdict: Flaky})
	}
	return o
}

// FindFlaky repeats the cases of a report, and returns a copy in which some have the verdict [Flaky]:
//
//   - cases whose verdict or wrong result varies. A result that varies may be right by chance.
//   - cases that hang, or fail with threads. They may pass after any number of failures, and each failure takes long.
//
// If the adapter breaks, the copy has the error.
func FindFlaky(ctx context.Context, s Surface, r Report) Report {
	r.Outcomes = slices.Clone(r.Outcomes)
	var trials []*trial
	for i, o := range r.Outcomes {
		if o.Verdict == Timeout || o.failedWithThreads() {
			r.Outcomes[i].Verdict = Flaky
		}
		_, r.Outcomes[i].hasLost = o.firstLoss()
		trials = append(trials, &trial{Outcome: &r.Outcomes[i], runs: 1, spent: o.Took, hasHung: o.Verdict == Timeout})
	}
	deadline := time.Now().Add(timeForTrials)
	for r.Broken == nil {
		trials = slices.DeleteFunc(trials, (*trial).isOver)
		batch := nextBatch(trials, time.Until(deadline))
		if len(batch) == 0 {
			break
		}
		cases := make([]corpus.Case, len(batch))
		for i, t := range batch {
			cases[i] = *t.Case
		}
		again := Run(ctx, []Surface{s}, cases, Options{}.ExpectingAll(s))[0]
		for i, t := range batch {
			t.add(again.Outcomes[i])
		}
		r.Broken, r.Stderr = again.Broken, again.Stderr
	}
	return r
}

// failedWithThreads is false if a concurrent case has failed before its threads.
func (o Outcome) failedWithThreads() bool {
	hasHandlers := usesGates(o.Case) || slices.Contains(o.Case.Needs, surface.Services)
	return o.Verdict.Failed() && (hasHandlers || (isConcurrent(o.Case) && o.Wrong == nil))
}

// differs reports whether another run of the case had another result.
func (o Outcome) differs(again Outcome) bool {
	return again.Verdict.Judged() && (again.Verdict != o.Verdict || again.Symptom() != o.Symptom())
}

// SteadyRuns is how often a flaky case must fail in the same way to count as steady. Each run has a new adapter,
// because some languages draw the order of their maps once for a process.
const SteadyRuns = 20

// FindSteady marks the cases that are listed as flaky, but always have the same wrong results. Otherwise their lines
// would excuse any fault. It repeats only the cases for which that matters. It leaves out failures with threads, because
// a race may show in each run.
func FindSteady(ctx context.Context, s Surface, r *Report, list []Known) {
	var suspects []*Outcome
	for i, o := range r.Outcomes {
		entry := entryFor(list, o.Case, r.Surface)
		isFlaky := entry != nil && entry.Verdict == Flaky && !o.failedWithThreads()
		if isFlaky && entry.excuses(o) && o.BeyondPlain() != nil {
			suspects = append(suspects, &r.Outcomes[i])
		}
	}
	for runs := 1; runs < SteadyRuns && len(suspects) > 0 && r.Broken == nil; runs++ {
		session := Open(ctx, s)
		suspects = slices.DeleteFunc(suspects, func(o *Outcome) bool { return !session.Over() && o.differs(session.Judge(ctx, o.Case)) })
		session.Close(ctx)
		r.Broken, r.Stderr = session.Report.Broken, session.Report.Stderr
	}
	for _, o := range suspects {
		o.steady = true
	}
}

// A trial counts the runs of one case.
type trial struct {
	*Outcome // of the first run

	runs    int
	spent   time.Duration
	hasHung bool
}

func (t *trial) add(again Outcome) {
	t.runs++
	t.spent += again.Took
	if t.differs(again) {
		t.Verdict = Flaky
	}
	_, isLost := again.firstLoss()
	t.hasLost, t.hasHung = t.hasLost || isLost, t.hasHung || again.Verdict == Timeout
}

func (t *trial) isOver() bool {
	if t.Verdict == Flaky { // its line must say whether it may lose a record
		return t.hasLost || t.hasHung || t.runs >= mostRuns
	}
	if t.Verdict == Crash { // each run needs a new adapter
		return t.runs >= leastRuns
	}
	return !t.Verdict.Judged() || t.runs >= mostRuns
}

// nextBatch returns each trial as often as it is to run. The trials get equal shares of the time that is left. A batch
// at most doubles the runs, so that a case that hangs drops out early.
func nextBatch(trials []*trial, left time.Duration) (batch []*trial) {
	for n := range mostRuns {
		for _, t := range trials {
			share := left / time.Duration(len(trials))
			fits := time.Duration(n+1)*t.spent/time.Duration(t.runs) < share
			if n < min(t.runs, mostRuns-t.runs) && (fits || t.runs+n < leastRuns) {
				batch = append(batch, t)
			}
		}
	}
	return batch
}
