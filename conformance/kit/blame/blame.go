// Package blame finds the clause that a broker most likely breaks.
//
// The clauses that failing cases name are weak evidence. If a new group starts at the end of the log, a hundred cases
// about other clauses fail, too, because they publish before they join. So the package describes each step by the
// situations in which the reference model makes it, such as "a new group finds retained records". Each situation
// belongs to a clause. The package blames the situation that precedes many failures and is rare in passing cases.
package blame

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A Group has the failures that one broken clause explains, the simplest first.
type Group struct {
	Clause   string
	Failures []runner.Outcome
}

// Groups puts each unexpected failure into one group. The group that explains the most comes first. A case counts once:
// as failing if it fails on any surface.
func Groups(outcomes []runner.Outcome) (groups []Group) {
	for _, part := range partsOf(outcomes) {
		for _, g := range explain(part) {
			slices.SortStableFunc(g.Failures, func(a, b runner.Outcome) int { return cmp.Compare(difficulty(a, g.Clause), difficulty(b, g.Clause)) })
			if i := slices.IndexFunc(groups, func(other Group) bool { return other.Clause == g.Clause }); i >= 0 {
				groups[i].Failures = append(groups[i].Failures, g.Failures...)
			} else {
				groups = append(groups, g)
			}
		}
	}
	return groups
}

// A part has the cases that are compared with each other.
type part struct {
	hasThreads bool
	profile    profile.Profile
	system     string
}

// rank puts the core first and threads last, because a fault of simple calls also fails the other parts.
func (p part) rank() int {
	if p.hasThreads {
		return len(profile.All()) + int(p.profile)
	}
	return int(p.profile)
}

// partsOf returns the outcomes of each part that has a failure, by rank.
func partsOf(outcomes []runner.Outcome) (parts [][]runner.Outcome) {
	byPart, seen := map[part][]runner.Outcome{}, map[string]bool{}
	var order []part
	for _, failed := range []bool{true, false} {
		for _, o := range outcomes {
			isDue := (failed && o.Red()) || (!failed && o.Verdict == runner.Pass)
			p, name := part{o.Case.HasThreads(), o.Case.Profile, o.Case.System}, o.Case.System+"/"+o.Case.ID
			if !isDue || seen[name] {
				continue
			}
			if failed && byPart[p] == nil {
				order = append(order, p)
			}
			byPart[p], seen[name] = append(byPart[p], o), true
		}
	}
	slices.SortStableFunc(order, func(a, b part) int { return a.rank() - b.rank() })
	for _, p := range order {
		parts = append(parts, byPart[p])
	}
	return parts
}

// explain gives the best suspect its failures, and goes on with the others.
func explain(outcomes []runner.Outcome) (groups []Group) {
	var all, rest []trace
	for _, o := range outcomes {
		all = append(all, traceOf(o))
		if o.Red() {
			rest = append(rest, all[len(all)-1])
		}
	}
	for len(rest) > 0 {
		s := best(rest, all)
		g := Group{Clause: s.clause}
		rest = slices.DeleteFunc(rest, func(t trace) bool {
			belongs := t.suspects[s] || slices.Contains(t.Case.Spec, s.clause)
			if belongs {
				g.Failures = append(g.Failures, t.Outcome)
			}
			return belongs
		})
		groups = append(groups, g)
	}
	return groups
}

// trust has a factor for each relation. If all cases fail at their first call, the constructor explains that as well as
// this call, so an earlier call counts less. TestTheFirstClauseIsTheBrokenOne measures the effect of these numbers.
var trust = map[relation]float64{shown: 1.3, now: 1, earlier: 0.85, named: 1}

// best returns the suspect that explains the most failures, and that the fewest cases clear.
func best(failures, all []trace) suspect {
	explained := map[suspect]float64{}
	for _, t := range failures {
		for s := range t.suspects {
			explained[s]++
		}
	}
	n := float64(len(failures))
	scores := map[suspect]float64{}
	for s, k := range explained {
		cleared := 0.5 // keeps a single failure from being proof
		for _, t := range all {
			if t.clears(s) {
				cleared++
			}
		}
		// A few failures may share a rare situation by chance. But such cases were written for the fault, and name its clause.
		support := 0.1 + (explained[namedAs(s.clause, anyClause)]+explained[namedAs(s.clause, firstClause)])/n
		recall, precision := k/n, k/(k+cleared)
		scores[s] = trust[s.when] * recall * recall * precision * math.Pow(support, 1/math.Sqrt(n))
	}
	suspects := slices.SortedFunc(maps.Keys(scores), suspect.compare) // in a tie, the first wins
	return slices.MaxFunc(suspects, func(a, b suspect) int { return cmp.Compare(scores[a], scores[b]) })
}

// difficulty estimates how hard a failure is to read as an example of the clause. Generated cases are long and alike, and
// a history or a wait in vain shows the fault only indirectly.
func difficulty(o runner.Outcome, clause string) float64 {
	calls := o.Case.Calls()
	wrong := *cmp.Or(o.WrongStep(), &calls)
	n := float64((2 + calls + wrong) * (1 + len(o.Case.Needs)) * (3 + len(o.Case.Spec)))
	if o.Illegal != nil || o.Stalled() {
		return math.Inf(1)
	}
	if o.Case.Copy {
		n *= 10
	}
	if !slices.Contains(o.Case.Spec, clause) {
		n *= 3
	}
	return n
}
