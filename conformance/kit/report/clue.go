package report

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/timeline"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// clue returns up to two sentences about the unexpected failures. The first names their most common
// symptom. The second names a trait that is common in failing cases and rare in passing cases.
// Each case counts once: as failing if it fails on any surface.
func clue(outcomes []runner.Outcome) string {
	seen, systems := map[Name]bool{}, map[string]bool{}
	isFirst := func(o runner.Outcome) bool {
		first := !seen[nameOf(o.Case)]
		seen[nameOf(o.Case)] = true
		return first
	}
	failures := only(only(outcomes, runner.Outcome.Red), isFirst)
	if len(failures) < 2 {
		return ""
	}
	for _, o := range failures {
		systems[o.Case.System] = true
	}
	passes := only(only(outcomes, func(o runner.Outcome) bool { return passed(o) && systems[o.Case.System] }), isFirst)
	failing := fmt.Sprint(len(failures), " failing cases")
	if slices.ContainsFunc(outcomes, known) {
		failing = fmt.Sprint(len(failures), " unexpected failures")
	}
	var sentences []string
	if symptom, n := commonSymptom(failures); n > 0 {
		sentences = append(sentences, fmt.Sprintf("In %d of %s, %s.", n, failing, symptom))
	}
	if trait, n, others := distinguishingTrait(failures, passes); n > 0 {
		sentences = append(sentences, fmt.Sprintf("%d of %s %s. The same is true of %d of %s in %s.",
			n, failing, trait, others, plural(len(passes), "passing case", "passing cases"), strings.Join(slices.Sorted(maps.Keys(systems)), " and ")))
	}
	return strings.Join(sentences, " ")
}

// commonSymptom returns the most frequent symptom and its count, or 0 unless more than half of the
// failures have it. It prefers an exact symptom to a more frequent vague one.
func commonSymptom(failures []runner.Outcome) (string, int) {
	for _, symptom := range []func(runner.Outcome) []string{exactSymptom, vagueSymptom} {
		for text, n := range count(failures, symptom) {
			if 2*n > len(failures) {
				return text, n
			}
		}
	}
	return "", 0
}

// vagueSymptom names the operation that goes wrong, if it is known.
func vagueSymptom(o runner.Outcome) []string {
	if o.WrongStep() == nil {
		return nil
	}
	return []string{"the first wrong step is " + wrongOperation(o)}
}

var lastField = regexp.MustCompile(`\.(\w+)$`)

// exactSymptom says how a wrong answer differs, without the values that depend on the case.
func exactSymptom(o runner.Outcome) []string {
	d := o.Divergence
	if d == nil {
		return nil
	}
	var how string
	switch path, wanted, _ := difference(d.Want.Value, d.Got.Value); {
	case o.Stalled():
		how = " waits in vain for a handler"
	case d.Got.Error != "" && d.Want.Error != "":
		how = " fails with the wrong error"
	case d.Got.Error != "":
		how = " fails unexpectedly"
	case d.Want.Error != "":
		how = " does not fail although it should"
	case isReordered(*d):
		how = " returns the right items in the wrong order"
	case lastField.MatchString(path) && wanted != absent: // the name of an extra field comes from the adapter
		how = " returns a wrong " + lastField.FindStringSubmatch(path)[1]
	case shortValue.MatchString(wire.Format(d.Got.Value)):
		how = " wrongly returns " + wire.Format(d.Got.Value)
	default:
		return nil
	}
	return []string{wrongOperation(o) + how}
}

// shortValue matches no string, so that an adapter cannot put its text into a summary.
var shortValue = regexp.MustCompile(`^(true|false|null|\[\]|-?\d{1,9})$`)

func wrongOperation(o runner.Outcome) string {
	if step := *o.WrongStep(); step != runner.Constructor {
		return o.Case.Sequence()[step].Call.Op
	}
	return "the constructor"
}

// distinguishingTrait returns a trait that at least four fifths of the failures have, but less than a fifth
// of the passes, with both counts. It returns 0 if there is no such trait.
func distinguishingTrait(failures, passes []runner.Outcome) (trait string, inFailures, inPasses int) {
	of := traits
	if len(failures) >= 10 { // a few cases share an order of calls by chance
		of = func(o runner.Outcome) []string { return append(traits(o), orders(o)...) }
	}
	failed, passed := count(failures, of), count(passes, of)
	candidates := only(slices.Sorted(maps.Keys(failed)), func(trait string) bool {
		return 5*failed[trait] >= 4*len(failures) && 5*passed[trait] < len(passes)
	})
	if len(candidates) == 0 {
		return "", 0, 0
	}
	contrast := func(trait string) int { return failed[trait]*len(passes) - passed[trait]*len(failures) }
	trait = slices.MaxFunc(candidates, func(a, b string) int { return cmp.Or(contrast(a)-contrast(b), len(b)-len(a)) })
	return trait, failed[trait], passed[trait]
}

// count returns for each text the number of outcomes that have it.
func count(outcomes []runner.Outcome, texts func(runner.Outcome) []string) map[string]int {
	counts := map[string]int{}
	for _, o := range outcomes {
		for _, text := range slices.Compact(slices.Sorted(slices.Values(texts(o)))) {
			counts[text]++
		}
	}
	return counts
}

// traits describes what a case does up to its wrong step.
func traits(o runner.Outcome) (list []string) {
	for option := range o.Case.Options {
		list = append(list, "set the option "+option)
	}
	calls := slices.Concat(o.Case.Threads...)
	if len(calls) > 0 {
		list = append(list, "have several threads")
	}
	for _, step := range reached(o) {
		calls = append(calls, step.Call)
		if step.Raises != "" {
			list = append(list, "expect an error from "+step.Call.Op)
		}
	}
	for _, call := range calls {
		list = append(list, "call "+call.Op)
		for _, outcome := range timeline.Settlements(call) {
			if slices.Contains(surface.SettlementOutcome.Values, any(outcome)) {
				list = append(list, "settle a record with "+outcome)
			}
		}
	}
	return list
}

// orders describes which operations a case calls after which others, up to its wrong step.
func orders(o runner.Outcome) (list []string) {
	earlier := map[string]bool{}
	for _, step := range reached(o) {
		for op := range earlier {
			list = append(list, "call "+step.Call.Op+" after "+op)
		}
		earlier[step.Call.Op] = true
	}
	return list
}

// reached returns the steps up to the wrong step, or all steps.
func reached(o runner.Outcome) []corpus.Step {
	steps := o.Case.Sequence()
	return steps[:min(len(steps), length(o))]
}
