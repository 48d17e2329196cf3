package report

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/runner"
)

// A group has the failures of cases that test one clause.
type group struct {
	clause   string
	failures []runner.Outcome
}

// groupFailures puts each new failure into one group. The first group belongs to the clause that
// explains the failures best, the second to the best clause for the remaining failures, and so on.
func groupFailures(outcomes []runner.Outcome) (groups []group) {
	tested := countClauses(only(outcomes, judged))
	for rest := only(outcomes, runner.Outcome.Red); len(rest) > 0; {
		// Ochiai's measure, from fault localization: many cases of the clause fail, and few pass.
		failed := countClauses(rest)
		suspicion := func(clause string) float64 { return failed[clause] / math.Sqrt(tested[clause]) }
		clause := slices.MaxFunc(slices.Sorted(maps.Keys(failed)), func(a, b string) int { return cmp.Compare(suspicion(a), suspicion(b)) })
		tests := func(o runner.Outcome) bool { return slices.Contains(o.Case.Spec, clause) }
		groups = append(groups, group{clause, typicalFirst(only(rest, tests))})
		rest = slices.DeleteFunc(rest, tests)
	}
	return groups
}

// countClauses returns how many of the outcomes test each clause.
func countClauses(outcomes []runner.Outcome) map[string]float64 {
	counts := map[string]float64{}
	for _, o := range outcomes {
		for _, clause := range o.Case.Spec {
			counts[clause]++
		}
	}
	return counts
}

// typicalFirst sorts failures by how many others fail in the same operation, and then by length.
// Failures without a wrong step come last, because they are harder to read.
func typicalFirst(failures []runner.Outcome) []runner.Outcome {
	counts := map[string]int{} // by operation
	for _, o := range failures {
		counts[operation(o)]++
	}
	delete(counts, "")
	slices.SortStableFunc(failures, func(a, b runner.Outcome) int {
		return cmp.Or(cmp.Compare(counts[operation(b)], counts[operation(a)]), cmp.Compare(length(a), length(b)))
	})
	return failures
}

// operation returns the operation of the wrong step, or "" if no step is known to be wrong.
func operation(o runner.Outcome) string {
	switch {
	case o.Divergence == nil:
		return ""
	case o.Divergence.Step == runner.Constructor:
		return "new"
	}
	return o.Case.Steps[o.Divergence.Step].Call.Op
}

// length returns the number of calls up to the wrong step, or of the whole case.
func length(o runner.Outcome) int {
	if o.Divergence != nil {
		return o.Divergence.Step + 1
	}
	return o.Case.Calls()
}

// only returns a copy of the list with the items that pass the test.
func only[T any](list []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !test(item) })
}
