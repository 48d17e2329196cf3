package fuzz

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A shrinker makes a failing case smaller. The model returns the results of each
// smaller case, and it must fail with the same verdict.
type shrinker struct {
	judge   func(corpus.Case) runner.Outcome
	scope   scope
	verdict runner.Verdict
	over    func() bool // the time is up
	best    runner.Outcome
}

// Shrink returns the smallest case that it finds in the time, or false if the trace
// does not fail again.
func Shrink(ctx context.Context, session *runner.Session, t Trace, failed runner.Outcome, within time.Duration) (runner.Outcome, bool) {
	until := time.Now().Add(within)
	s := &shrinker{
		judge:   func(c corpus.Case) runner.Outcome { return session.Judge(ctx, &c) },
		scope:   scopeOf(session.Report, t.System),
		verdict: failed.Verdict,
		over: func() bool {
			return ctx.Err() != nil || session.Report.Broken != nil || !time.Now().Before(until)
		},
	}
	return s.shrink(t)
}

func (s *shrinker) shrink(t Trace) (runner.Outcome, bool) {
	if !s.try(t.draw(s.scope, nil)) {
		return s.best, false
	}
	s.redraw(t)
	for {
		before := s.size()
		s.cutSteps()
		s.leap()
		s.simplify()
		for s.cutPair() {
			s.cutSteps()
		}
		if s.size() == before || s.over() {
			return s.best, true
		}
	}
}

// size decreases with every simplification.
func (s *shrinker) size() int { return sizeOf(s.best.Case) }

// try runs a case, and keeps it if it fails.
func (s *shrinker) try(c corpus.Case) bool {
	c, is := retell(c, s.scope)
	if !is || s.over() {
		return false
	}
	o := s.judge(c)
	if o.Verdict != s.verdict {
		return false
	}
	s.best = o
	return true
}

// redraw removes steps and draws the later ones again, because they depend on the
// state. For example, an acknowledgement then uses the new offset.
func (s *shrinker) redraw(t Trace) {
	t.Steps = t.Steps[:s.needed(len(t.Steps))]
	t.Steps = cutList(t.Steps, func(steps []uint64) bool {
		return s.try(Trace{t.System, t.New, steps}.draw(s.scope, nil))
	})
}

// needed returns the number of steps up to the failure if the best case has n steps, and
// otherwise n.
func (s *shrinker) needed(n int) int {
	if d := s.best.Divergence; d != nil && len(s.best.Case.Steps) == n {
		return d.Step + 1
	}
	return n
}

// leap tries other constructors. They are not simpler, but may need fewer steps.
func (s *shrinker) leap() {
	for _, c := range otherConstructors(*s.best.Case) {
		before := s.best
		if s.try(c) {
			s.cutSteps()
		}
		if s.size() >= sizeOf(before.Case) {
			s.best = before
		}
	}
}

// cutSteps removes steps without changing the others.
func (s *shrinker) cutSteps() {
	c := *s.best.Case
	c.Steps = c.Steps[:s.needed(len(c.Steps))]
	s.try(c)
	cutList(s.best.Case.Steps, func(steps []corpus.Step) bool {
		c := *s.best.Case
		c.Steps = steps
		return s.try(c)
	})
}

// fewSteps is small enough to try all pairs of steps.
const fewSteps = 24

// cutPair removes two steps that need each other, for example a publish and the poll of
// its message.
func (s *shrinker) cutPair() bool {
	steps := s.best.Case.Steps
	if len(steps) > fewSteps {
		return false
	}
	for j := range steps {
		for i := range j {
			c := *s.best.Case
			c.Steps = slices.Concat(steps[:i], steps[i+1:j], steps[j+1:])
			if s.try(c) {
				return true
			}
		}
	}
	return false
}

// cutList is delta debugging. It removes half of the elements, then smaller parts, and
// single ones last, while the list still fails.
func cutList[E any](list []E, fails func([]E) bool) []E {
	for run := (len(list) + 1) / 2; run > 0; {
		cut := false
		for end := len(list); end > 0; end -= run {
			start := max(0, end-run)
			shorter := slices.Concat(list[:start], list[end:])
			if fails(shorter) {
				list, cut = shorter, true
			}
		}
		if run == 1 && cut {
			continue
		}
		run /= 2
	}
	return list
}
