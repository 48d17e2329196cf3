package runner

import (
	_ "embed"
	"slices"
	"strings"
)

// retired has the ids of released cases that no longer exist, one on each line.
//
//go:embed retired.txt
var retired string

// SplitRetired takes the entries for retired cases out of a list of known failures. They get
// a warning and do not fail the run, because they were right for an earlier version. cases has
// the ids that exist.
func SplitRetired(list []Known, cases []string) (current []Known, warnings []Stale) {
	ids := strings.Fields(retired)
	for _, entry := range list {
		if slices.Contains(ids, entry.Case) && !slices.Contains(cases, entry.Case) {
			warnings = append(warnings, Stale{entry, "this case no longer exists: remove this line"})
		} else {
			current = append(current, entry)
		}
	}
	return current, warnings
}
