package runner

import (
	"context"
	"slices"
)

// Limits of the search for the step that crashes or hangs.
const (
	maxSearches    = 10  // on each surface, because each search starts an adapter
	maxSearchSteps = 100 // of a case, because the search sends a request for each step
)

// locate finds the fatal step of the shortest cases that crashed or hung, except known failures.
// It searches at most one case that hung, because each such search waits for the timeout.
func locate(ctx context.Context, s Surface, outcomes []Outcome, options Options) {
	var fatal []*Outcome
	for i, o := range outcomes {
		if (o.Verdict == Crash || o.Verdict == Timeout) && !isConcurrent(o.Case) &&
			len(o.Case.Steps) <= maxSearchSteps && !options.knows(o.Case, s.Name) {
			fatal = append(fatal, &outcomes[i])
		}
	}
	slices.SortStableFunc(fatal, func(a, b *Outcome) int { return len(a.Case.Steps) - len(b.Case.Steps) })
	for _, o := range fatal[:min(len(fatal), maxSearches)] {
		session := Open(ctx, s)
		session.locate(ctx, o)
		session.Close(ctx)
		if o.Verdict == Timeout {
			return
		}
	}
}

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
