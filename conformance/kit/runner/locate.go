package runner

import (
	"context"
	"errors"
	"slices"
	"time"
)

// Limits of the search for the step that crashes or hangs.
const (
	maxSearches    = 10  // on each surface, because each search starts an adapter
	maxSearchSteps = 100 // of a case, because the search sends a request for each step

	maxGateSearchWait = 10 * time.Second // for each of these requests on pub-sub's threads; reached fails after 8 s
)

// locate finds the fatal step of the shortest cases that crashed or hung, except known failures.
// It searches at most one case that hung, because each such search waits for the timeout.
func locate(ctx context.Context, s Surface, outcomes []Outcome, options Options) {
	var fatal []*Outcome
	for i, o := range outcomes {
		isFatal := o.Verdict == Crash || o.Verdict == Timeout
		canSearch := !isConcurrent(o.Case) && (len(o.Case.Steps) <= maxSearchSteps || hungAtGates(o))
		if isFatal && canSearch && !options.knows(o.Case, s.Name) {
			fatal = append(fatal, &outcomes[i])
		}
	}
	slices.SortStableFunc(fatal, func(a, b *Outcome) int { return len(a.Case.Steps) - len(b.Case.Steps) })
	for _, o := range fatal[:min(len(fatal), maxSearches)] {
		session := Open(ctx, s)
		if hungAtGates(*o) && !session.Over() {
			session.locateAtGates(ctx, o)
		} else {
			session.locate(ctx, o)
		}
		session.Close(ctx)
		if o.Verdict == Timeout {
			return
		}
	}
}

func hungAtGates(o Outcome) bool { return o.Verdict == Timeout && usesGates(o.Case) }

// locate runs the case with 0, 1, 2… steps, because an adapter answers all steps together. If the
// first of these runs that fails ends like the whole case, its last step is the fatal step. A crash
// must also repeat in a new process, because earlier requests may have caused it.
func (s *Session) locate(ctx context.Context, o *Outcome) {
	alike := func(other Outcome) bool { return other.Verdict == o.Verdict && other.Detail == o.Detail }
	for n := 0; n <= len(o.Case.Steps) && !s.Over(); n++ {
		short := *o.Case
		short.Steps = short.Steps[:n]
		again := s.Judge(ctx, &short)
		if again.Verdict == Pass {
			continue
		}
		if alike(again) && (o.Verdict == Timeout || alike(s.Judge(ctx, &short))) {
			o.Fatal, o.Stderr = new(n-1), again.Stderr
		}
		return
	}
}

// gatesStayClosed ends the detail of a case that hangs only while a gate is closed.
const gatesStayClosed = ", but the case passes if it opens its gates; " +
	"the adapter must open them at the end of each request"

// locateAtGates is like locate, for a case on pub-sub's threads that hung. Each run ends by opening its gates, because
// otherwise an adapter that leaves them closed would seem to hang at an early step.
func (s *Session) locateAtGates(ctx context.Context, o *Outcome) {
	steps := o.Case.Steps
	run := func(n int) (again Outcome, hung bool) {
		short := *o.Case
		short.Steps = withOpenGates(steps[:n])
		limited, cancel := context.WithTimeout(ctx, maxGateSearchWait)
		defer cancel()
		again = s.Judge(limited, &short)
		return again, again.Verdict == Timeout || errors.Is(limited.Err(), context.DeadlineExceeded)
	}
	for n := 0; n <= min(len(steps), maxSearchSteps); n++ {
		switch again, hung := run(n); {
		case hung:
			o.Fatal = new(n - 1)
			return
		case again.Verdict == Fail && again.Divergence.Step < n: // the hang follows a wrong result
			o.Divergence = again.Divergence
			return
		case again.Verdict != Pass:
			return
		}
	}
	if last := len(steps) - 1; last >= maxSearchSteps && steps[last].Call.Op == "gate" { // it waits without a limit
		if again, _ := run(last); again.Verdict == Pass {
			o.Fatal = &last
		}
		return
	}
	if len(withOpenGates(steps)) == len(steps) {
		return
	}
	if again, _ := run(len(steps)); again.Verdict == Pass {
		o.Detail += gatesStayClosed
	}
}
