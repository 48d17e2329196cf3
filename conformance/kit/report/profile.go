package report

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A ProfileVerdict says whether a surface has a profile.
type ProfileVerdict string

// Verdicts of profiles.
const (
	ProfileFailed     ProfileVerdict = "fail"                 // a case has failed, even if the failure is known
	ProfileIncomplete ProfileVerdict = "incomplete"           // a case has no result, or the adapter is broken
	ProfilePartial    ProfileVerdict = "partial"              // no case has failed, but a feature is missing, or only some cases were selected
	ProfileSerial     ProfileVerdict = "pass without threads" // the adapter cannot run the concurrent cases, or pub-sub's threads
	ProfilePassed     ProfileVerdict = "pass"
	ProfileAbsent     ProfileVerdict = "not applicable"
)

// ProfileVerdicts lists the verdicts of profiles, the worst first.
var ProfileVerdicts = []ProfileVerdict{ProfileFailed, ProfileIncomplete, ProfilePartial, ProfileSerial, ProfilePassed, ProfileAbsent}

// A Profile is the result of one profile on one surface.
type Profile struct {
	Name    string         `json:"name"`
	Verdict ProfileVerdict `json:"verdict" jsonschema:"For the systems that the surface has. Partial means that no case failed, but the broker lacks a feature of the profile, or only some cases were selected. Known failures count as failures."`
	Passed  int            `json:"passed"`
	Judged  int            `json:"judged" jsonschema:"The number of cases that ran and have a result."`
}

// profilesOf returns the result of each profile that has a case in the report.
func (run Run) profilesOf(r runner.Report) (profiles []Profile) {
	// The core's features do not count. A broker is complete without the values that its language lacks, and missing
	// threads have their own verdict.
	lacksFeature := func(o runner.Outcome) bool {
		missing := slices.DeleteFunc(slices.Clone(o.Case.Needs), r.Hello.Has)
		return profile.OfFeatures(o.Case.System, missing...) != profile.Core
	}
	lacksThreads := func(o runner.Outcome) bool {
		needsLanes := slices.Contains(o.Case.Needs, surface.PubSubThreads)
		return (r.Hello.Serial && len(o.Case.Threads) > 0) || (needsLanes && !r.Hello.Has(surface.PubSubThreads))
	}
	for _, p := range profile.All() {
		part := runner.Report{Outcomes: only(r.Outcomes, func(o runner.Outcome) bool { return o.Profile() == p })}
		if len(part.Outcomes) == 0 {
			continue
		}
		if len(r.Hello.Systems) > 0 { // otherwise the adapter has not started
			part.Outcomes = only(part.Outcomes, func(o runner.Outcome) bool { return r.Hello.Has(o.Case.System) })
		}
		result := Profile{Name: p.String(), Verdict: ProfilePassed, Passed: part.Count(passed), Judged: part.Count(judged)}
		switch {
		case result.Passed < result.Judged:
			result.Verdict = ProfileFailed
		case part.Count(incomplete) > 0 || (r.Broken != nil && result.Judged > 0):
			result.Verdict = ProfileIncomplete
		case result.Judged == 0:
			result.Verdict = ProfileAbsent
		case run.Partial || part.Count(lacksFeature) > 0:
			result.Verdict = ProfilePartial
		case part.Count(lacksThreads) > 0:
			result.Verdict = ProfileSerial
		}
		profiles = append(profiles, result)
	}
	return profiles
}

// withoutThreads ends the headline of a run for which [lackThreads] holds.
const withoutThreads = "threads were not tested in full"

// lackThreads reports whether each surface has a profile that has passed without threads.
func lackThreads(surfaces []Surface) bool {
	lacking := only(surfaces, func(s Surface) bool {
		return slices.ContainsFunc(s.Profiles, func(p Profile) bool { return p.Verdict == ProfileSerial })
	})
	return len(lacking) > 0 && len(lacking) == len(surfaces)
}

// profilesBySurface returns the surfaces with only their names and profiles.
func (run Run) profilesBySurface() (surfaces []Surface) {
	for _, r := range run.Reports {
		surfaces = append(surfaces, Surface{Name: r.Surface, Profiles: run.profilesOf(r)})
	}
	return surfaces
}

// writeProfiles writes a line for each profile. It counts the cases of all surfaces, and names the surfaces if their
// verdicts differ.
func writeProfiles(b *strings.Builder, run Run) {
	t := tabwriter.NewWriter(b, 0, 0, 3, ' ', 0)
	fmt.Fprintln(t, "profile\tpassed\tverdict")
	for _, sum := range sumProfiles(run.profilesBySurface()) {
		fmt.Fprintf(t, "%s\t%d/%d\t%s\n", sum.Name, sum.Passed, sum.Judged, sum.verdicts())
	}
	_ = t.Flush() // a Builder does not fail
}

// A profileSum is the result of a profile on all surfaces. It has their worst verdict.
type profileSum struct {
	Profile
	surfaces map[ProfileVerdict][]string
}

// sumProfiles returns the sums in the order of the profiles. It has no text from the surfaces' profiles, because those
// may come from a file.
func sumProfiles(surfaces []Surface) (sums []profileSum) {
	for _, p := range profile.All() {
		sum := profileSum{Profile{Name: p.String()}, map[ProfileVerdict][]string{}}
		for _, s := range surfaces {
			for _, result := range only(s.Profiles, func(result Profile) bool { return result.Name == sum.Name }) {
				sum.Passed += result.Passed
				sum.Judged += result.Judged
				sum.surfaces[result.Verdict] = append(sum.surfaces[result.Verdict], s.Name)
			}
		}
		if i := slices.IndexFunc(ProfileVerdicts, func(v ProfileVerdict) bool { return sum.surfaces[v] != nil }); i >= 0 {
			sum.Verdict = ProfileVerdicts[i]
			sums = append(sums, sum)
		}
	}
	return sums
}

// mostNamed is how many surfaces with the same verdict are named in a line.
const mostNamed = 3

// verdicts returns the common verdict, or each verdict with its surfaces.
func (sum profileSum) verdicts() string {
	if len(sum.surfaces) == 1 {
		return string(sum.Verdict)
	}
	var parts []string
	for _, verdict := range ProfileVerdicts {
		switch names := sum.surfaces[verdict]; {
		case len(names) > mostNamed:
			parts = append(parts, fmt.Sprintf("%s on %d surfaces", verdict, len(names)))
		case len(names) > 0:
			parts = append(parts, fmt.Sprintf("%s on %s", verdict, strings.Join(names, ", ")))
		}
	}
	return strings.Join(parts, "; ")
}
