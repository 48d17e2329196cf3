package runner

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// MaxTimeouts is how many timeouts in a row end the run of a surface. Known failures do not count.
const MaxTimeouts = 3

// A Session runs one case after the other on one surface. It must be closed, and
// belongs to one goroutine.
type Session struct {
	Report Report // without outcomes, which the caller collects

	surface  Surface
	adapter  Adapter // nil if none is running
	asked    int64   // number of requests so far, and the id of the last one
	timeouts int     // in a row

	script func(*corpus.Case, int, []string) history.Script // see Options
	rounds func(*corpus.Case) int                           // returns this surface's share of the rounds; nil means all

	overlapTime time.Duration // see Options

	mayFail func(*corpus.Case) bool // reports whether a failure is known; nil means that none is
}

// Open starts the adapter, so that one that cannot be started is noticed even without
// cases.
func Open(ctx context.Context, s Surface) *Session {
	session := &Session{surface: s, Report: Report{Surface: s.Name, Profiles: s.Profiles}}
	session.start(ctx)
	if !session.Over() {
		session.probe(ctx)
	}
	return session
}

// Over reports whether no more cases can run.
func (s *Session) Over() bool { return s.Report.Broken != nil || s.Report.GaveUp }

// start starts an adapter. An error here belongs to the surface, not to a case.
func (s *Session) start(ctx context.Context) {
	a, err := s.surface.Start(ctx)
	if err != nil {
		s.Report.Broken = err
		if broke := (*adapter.Break)(nil); errors.As(err, &broke) {
			s.Report.Stderr = broke.Stderr
		}
		return
	}
	s.adapter = a
	s.Report.Hello = a.Hello()
	if err := s.surface.check(s.Report.Hello); err != nil {
		s.broke(err)
	}
}

// probe ends the session if the adapter cannot tell errors apart. If the adapter crashes or
// times out, the first case starts another one.
func (s *Session) probe(ctx context.Context) {
	err := s.adapter.Probe(ctx)
	var broke *adapter.Break
	switch {
	case errors.As(err, &broke):
		s.broke(err)
	case err != nil:
		s.adapter = nil
	}
}

// Close ends the adapter if it is running.
func (s *Session) Close(ctx context.Context) {
	if s.adapter == nil {
		return
	}
	if err := s.adapter.Close(ctx); err != nil && s.Report.Broken == nil {
		s.broke(err)
	}
}

// broke records why no more cases can run.
func (s *Session) broke(err error) {
	s.Report.Broken = err
	s.Report.Stderr = s.adapter.Stderr()
}

// Judge runs a case.
func (s *Session) Judge(ctx context.Context, c *corpus.Case) Outcome {
	o := s.withoutRunning(c)
	if o.Verdict == NotApplicable {
		return o
	}
	if s.adapter == nil {
		s.start(ctx)
	}
	if s.Report.Broken == nil {
		began := time.Now()
		s.carryOut(ctx, &o)
		o.Took = time.Since(began)
	}
	return o
}

// withoutRunning returns the outcome of a case that has not run: it is not applicable, or incomplete.
func (s *Session) withoutRunning(c *corpus.Case) Outcome {
	o := Outcome{Case: c, Verdict: NotApplicable, Lacks: lacks(s.Report.Hello, c)}
	switch own := s.surface.Own; {
	case o.Lacks == surface.Threads:
		o.Detail = "needs " + o.Lacks + `, but the hello has "serial": true`
	case o.Lacks != "":
		o.Detail = "needs " + o.Lacks
	case c.IsRandom() && !s.surface.Profiles.HasRandomCalls(c.System, s.Report.Hello.Features):
		o.Detail = "needs a feature of " + s.surface.Profiles.String()
	case own != nil && own.SerialSends && onlySends(c):
		o.Detail, o.Lacks = "its threads only send, and the sends of this surface do not overlap", surface.Threads
	default:
		o.Verdict, o.Detail = Incomplete, notReached
	}
	return o
}

func (s *Session) carryOut(ctx context.Context, o *Outcome) {
	if isConcurrent(o.Case) {
		s.judgeHistories(ctx, o)
	} else {
		s.judgeSteps(ctx, o)
	}
	if o.Verdict != Pass && s.adapter != nil {
		o.Stderr = s.adapter.Stderr()
	}
}

// isConcurrent is also true for a case whose threads come from [Options].
func isConcurrent(c *corpus.Case) bool { return len(c.Threads)+len(c.Check) > 0 }

// onlySends reports whether the case has threads, and all their calls are forms of send.
func onlySends(c *corpus.Case) bool {
	isOther := func(call corpus.Call) bool { return !strings.HasPrefix(call.Op, "send") }
	return len(c.Threads) > 0 && !slices.ContainsFunc(slices.Concat(c.Threads...), isOther)
}

// judgeSteps runs a sequential case.
func (s *Session) judgeSteps(ctx context.Context, o *Outcome) {
	response, handled, err := s.askSteps(ctx, o.Case)
	if err != nil {
		s.lost(o, err)
		return
	}
	s.timeouts = 0
	o.Verdict, o.Detail = Pass, ""
	c := o.Case
	natives := s.surface.errors(s.Report.Hello)
	o.Wrong = slices.Collect(divergences(s.surface.Profiles, c, response, natives))
	if o.Wrong == nil {
		return
	}
	for i, d := range o.Wrong {
		o.Wrong[i].Handled = handled[d.Step]
	}
	o.Verdict, o.Divergence = Fail, &o.Wrong[0]
	if JudgeIn(profile.Selection{c.Profile}, c, response, natives) == nil { // only an extension's part of a result is wrong
		o.reached = s.surface.Profiles.Last(c.System)
	}
}

// lost sets the verdict after the adapter has ended. The next case gets a new one.
func (s *Session) lost(o *Outcome, err error) {
	var crash *adapter.Crash
	var timeout *adapter.Timeout
	switch {
	case errors.As(err, &crash):
		o.Verdict, s.timeouts = Crash, 0
	case errors.As(err, &timeout):
		o.Verdict = Timeout
		if s.mayFail == nil || !s.mayFail(o.Case) {
			s.timeouts++
		}
		s.Report.GaveUp = s.timeouts == MaxTimeouts
	default:
		o.Detail = "the adapter broke the protocol"
		s.broke(err)
		return
	}
	o.Detail, o.Stderr = err.Error(), s.adapter.Stderr()
	s.adapter = nil
}
