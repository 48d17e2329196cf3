package runner

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// retired has the ids of released cases that no longer exist, one on each line.
//
//go:embed retired.txt
var retired string

// SplitRetired takes the entries for retired cases out of a list of known failures. They get
// a warning and do not fail the run, because they were right for an earlier version. So do the
// entries for aliases. cases is the whole corpus.
func SplitRetired(list []Known, cases []corpus.Case) (current []Known, warnings []Stale) {
	gone := map[string]string{} // id => warning
	for _, id := range strings.Fields(retired) {
		gone[id] = "this case no longer exists: remove this line"
	}
	for _, c := range cases {
		delete(gone, c.ID)
		for _, id := range c.Aliases {
			gone[id] = "this case only repeated " + c.ID + ": list that case instead"
		}
	}
	for _, entry := range list {
		if why := gone[entry.Case]; why != "" {
			warnings = append(warnings, Stale{entry, why})
		} else {
			current = append(current, entry)
		}
	}
	return current, warnings
}

// withoutRetired returns a list without the entries for retired cases, and with each alias replaced by its case.
func withoutRetired(list []Known, cases []corpus.Case) []Known {
	list = slices.Clone(list)
	for i, entry := range list {
		hasAlias := func(c corpus.Case) bool { return slices.Contains(c.Aliases, entry.Case) }
		if n := slices.IndexFunc(cases, hasAlias); n >= 0 {
			list[i].Case = cases[n].ID
		}
	}
	list, _ = SplitRetired(list, cases)
	return list
}

// MarkAliases marks the failures that the list has only under an alias of their case.
func MarkAliases(list []Known, reports []Report) {
	for _, r := range reports {
		for n, o := range r.Outcomes {
			if !o.Red() {
				continue
			}
			isListed := func(k Known) bool {
				return k.Surface == r.Surface && k.accepts(o.Verdict) && slices.Contains(o.Case.Aliases, k.Case)
			}
			if i := slices.IndexFunc(list, isListed); i >= 0 {
				r.Outcomes[n].Known = &list[i]
			}
		}
	}
}
