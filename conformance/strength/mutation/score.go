package mutation

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
)

// A Score has the results for one system.
type Score struct {
	System     string
	Fates      map[Fate]int
	Equivalent int      // survivors that the list accepts
	Unknown    []Mutant // all survivors of the functions that have more than the list accepts
	Exempt     []Mutant // survivors in exempt code
	Fewer      []Mutant // one mutant of each function that has fewer survivors than the list accepts
	Missing    []string // entries of the list for which the source has no mutants

	survivors map[function]int
	unreached map[Mutant]bool
}

// NewScore sums up the results. It looks for entries that could shrink only if all is true, which means that
// the results include all mutants of their functions.
func NewScore(system string, results []Result, all bool) Score {
	s := Score{System: system, Fates: map[Fate]int{}, survivors: map[function]int{}, unreached: map[Mutant]bool{}}
	results = slices.SortedFunc(slices.Values(results), func(a, b Result) int { return compare(a.Mutant, b.Mutant) })
	for _, r := range results {
		s.Fates[r.Fate]++
		s.unreached[r.Mutant] = r.Unreached
		if r.Fate == Survived {
			s.survivors[r.Mutant.function()]++
		}
	}
	seen := map[function]bool{}
	for _, r := range results {
		m := r.Mutant
		survivors := s.survivors[m.function()]
		switch {
		case r.Fate == Survived && m.IsExempt():
			s.Exempt = append(s.Exempt, m)
		case r.Fate == Survived && survivors > m.Accepted:
			s.Unknown = append(s.Unknown, m)
		case r.Fate == Survived:
			s.Equivalent++
		}
		if all && survivors < m.Accepted && !seen[m.function()] {
			s.Fewer = append(s.Fewer, m)
		}
		seen[m.function()] = true
	}
	return s
}

// compare sorts mutants by package, and then in the order of the source.
func compare(a, b Mutant) int {
	return cmp.Or(cmp.Compare(a.Package(), b.Package()), cmp.Compare(a.File, b.File), a.start-b.start, cmp.Compare(a.After, b.After))
}

// Passed reports whether the list accepts all survivors. An entry that could shrink is no failure, because the timing
// of threads decides about some mutants.
func (s Score) Passed() bool { return len(s.Unknown) == 0 && len(s.Exempt) <= s.exemptLimit() }

// exemptShare is the share of the mutants in exempt code that may survive.
const exemptShare = 1.0 / 4

// exemptLimit returns how many mutants of a sample of exempt code may survive. The margin of four standard deviations
// keeps an unlucky sample from failing: at exactly exemptShare, less than one sample in ten thousand exceeds it.
func (s Score) exemptLimit() int {
	n := float64(s.Fates[Killed] + s.Fates[TimedOut] + s.Fates[Survived])
	return int(min(n, math.Ceil(n*exemptShare+4*math.Sqrt(n*exemptShare*(1-exemptShare)))))
}

// Percent returns how many mutants the cases and tests have detected. It leaves out the listed survivors, even gaps.
func (s Score) Percent() float64 {
	found := s.Fates[Killed] + s.Fates[TimedOut]
	return 100 * float64(found) / float64(max(1, found+len(s.Unknown)+len(s.Exempt)))
}

// Text writes the score, and below it what must be changed.
func (s Score) Text(w io.Writer) {
	fmt.Fprintf(w, "%-8s %5.1f %% of the unlisted mutants detected: %d failed, %d timed out, %d survived, and %d of these are listed; %d do not compile\n",
		s.System, s.Percent(), s.Fates[Killed], s.Fates[TimedOut], s.Fates[Survived], s.Equivalent, s.Fates[Stillborn])
	for _, m := range slices.Concat(s.Unknown, s.Exempt) {
		verb := "detects"
		if s.unreached[m] {
			verb = "reaches"
		}
		fmt.Fprintf(w, "  no case or test %s this change: %s\n", verb, m)
	}
	if len(s.Exempt) > 0 {
		fmt.Fprintf(w, "  %d changes of exempt code survived; at most %d may\n", len(s.Exempt), s.exemptLimit())
	}
	for _, m := range s.Fewer {
		fmt.Fprintf(w, "  this entry could shrink: %s %s has %d survivors, not %d\n",
			m.Package(), m.Function, s.survivors[m.function()], m.Accepted)
	}
	for _, entry := range s.Missing {
		fmt.Fprintf(w, "  this entry could shrink to nothing: %s has no mutants, or does not exist\n", entry)
	}
	s.writeEntries(w)
}

// writeEntries writes the entries that would accept the unknown survivors.
func (s Score) writeEntries(w io.Writer) {
	if len(s.Unknown) > 0 {
		fmt.Fprintf(w, "\n# Add a case or a test. If that is not possible, put these entries into %s, and say why.\n", ListFile)
	}
	var last function
	for _, m := range s.Unknown {
		f := m.function()
		if f.folder != last.folder {
			fmt.Fprintf(w, "%s:\n  functions:\n", f.folder)
		}
		if f != last {
			fmt.Fprintf(w, "    %s: {survivors: %d, why: %q}\n", f.name, s.survivors[f], m.Reason)
		}
		last = f
	}
}
