package fuzz

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Unlisted returns results that appeared and that the table does not have.
func (r *Reached) Unlisted() (pairs []string) {
	for p := range r.times {
		system, _ := surface.FindSystem(p.system)
		for _, op := range operationsOf(system) {
			if op.Name == p.op && !slices.Contains(possible(system, op), p.outcome) {
				pairs = append(pairs, p.system+" "+p.op+": "+p.outcome)
			}
		}
	}
	return pairs
}

// Retell removes the steps that need other features, and computes the results again.
func Retell(c corpus.Case, features []string) (corpus.Case, bool) {
	return retell(c, scope{features: features})
}

// ClauseOf returns the clause for a case that ends with the operation.
func ClauseOf(system, op string) string { return clause(system, op) }

// SimplerValues returns simpler values of a type.
func SimplerValues(t surface.Type, value any) []any { return simplerValues(t, value) }

// CutList removes elements while the list still fails.
func CutList(list []int, fails func([]int) bool) []int { return cutList(list, fails) }
