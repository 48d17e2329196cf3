package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Hint names the profile of a failure, and says that the other profiles leave it out. A profile is a part of the
// contract: the core or an extension. Hint returns "" for the core.
func Hint(p profile.Profile, others profile.Selection) string {
	if p == profile.Core {
		return ""
	}
	return fmt.Sprintf("this belongs to the profile %s, not to the core; --profile %s leaves it out", p, others)
}

// HintFor is [Hint] for a failure in a report.
func HintFor(o runner.Outcome, r runner.Report) string {
	if o.Case.IsRandom() && o.Profile() != profile.Core { // a random case is not reduced to the calls that make it fail
		return fmt.Sprintf("this history has calls of the profile %s; --profile core leaves them out, and shows whether the core fails, too", o.Profile())
	}
	return Hint(o.Profile(), withoutFailures(r))
}

// withoutFailures returns the core, and the extensions that have run on a surface without a failure.
func withoutFailures(r runner.Report) profile.Selection {
	ran, failed := map[profile.Profile]bool{}, map[profile.Profile]bool{}
	for _, o := range r.Outcomes {
		if o.Verdict.Failed() {
			failed[o.Profile()] = true
		} else if passed(o) {
			ran[o.Profile()] = true
		}
	}
	return only(profile.All(), func(p profile.Profile) bool { return p == profile.Core || (ran[p] && !failed[p]) })
}

// writeLacks writes a line with the features whose lack has left out cases, the most frequent first. It ignores the
// cases of systems that a surface lacks.
func writeLacks(b *strings.Builder, reports []runner.Report) {
	counts := map[string]int{}
	for _, r := range reports {
		for _, o := range r.Outcomes {
			if o.Lacks != "" && o.Lacks != o.Case.System {
				counts[o.Lacks]++
			}
		}
	}
	byCount := func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }
	var parts []string
	for _, feature := range slices.SortedFunc(maps.Keys(counts), byCount) {
		part := plural(counts[feature], "needs ", "need ") + feature
		if feature == surface.Threads {
			part += " (concurrent calls)"
		}
		parts = append(parts, part)
	}
	if parts != nil {
		fmt.Fprintf(b, "\ncases left out for lack of a feature: %s", strings.Join(parts, ", "))
	}
}

// writeAdvice writes a line for each surface that has passed the core, and has failed in an extension.
func writeAdvice(b *strings.Builder, run Run) {
	isPassedCore := func(p Profile) bool {
		return p.Name == profile.Core.String() && (p.Verdict == ProfilePassed || p.Verdict == ProfileSerial)
	}
	for _, r := range run.Reports {
		if r.Count(runner.Outcome.Red) > 0 && slices.ContainsFunc(run.profilesOf(r), isPassedCore) {
			fmt.Fprintf(b, "\nonly extensions failed on %s; --profile %s leaves them out", r.Surface, withoutFailures(r))
		}
	}
}
