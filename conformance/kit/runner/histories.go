package runner

import (
	"context"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// searchLimit is long enough for a busy machine. A search usually takes ten
// milliseconds.
var searchLimit = time.Minute // shorter in a test

// A Tally counts the histories of a concurrent case.
type Tally struct {
	Histories int
	Calls     int // made by threads
	Overlap   int // calls that began while another one was running

	unknown int
}

// Share returns the percentage of calls that overlapped.
func (t Tally) Share() float64 { return 100 * float64(t.Overlap) / float64(max(1, t.Calls)) }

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

// judgeHistories makes the session's rounds of a concurrent case, each with a new
// broker. It stops at the first illegal history, or after [MaxTimeouts] searches that took
// too long. If too few calls overlapped, perhaps because the machine is busy, it
// makes more rounds; see [Persistence] and [Options.OverlapTime].
func (s *Session) judgeHistories(ctx context.Context, o *Outcome) {
	o.Histories = &Tally{}
	if err := ScriptOf(o.Case).Check(); err != nil {
		o.Detail = err.Error()
		return
	}
	rounds := o.Case.Rounds
	if s.rounds != nil {
		rounds = s.rounds(o.Case)
	}
	most := Persistence * max(o.Case.Rounds, LeastRounds)
	deadline := time.Now().Add(s.overlapTime)
	mayGoOn := func(round int) bool { return round < most || time.Now().Before(deadline) }
	for round := 0; round < rounds || (mayGoOn(round) && o.Histories.apart(rounds)); round++ {
		if !s.judgeRound(ctx, o, round) {
			return
		}
		if o.Histories.unknown == MaxTimeouts {
			break
		}
	}
	if o.Histories.apart(rounds) {
		s.overlapTime = 0 // otherwise an adapter whose calls never overlap would take that time in every case
	}
	o.Verdict, o.Detail = o.Histories.verdict(rounds)
}

// judgeRound makes and checks one history, and reports whether to continue.
func (s *Session) judgeRound(ctx context.Context, o *Outcome, round int) bool {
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
	if d := Judge(before, response, s.surface.errors(s.Report.Hello)); d != nil {
		o.Verdict, o.Divergence = Fail, d
		o.Detail = fmt.Sprintf("before the threads, step %d: %s instead of %s", d.Step+1, h.Ops[d.Step], expected(o.Case.Before[d.Step]))
		return false
	}
	judgeHistory(o, round, h.WithoutWaits(), response.Overlap)
	return o.Verdict != Fail
}

// recordProfile records the profile of the script that has failed, or else the last profile of all scripts.
func (o *Outcome) recordProfile(s history.Script) {
	if p := s.Profile(); p > o.reached || o.Verdict.Failed() {
		o.reached = p
	}
}

// judgeHistory checks one history and counts it.
func judgeHistory(o *Outcome, round int, h history.History, overlap *int64) {
	judgement, err := history.Judge(h, searchLimit)
	if err != nil {
		o.Verdict, o.Detail = Fail, "the reference model refuses the constructor: "+err.Error()
		return
	}
	o.Histories.add(h, judgement, overlap)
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

func (t *Tally) add(h history.History, j history.Judgement, overlap *int64) {
	t.Histories++
	for _, op := range h.Ops {
		if op.Thread > 0 {
			t.Calls++
		}
	}
	if j.Verdict == history.Unknown {
		t.unknown++
	}
	overlapping := h.Overlapping()
	if overlap != nil {
		overlapping = int(min(*overlap, int64(overlapping))) // the adapter may make several calls of the library for one
	}
	t.Overlap += overlapping
}

// LeastOverlap is the percentage of calls that must overlap. With fewer, the histories
// prove too little.
const LeastOverlap = 1.0

// Persistence limits the rounds of a case in which too few calls overlap, to this many times
// the number that the case asks for. A case with few rounds counts as one with [LeastRounds],
// because on a busy machine, ten short histories in a row may have no overlap.
const Persistence = 10

// apart reports whether too few calls overlapped.
func (t Tally) apart(rounds int) bool {
	due := LeastOverlap / 100 * float64(t.Calls) * float64(rounds) / float64(max(1, t.Histories))
	return float64(t.Overlap) < due
}

// verdict returns the verdict if no history was illegal.
func (t Tally) verdict(rounds int) (Verdict, string) {
	switch {
	case t.unknown > 0:
		return Incomplete, fmt.Sprintf("%d of %d histories took longer than %v to check; are the times of the calls in nanoseconds?", t.unknown, t.Histories, searchLimit)
	case t.apart(rounds):
		return Incomplete, fmt.Sprintf("only %d of %d calls overlapped, less than %g %% of those in %d histories; "+
			`use more idle cores, or declare "serial": true`, t.Overlap, t.Calls, LeastOverlap, rounds)
	}
	return Pass, ""
}
