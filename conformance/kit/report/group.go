package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/blame"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

func groupsOf(outcomes []runner.Outcome) (groups []Group) {
	for _, g := range blame.Groups(outcomes) {
		group := Group{Clause: g.Clause}
		for _, o := range g.Failures {
			group.Cases = append(group.Cases, nameOf(o.Case))
		}
		groups = append(groups, group)
	}
	return groups
}

// splitGroups moves the failures that pass the test into groups of their own, which come first.
func (d *Document) splitGroups(test func(key) bool) {
	grouped := map[Name]bool{}
	for _, g := range d.Groups {
		for _, name := range g.Cases {
			grouped[name] = true
		}
	}
	isFirst, cases := map[Name]bool{}, d.casesByName()
	for k, r := range d.results() {
		isFirst[r.Name] = isFirst[r.Name] || (r.red() && test(k))
		if r.red() && !grouped[r.Name] { // an unnumbered report has no groups
			d.Groups, grouped[r.Name] = append(d.Groups, Group{cases[r.Name].Spec[0], []Name{r.Name}}), true
		}
	}
	var groups []Group
	for _, first := range []bool{true, false} {
		for _, g := range d.Groups {
			if g.Cases = only(g.Cases, func(name Name) bool { return isFirst[name] == first }); len(g.Cases) > 0 {
				groups = append(groups, g)
			}
		}
	}
	d.Groups = groups
}

// rule returns the number of a clause with a remark, and its text if the report has that.
func rule(clauses []Clause, id, remark string) string {
	heading := fmt.Sprintf("%s (%s)", id, remark)
	if i := slices.IndexFunc(clauses, func(c Clause) bool { return c.ID == id }); i >= 0 && clauses[i].Text != "" {
		return heading + ": " + clauses[i].Text
	}
	return heading
}

// firstRule returns the clause of the first group, or "" unless the report is red.
func (d *Document) firstRule() string {
	if len(d.Groups) == 0 || d.Exit != runner.ExitFailed {
		return ""
	}
	return rule(d.Clauses, d.Groups[0].Clause, "most likely broken")
}

// ranks numbers the cases from 0: the first case of each group, then the second of each, and so
// on. Cases outside the groups come last.
func (d *Document) ranks() map[Name]int {
	ranks := map[Name]int{}
	for i := range d.Cases {
		for _, g := range d.Groups {
			if i < len(g.Cases) {
				ranks[g.Cases[i]] = len(ranks)
			}
		}
	}
	for _, c := range d.Cases {
		if _, ranked := ranks[c.Name]; !ranked {
			ranks[c.Name] = len(ranks)
		}
	}
	return ranks
}

func (d *Document) sortByRank(changes []Change) {
	ranks := d.ranks()
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(ranks[a.Name], ranks[b.Name]) })
}

// only returns a copy of the list with the items that pass the test.
func only[T any](list []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !test(item) })
}
