package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/pflag"
)

// addProfiles adds the flag that selects profiles.
func addProfiles(flags *pflag.FlagSet, profiles *profile.Selection) {
	flags.Var(profiles, "profile", "only the profile with this `NAME`, such as core, or several with commas; 'conform list --help' lists them")
}

// profileFlag returns the flag for a command line, with a space in front, or "".
func profileFlag(profiles profile.Selection) string {
	if len(profiles) == 0 {
		return ""
	}
	return " --profile " + profiles.String()
}

// describeProfiles returns a line of help for each profile.
func describeProfiles() string {
	var b strings.Builder
	for _, p := range profile.All() {
		fmt.Fprintf(&b, "\n  %-14s %s", p, p.About())
	}
	return b.String()
}

// inProfiles returns the cases that belong to the profiles. It is an error if there are none.
func inProfiles(cases []corpus.Case, profiles profile.Selection) ([]corpus.Case, error) {
	selected := slices.DeleteFunc(slices.Clone(cases), func(c corpus.Case) bool { return !profiles.Has(c.Profile) })
	if len(selected) == 0 {
		return nil, fmt.Errorf("--profile %s leaves no case; %s belongs to the profile %s", profiles, cases[0].ID, cases[0].Profile)
	}
	return selected, nil
}

// systemsIn returns the systems whose random calls can test one of the profiles. It is an error if there are none.
func systemsIn(profiles profile.Selection, systems []string, withThreads bool) ([]string, error) {
	kept := slices.DeleteFunc(slices.Clone(systems), func(system string) bool {
		lacksThreads := withThreads && profile.OfThreads(system) > profiles.Last(system)
		return !profiles.HasRandomCalls(system, surface.Features) || lacksThreads
	})
	if len(kept) == 0 {
		return nil, fmt.Errorf("--profile %s: this command has no such calls for %s; use run", profiles, strings.Join(systems, ", "))
	}
	return kept, nil
}
