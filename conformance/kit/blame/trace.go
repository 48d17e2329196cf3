package blame

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A trace has the situations of a case, up to its first wrong step.
type trace struct {
	runner.Outcome

	lasting  map[situation]bool // of the calls that may have left a wrong state
	right    map[situation]bool // of the calls that had a right result
	suspects map[suspect]bool   // nil if the case has passed
}

// noChange is the clause by which a refused call changes nothing.
const noChange = "EB-04"

func traceOf(o runner.Outcome) trace {
	t := trace{Outcome: o, lasting: map[situation]bool{}, right: map[situation]bool{}}
	steps := o.Case.Sequence()
	if o.Red() {
		t.suspects = map[suspect]bool{namedAs(o.Case.Spec[0], firstClause): true}
		for _, clause := range o.Case.Spec {
			t.suspects[namedAs(clause, anyClause)] = true
		}
		if clause := history.Clauses[o.Case.System]; o.Illegal != nil && clause != "" { // wrong single calls are shown first
			t.suspects[suspect{situation{clause: clause}, shown}] = true
		}
		if o.WrongStep() == nil {
			return t
		}
		steps = steps[:*o.WrongStep()+1]
	}
	calls := situationsOf(o.Case, steps)
	right := calls
	if o.Red() {
		right = calls[:len(calls)-1]
	}
	for i, situations := range right {
		isRefused := i > 0 && steps[i-1].Raises != ""
		for _, s := range situations {
			t.right[s] = true
			if isRefused == (s.clause == noChange) {
				t.lasting[s] = true
			}
		}
	}
	if o.Red() {
		t.addSuspects(calls[len(calls)-1], clauseOfResult(o, steps))
	}
	return t
}

// addSuspects adds the suspects of a wrong call, given its situations and the clause to which its result points.
func (t *trace) addSuspects(wrong []situation, clause string) {
	wrong = slices.DeleteFunc(wrong, func(s situation) bool { return s.clause == noChange }) // only later calls show a change
	for _, s := range wrong {
		t.suspects[suspect{situation: s, when: now}] = true
	}
	for s := range t.lasting {
		t.suspects[suspect{situation: s, when: earlier}] = true
	}
	maps.DeleteFunc(t.suspects, func(s suspect, _ bool) bool { return acquits(t.Divergence, s, wrong) })
	if clause != "" {
		t.suspects[suspect{situation: situation{clause: clause}, when: shown}] = true
	}
}

// clears reports whether the suspect has done no harm in this case.
func (t trace) clears(s suspect) bool {
	switch {
	case s.when == now:
		return t.right[s.situation]
	case s.when == shown || t.Red():
		return false
	case s.when == earlier:
		return t.lasting[s.situation]
	}
	return t.Case.Spec[0] == s.clause || (s.what == anyClause && slices.Contains(t.Case.Spec, s.clause))
}
