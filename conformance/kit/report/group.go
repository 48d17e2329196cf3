package report

import (
	"cmp"
	"math"
	"slices"
)

// A failure has the facts about a failed case that decide its place in a report.
type failure struct {
	name   Name
	spec   []string
	weight float64
}

// weigh returns the failure of a case with its weight, which is high if the failure has few possible
// causes: the case is short, fails early, and has few clauses and features. Generated cases weigh
// little, because one bug in their common steps makes all of them fail. An indirect failure, such as a
// history or a wait in vain, is the hardest to read.
func weigh(c *Case, wrongStep int, indirect bool) failure {
	weight := math.Pow(float64((1+c.Calls+wrongStep)*(1+len(c.Needs))), -2) / float64(len(c.Spec))
	switch {
	case indirect:
		weight = 0
	case c.Copy:
		weight /= 100
	}
	return failure{c.Name, c.Spec, weight}
}

// groupFailures puts each failure into one group, the heaviest first. The first group belongs to
// the clause whose failures weigh the most. The remaining failures are grouped in the same way.
func groupFailures(failures []failure) (groups []Group) {
	rest := slices.SortedStableFunc(slices.Values(failures), func(a, b failure) int { return cmp.Compare(b.weight, a.weight) })
	for len(rest) > 0 {
		var clauses []string // in a tie, the first wins
		weights := map[string]float64{}
		for _, f := range rest {
			for _, clause := range f.spec {
				clauses = append(clauses, clause)
				weights[clause] += f.weight
			}
		}
		g := Group{Clause: slices.MaxFunc(clauses, func(a, b string) int { return cmp.Compare(weights[a], weights[b]) })}
		belongs := func(f failure) bool { return slices.Contains(f.spec, g.Clause) }
		for _, f := range only(rest, belongs) {
			g.Cases = append(g.Cases, f.name)
		}
		groups, rest = append(groups, g), slices.DeleteFunc(rest, belongs)
	}
	return groups
}

// addGroups adds the failures that pass the test to the groups, unless their case is in a group already.
func (d *Document) addGroups(test func(key) bool) {
	cases := d.casesByName()
	for _, g := range d.Groups {
		for _, name := range g.Cases {
			delete(cases, name)
		}
	}
	var failures []failure
	for k, r := range d.results() {
		if c := cases[r.Name]; c != nil && r.red() && test(k) {
			step := cmp.Or(r.Step, &c.Calls)
			failures = append(failures, weigh(c, *step, r.Anomaly != ""))
			delete(cases, r.Name)
		}
	}
	d.Groups = append(d.Groups, groupFailures(failures)...)
}

func anyResult(key) bool { return true }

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
