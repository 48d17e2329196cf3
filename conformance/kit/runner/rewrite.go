package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

const listHead = "# Known failures for conform run. Each line has a case, a surface, a verdict with the wrong steps, and a reason.\n"

// RewriteKnown returns a list of known failures that agrees with the reports of [FindFlaky]. It changes only the lines
// that the reports disprove or that lack their steps, and gives a new line the place and the reason of the old line for its
// case. Lines of the text end with LF. cases is the whole corpus.
func RewriteKnown(text string, reports []Report, cases []corpus.Case) (string, error) {
	text = cmp.Or(text, listHead)
	old, err := ParseKnown(text)
	if err != nil {
		return "", err
	}
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	lines = append(lines, "") // the place for new entries
	var list []Known
	for _, r := range reports {
		ofSurface := slices.DeleteFunc(slices.Clone(old), func(k Known) bool { return k.Surface != r.Surface })
		list = append(list, mend(ofSurface, r, cases, len(lines))...)
	}
	var b strings.Builder
	for i, line := range lines {
		n := slices.IndexFunc(old, func(k Known) bool { return k.Line == i+1 })
		isKept := n < 0 || slices.Contains(list, old[n]) || !hasSurface(reports, old[n].Surface)
		if isKept && i < len(lines)-1 {
			b.WriteString(line + "\n")
		}
		for _, k := range list {
			if k.Line == i+1 && (n < 0 || k != old[n]) {
				name := strings.TrimPrefix(k.System+"/"+k.Case, "/")
				fmt.Fprintf(&b, "%-60s  %s  %-7s  %s\n", name, k.Surface, k.verdictWithSteps(), k.Reason)
			}
		}
	}
	return b.String(), nil
}

func hasSurface(reports []Report, name string) bool {
	return slices.ContainsFunc(reports, func(r Report) bool { return r.Surface == name })
}

// mend returns the right entries for one surface. It keeps an entry for an unknown case, which may be misspelt or
// belong to another corpus. Entries without a predecessor get the line end.
func mend(old []Known, r Report, cases []corpus.Case, end int) []Known {
	list := slices.Clone(old)
	r.Outcomes = slices.Clone(r.Outcomes) // Compare marks them

	// Removing a pattern leaves its cases without an entry, or to a later pattern, so one pass is not enough.
	for {
		for _, o := range r.Outcomes {
			entry := entryFor(list, o.Case, r.Surface)
			isFault := o.Verdict.Failed() || o.Verdict == Flaky
			mayLose := o.Verdict == Flaky && o.hasLost
			var steps Symptom
			if o.Verdict == Fail {
				steps = o.Symptom().Short()
			}
			switch {
			case !isFault, entry.excuses(o) && (entry.Verdict != Fail || entry.Steps == steps):
			case entry != nil && !entry.isPattern():
				entry.Verdict, entry.Steps, entry.MayLose = o.Verdict, steps, mayLose
			default:
				added := Known{Case: o.Case.ID, Surface: r.Surface, Verdict: o.Verdict, Steps: steps, MayLose: mayLose}
				added.Reason, added.Line = reasonFor(o.Case), end
				if before := entryFor(old, o.Case, r.Surface); before != nil {
					added.Reason, added.Line = before.Reason, before.Line
				}
				list = append(list, added)
			}
		}
		stale := Compare(list, []Report{r}, cases, []string{r.Surface})
		if len(stale) == 0 {
			return list
		}
		list = slices.DeleteFunc(list, func(k Known) bool {
			return slices.ContainsFunc(stale, func(s Stale) bool { return s.Known == k })
		})
	}
}

// reasonFor returns the rule that the case tests, in one line.
func reasonFor(c *corpus.Case) string {
	return textfile.Printable(strings.Join(c.Spec, ", ") + ": " + strings.Join(strings.Fields(c.Why), " "))
}
