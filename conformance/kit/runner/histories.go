package runner

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// searchLimit is long enough for a busy machine. A search usually takes ten
// milliseconds.
var searchLimit = time.Minute // shorter in a test

// An Illegal is a history that is not linearizable.
type Illegal struct {
	Round     int // from 0
	History   history.History
	Judgement history.Judgement
}

// ScriptOf returns the script of a concurrent case.
func ScriptOf(c *corpus.Case) history.Script {
	s := history.Script{System: c.System, New: c.New, Options: c.Options, Threads: c.Threads}
	for _, step := range c.Before {
		s.Before = append(s.Before, step.Call)
	}
	return s
}

// Persistence limits the rounds of a case in which the threads seldom meet, to this many times the number that the case
// asks for. A case with few rounds counts as one with [LeastRounds], because on a busy machine, ten short histories in
// a row may have no overlap.
const Persistence = 10

// judgeHistories makes the session's rounds of a concurrent case, each with a new broker. It stops at the first illegal
// history, or after [MaxTimeouts] searches that took too long. If the threads have met too seldom, it goes on.
func (s *Session) judgeHistories(ctx context.Context, o *Outcome) {
	o.Histories = &Tally{}
	script := ScriptOf(o.Case)
	if err := script.Check(); err != nil {
		o.Detail = err.Error()
		return
	}
	rounds := o.Case.Rounds
	if s.rounds != nil {
		rounds = s.rounds(o.Case)
	}
	goal := goalFor(rounds)
	goal.needsContest = sync.OnceValue(func() bool { return o.Case.IsRandom() || script.MayBeContested() })
	var extraSince time.Time
	for round := 0; o.Histories.unknown < MaxTimeouts; round++ {
		if round == rounds {
			extraSince = time.Now()
		}
		if round >= rounds && !s.goesOn(o, goal, time.Since(extraSince)) {
			break
		}
		if !s.judgeRound(ctx, o, round, goal) {
			return
		}
	}
	if o.Histories.Met < goal.least {
		s.overlapTime = min(s.overlapTime, time.Second) // the run is incomplete anyway, so the other cases need not wait
	}
	o.Verdict, o.Detail = o.Histories.verdict(goal)
}

// goesOn reports whether to make another round, after the extra rounds of a case have taken this long.
func (s *Session) goesOn(o *Outcome, g goal, took time.Duration) bool {
	hasRounds := o.Histories.Histories < Persistence*max(o.Case.Rounds, LeastRounds)
	switch met := o.Histories.Met; {
	case met >= g.wanted:
		return false
	case s.overlapTime == 0:
		return hasRounds
	default:
		return took < s.overlapTime && (hasRounds || met < g.least)
	}
}

// judgeRound makes and checks one history, and reports whether to continue.
func (s *Session) judgeRound(ctx context.Context, o *Outcome, round int, g goal) bool {
	script := ScriptOf(o.Case)
	if s.script != nil {
		script = s.script(o.Case, round, s.surface.Profiles.Features(o.Case.System, s.Report.Hello.Features))
	}
	if o.Case.IsRandom() {
		defer o.recordProfile(script)
	}
	s.asked++
	response, err := s.adapter.Do(ctx, script.Request(s.asked))
	if err != nil {
		s.lost(o, err)
		o.Detail += fmt.Sprintf(", in history %d", round+1)
		return false
	}
	s.timeouts = 0
	if response.New != nil {
		o.Verdict, o.Detail = Fail, fmt.Sprintf("the constructor failed with %s: %s", response.New.Error, response.New.Message)
		return false
	}
	if response.Overlap == nil && s.surface.Own != nil {
		o.Detail = "the library does not count the calls that overlap"
		return false
	}
	h, err := script.History(response, s.surface.errors(s.Report.Hello))
	if err != nil {
		o.Detail = err.Error()
		return false
	}
	before := &corpus.Case{System: o.Case.System, Steps: o.Case.Before}
	if o.Wrong = slices.Collect(divergences(nil, before, response, s.surface.errors(s.Report.Hello))); o.Wrong != nil {
		d := &o.Wrong[0]
		o.Verdict, o.Divergence = Fail, d
		o.Detail = fmt.Sprintf("before the threads, step %d: %s instead of %s", d.Step+1, h.Ops[d.Step], expected(o.Case.Before[d.Step]))
		return false
	}
	judgeHistory(o, round, h.WithoutWaits(), response.Overlap, g)
	return o.Verdict != Fail
}

// recordProfile records the profile of the script that has failed, or else the last profile of all scripts.
func (o *Outcome) recordProfile(s history.Script) {
	if p := s.Profile(); p > o.reached || o.Verdict.Failed() {
		o.reached = p
	}
}

// judgeHistory checks one history and counts it.
func judgeHistory(o *Outcome, round int, h history.History, overlap *int64, g goal) {
	judgement, err := history.Judge(h, searchLimit)
	if err != nil {
		o.Verdict, o.Detail = Fail, "the reference model refuses the constructor: "+err.Error()
		return
	}
	o.Histories.add(h, judgement, overlap, g)
	if judgement.Verdict == history.Illegal {
		o.Verdict = Fail
		o.Detail = fmt.Sprintf("%s: %s, in history %d", judgement.Anomaly.Name, judgement.Anomaly.Words, round+1)
		o.Illegal = &Illegal{round, h, judgement}
	}
}

func expected(s corpus.Step) string {
	if s.Raises != "" {
		return s.Raises
	}
	return wire.Format(s.Returns)
}
