package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// writeBrief writes the end of a successful run: the matrix and the sum of the cases that ran, and between them a line
// about the other cases.
func writeBrief(b *strings.Builder, run Run) {
	why := whyNotApplicable(run.Reports)
	run.Reports = slices.Clone(run.Reports)
	for i, r := range run.Reports {
		run.Reports[i].Outcomes = only(r.Outcomes, judged)
	}
	writeMatrix(b, run.Reports, func(r runner.Report, system string) string {
		if r.Count(func(o runner.Outcome) bool { return o.Case.System == system }) == 0 {
			return "-"
		}
		return cell(r, system)
	})
	fmt.Fprintf(b, "\n%s%s\n", why, Sum(run))
}

// whyNotApplicable returns a line that says how many cases ran on some surface, and what the other surfaces lack.
// It returns "" if all cases ran on all surfaces.
func whyNotApplicable(reports []runner.Report) string {
	all, ran := map[Name]bool{}, map[Name]bool{}
	var lacked []string
	for _, r := range reports {
		for _, o := range r.Outcomes {
			all[nameOf(o.Case)] = true
			if judged(o) {
				ran[nameOf(o.Case)] = true
			} else {
				lacked = append(lacked, describeNeed(o.Lacks))
			}
		}
	}
	if len(lacked) == 0 {
		return ""
	}
	slices.Sort(lacked)
	return fmt.Sprintf("%d of %d cases ran, each where the surface has what it needs: %s\n",
		len(ran), len(all), strings.Join(slices.Compact(lacked), ", "))
}

// describeNeed returns common words for a system or feature that a case needs.
func describeNeed(name string) string {
	switch name {
	case surface.NullStrings, surface.LongIntegers, surface.WideIntegers, surface.RawBytes:
		return "values such as null"
	case surface.File, surface.SyncSends, surface.CloseWarning:
		return "its home"
	}
	if slices.Contains(surface.SystemNames(), name) {
		return "its system"
	}
	return name
}
