package report

import (
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/runner"
	"github.com/eventbroker/eventbroker/conformance/timeline"
)

// clue returns a sentence about what all failing cases do, but less than a fifth of the
// passing cases of their systems. It returns "" if there is no such trait.
func clue(outcomes []runner.Outcome) string {
	failures := only(outcomes, runner.Outcome.Red)
	systems, failed := map[string]bool{}, map[Name]bool{}
	for _, o := range failures {
		systems[o.Case.System], failed[nameOf(o.Case)] = true, true
	}
	passes := only(outcomes, func(o runner.Outcome) bool { return passed(o) && systems[o.Case.System] && !failed[nameOf(o.Case)] })
	inFailures, inPasses := countTraits(failures), countTraits(passes)
	shared := only(slices.Sorted(maps.Keys(inFailures)), func(trait string) bool {
		return inFailures[trait] == len(failures) && 5*inPasses[trait] < len(passes)
	})
	if len(failed) < 2 || len(shared) == 0 {
		return ""
	}
	rarest := slices.MinFunc(shared, func(a, b string) int { return inPasses[a] - inPasses[b] })
	return fmt.Sprintf("Every failing case %s, compared with %d of %d others that pass.", rarest, inPasses[rarest], len(passes))
}

func countTraits(outcomes []runner.Outcome) map[string]int {
	counts := map[string]int{}
	for _, o := range outcomes {
		for _, trait := range traits(o) {
			counts[trait]++
		}
	}
	return counts
}

// traits describes what a case does up to its wrong step.
func traits(o runner.Outcome) (list []string) {
	for option := range o.Case.Options {
		list = append(list, "sets the option "+option)
	}
	steps := o.Case.Sequence()
	calls := slices.Concat(o.Case.Threads...)
	if len(calls) > 0 {
		list = append(list, "has several threads")
	}
	for _, step := range steps[:min(len(steps), length(o))] {
		calls = append(calls, step.Call)
		if step.Raises != "" {
			list = append(list, "expects an error from "+step.Call.Op)
		}
	}
	for _, call := range calls {
		list = append(list, "calls "+call.Op)
		for _, outcome := range timeline.Outcomes(call) {
			list = append(list, "settles a record with "+outcome)
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}
