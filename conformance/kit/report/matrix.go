package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// writeMatrix writes passed/run cases, with a row for each surface and a column for
// each system.
func writeMatrix(b *strings.Builder, reports []runner.Report, cell func(runner.Report, string) string) {
	systems := systemsOf(reports)
	rows := []string{"surface\t" + strings.Join(systems, "\t")}
	for _, r := range reports {
		row := r.Surface
		for _, system := range systems {
			row += "\t" + cell(r, system)
		}
		rows = append(rows, row)
	}
	t := tabwriter.NewWriter(b, 0, 0, 3, ' ', 0)
	_, _ = io.WriteString(t, strings.Join(rows, "\n")+"\n") // a Builder does not fail
	_ = t.Flush()
}

// systemsOf returns the systems that have cases.
func systemsOf(reports []runner.Report) []string {
	var systems []string
	for _, s := range surface.Systems {
		has := func(o runner.Outcome) bool { return o.Case.System == s.Name }
		if slices.ContainsFunc(reports, func(r runner.Report) bool { return r.Count(has) > 0 }) {
			systems = append(systems, s.Name)
		}
	}
	return systems
}

// cell returns passed/judged, for example 410/412, and the numbers of cases that were not judged.
func cell(r runner.Report, system string) string {
	count := func(so func(runner.Outcome) bool) int {
		return r.Count(func(o runner.Outcome) bool { return o.Case.System == system && so(o) })
	}
	text := fmt.Sprintf("%d/%d", count(passed), count(judged))
	if n := count(notApplicable); n > 0 {
		text += fmt.Sprintf(", %d n/a", n)
	}
	if n := count(incomplete); n > 0 {
		text += fmt.Sprintf(", %d without a result", n)
	}
	return text
}

// Sum describes the run in one line.
func Sum(run Run) string {
	total := func(so func(runner.Outcome) bool) (n int) {
		for _, r := range run.Reports {
			n += r.Count(so)
		}
		return n
	}
	parts := []string{fmt.Sprintf("%d of %d cases passed on %s",
		total(passed), total(judged), plural(len(run.Reports), "surface", "surfaces"))}
	for _, r := range run.Reports {
		if r.Broken == nil && r.Count(judged)+r.Count(incomplete) == 0 {
			parts = append(parts, "no case ran on "+r.Surface)
		}
	}
	for _, p := range []struct {
		n    int
		what string
	}{
		{total(of(runner.Fail)), "failed"},
		{total(of(runner.Crash)), "crashed"},
		{total(of(runner.Timeout)), "timed out"},
		{total(known), "known"},
		{total(notApplicable), "not applicable"},
		{run.LeftOut, "of your cases outside --profile"},
		{total(incomplete), "without a result"},
		{len(run.Stale), "stale in the list of known failures"},
	} {
		if p.n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", p.n, p.what))
		}
	}
	if made, asked := countRounds(run.Reports); run.CountRounds && asked > 0 {
		parts = append(parts, fmt.Sprintf("%d of %d concurrent rounds", made, max(made, asked)))
	}
	if run.Exit == runner.ExitOK && lackThreads(run.profilesBySurface()) {
		parts = append(parts, withoutThreads)
	}
	return fmt.Sprintf("%s: %s", exitWord(run.Exit), strings.Join(parts, ", "))
}

// countRounds returns how many rounds were made, and how many the cases ask for on the same surfaces.
func countRounds(reports []runner.Report) (made, asked int) {
	for _, r := range reports {
		for _, o := range r.Outcomes {
			if o.Histories != nil {
				made += o.Histories.Histories
				asked += o.Case.Rounds
			}
		}
	}
	return made, asked
}

func of(v runner.Verdict) func(runner.Outcome) bool {
	return func(o runner.Outcome) bool { return o.Verdict == v }
}

// exitWord returns the word for an exit code.
func exitWord(exit int) string {
	switch exit {
	case runner.ExitOK:
		return "ok"
	case runner.ExitFailed:
		return "FAILED"
	case runner.ExitIncomplete:
		return "INCOMPLETE"
	case runner.ExitStale:
		return "STALE"
	}
	return "BROKEN"
}
