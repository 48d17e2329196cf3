package profile

import (
	"fmt"
	"slices"
	"strings"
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

// Allows reports whether a random call may belong to the profile. That includes the profiles on which all extensions
// build, because no call of an extension works without a topic.
func (s Selection) Allows(p Profile) bool { return s.Has(p) || p <= min(slices.Max(s), Strict) }

// Features returns those of a surface's features that random calls may use.
func (s Selection) Features(system string, features []string) []string {
	return slices.DeleteFunc(slices.Clone(features), func(feature string) bool { return !s.Allows(OfFeatures(system, feature)) })
}

// Before returns the core, and those of the allowed profiles on which an extension builds.
func (s Selection) Before(extension Profile) Selection {
	switch extension {
	case Kafka:
		return Selection{Core}
	case Subscriptions:
		return Selection{Core, Strict}
	}
	return slices.DeleteFunc(All()[:extension], func(p Profile) bool { return !s.Allows(p) })
}
