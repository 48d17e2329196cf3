package runner

import (
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
)

// A Verdict is the result of one case on one surface.
type Verdict string

// Verdicts.
const (
	Pass          Verdict = "pass"
	Fail          Verdict = "fail"
	Crash         Verdict = "crash"
	Timeout       Verdict = "timeout"
	NotApplicable Verdict = "not applicable" // the surface lacks something that the case needs
	Incomplete    Verdict = "incomplete"     // there is no result

	// Flaky is only for the list of known failures. It says that the case may pass, or fail in any way.
	Flaky Verdict = "flaky"
)

// Verdicts lists the verdicts in the order of reports.
var Verdicts = []Verdict{Pass, Fail, Crash, Timeout, Incomplete, NotApplicable}

// Failed reports whether the surface has a fault.
func (v Verdict) Failed() bool { return v == Fail || v == Crash || v == Timeout }

// Judged reports whether the case ran and has a result.
func (v Verdict) Judged() bool { return v == Pass || v.Failed() }

// An Outcome describes the result of one case on one surface.
type Outcome struct {
	Case       *corpus.Case
	Verdict    Verdict
	Wrong      []Divergence // all wrong results
	Divergence *Divergence  // the first that the list of known failures does not excuse, or else the first; may be nil
	Fatal      *int         // index of the step that crashed or hung, or Constructor; nil if unknown
	Detail     string       // the reason of other verdicts
	Lacks      string       // the system or feature because of which the case does not apply, or ""
	Stderr     string       // the end of the adapter's standard error, if the case ran and did not pass
	Took       time.Duration
	Known      *Known // the entry in the list of known failures, even if it is wrong
	Exceeds    *Known // in place of Known, if the entry was written for another fault of the case

	Histories *Tally   // for a concurrent case
	Illegal   *Illegal // the history that failed

	reached profile.Profile // by random calls, or by the wrong part of a result
	hasLost bool            // a repetition of the flaky case has lost a record
	steady  bool            // the case is listed as flaky, but always has the same wrong results
}

// Profile returns the profile for which the outcome counts. It may come after the case's own.
func (o Outcome) Profile() profile.Profile { return max(o.Case.Profile, o.reached) }

// Red reports whether the case failed and is not in the list of known failures.
func (o Outcome) Red() bool { return o.Verdict.Failed() && o.Known == nil }

// FailedAsListed reports whether the case failed, and the list of known failures has its verdict.
func (o Outcome) FailedAsListed() bool {
	return o.Verdict.Failed() && o.Known != nil && o.Known.accepts(o.Verdict)
}

// ListedAsFlaky reports whether the case has a result that the list of known failures leaves to chance.
func (o Outcome) ListedAsFlaky() bool {
	return o.Verdict.Judged() && o.Known != nil && o.Known.Verdict == Flaky
}

// Stalled reports whether the case failed at pub-sub's step reached.
func (o Outcome) Stalled() bool { return o.Divergence != nil && o.Divergence.Handled != nil }

// WrongStep returns the index of the step that failed, crashed or hung, or [Constructor]. It returns
// nil if the step is unknown.
func (o Outcome) WrongStep() *int {
	if o.Divergence != nil {
		return &o.Divergence.Step
	}
	return o.Fatal
}

// A Report has the results of all cases on one surface.
type Report struct {
	Surface  string
	Profiles profile.Selection // of the [Surface]
	Hello    adapter.Hello
	Outcomes []Outcome // in the order of the cases
	Broken   error     // why the adapter could not be started, or how it broke the protocol
	Stderr   string    // the end of its standard error, if Broken
	GaveUp   bool      // after MaxTimeouts timeouts in a row
}

// Count counts outcomes.
func (r Report) Count(so func(Outcome) bool) int {
	n := 0
	for _, o := range r.Outcomes {
		if so(o) {
			n++
		}
	}
	return n
}
