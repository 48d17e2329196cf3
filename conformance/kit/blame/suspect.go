package blame

import (
	"cmp"
	"maps"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A situation is a way in which a call depends on a clause. Its words only tell it from the clause's other situations.
type situation struct{ clause, what string }

// A suspect is a possible cause of failures.
type suspect struct {
	situation
	when relation
}

// A relation says how a situation could cause a failure.
type relation int

const (
	shown   relation = iota // the wrong result points to the clause
	now                     // the call in this situation has a wrong result
	earlier                 // the call leaves a wrong state, which a later call shows
	named                   // the case names the clause
)

// The first clause of a case is the one that it is mainly about.
const (
	anyClause   = "any"
	firstClause = "first"
)

func namedAs(clause, place string) suspect { return suspect{situation{clause, place}, named} }

func (s suspect) compare(other suspect) int {
	return cmp.Or(int(s.when-other.when), cmp.Compare(s.clause, other.clause), cmp.Compare(s.what, other.what))
}

// suspectsOf returns the suspects of a failure, and those that have done no harm in the case.
func suspectsOf(o runner.Outcome) (suspects, harmless map[suspect]bool) {
	suspects, harmless = map[suspect]bool{}, map[suspect]bool{}
	ofCase := harmless
	if o.Red() {
		ofCase = suspects
	}
	for _, clause := range o.Case.Spec {
		ofCase[namedAs(clause, anyClause)] = true
	}
	ofCase[namedAs(o.Case.Spec[0], firstClause)] = true
	if o.Red() && o.WrongStep() == nil {
		return suspects, harmless
	}
	steps := o.Case.Sequence()
	if o.Red() {
		steps = steps[:*o.WrongStep()+1]
	}
	calls := situationsOf(o.Case, steps)
	for i, situations := range calls {
		isLast := i == len(calls)-1
		for _, s := range situations {
			// If a call is not refused, the rule for its argument is broken. If it has changed something, another rule is.
			isRefusal := s.clause == "EB-04"
			switch {
			case isLast && !isRefusal:
				ofCase[suspect{s, now}] = true
			case !isLast:
				harmless[suspect{s, now}] = true
				if isRefusal || i == 0 || steps[i-1].Raises == "" {
					ofCase[suspect{s, earlier}] = true
				}
			}
		}
	}
	maps.DeleteFunc(suspects, func(s suspect, _ bool) bool { return acquits(o.Divergence, s, calls[len(calls)-1]) })
	if clause := clauseOfResult(o, steps); clause != "" {
		suspects[suspect{situation{clause, ""}, shown}] = true
	}
	return suspects, harmless
}
