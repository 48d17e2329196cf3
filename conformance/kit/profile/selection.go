package profile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Selection has the profiles that a command tests, in their order. An empty selection stands for all profiles.
// A pointer to it is the value of a flag.
type Selection []Profile

// Set adds profiles, whose names have commas between them.
func (s *Selection) Set(names string) error {
	for name := range strings.SplitSeq(names, ",") {
		p, found := Find(strings.TrimSpace(name))
		if !found {
			return fmt.Errorf("%q is none of %s", name, strings.ReplaceAll(Selection(All()).String(), ",", ", "))
		}
		*s = append(*s, p)
	}
	slices.Sort(*s)
	*s = slices.Compact(*s)
	return nil
}

// Type returns the name of the flag's type.
func (*Selection) Type() string { return "strings" }

// String returns the names in the form that [Selection.Set] reads.
func (s Selection) String() string {
	names := make([]string, len(s))
	for i, p := range s {
		names[i] = p.String()
	}
	return strings.Join(names, ",")
}

// Has reports whether the cases of the profile are selected.
func (s Selection) Has(p Profile) bool { return len(s) == 0 || slices.Contains(s, p) }

// Last returns the last selected profile of a system, or the core. Random calls may belong to it and to all earlier
// profiles, because it builds on them.
func (s Selection) Last(system string) (last Profile) {
	for _, p := range OfSystem(system) {
		if s.Has(p) {
			last = p
		}
	}
	return last
}

// Features returns the features of a surface that random calls may use.
func (s Selection) Features(system string, features []string) []string {
	if len(s) == 0 {
		return features
	}
	last := s.Last(system)
	return slices.DeleteFunc(slices.Clone(features), func(feature string) bool { return OfFeatures(system, feature) > last })
}

// HasRandomCalls reports whether a surface with these features gets random calls of a selected profile.
func (s Selection) HasRandomCalls(system string, features []string) bool {
	return slices.ContainsFunc(OfSystem(system), func(p Profile) bool {
		isModelled := func(feature string) bool {
			return byFeature[feature] == p && slices.Contains(surface.OperationFeatures, feature)
		}
		needsFeature := system == "event" && p > Strict
		return s.Has(p) && (!needsFeature || slices.ContainsFunc(features, isModelled))
	})
}
