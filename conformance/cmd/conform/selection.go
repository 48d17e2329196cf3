package main

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// An input is a source or a pattern, with its cases.
type input struct {
	name  string
	cases []corpus.Case
}

// A selection has the cases that a command line asks for.
type selection struct {
	all     []corpus.Case // of all sources
	cases   []corpus.Case // the cases to run
	inputs  []input       // the sources, each of which must have a case that applies; nil if patterns select the cases
	leftOut int           // the user's own cases that are outside the profiles
}

// choose returns the cases that pass the test, match a pattern and belong to the profiles. Each pattern must keep a
// case; without patterns, each source must. A user's case that the model fails is an error, too.
func (s sources) choose(patterns []string, profiles profile.Selection, test func(corpus.Case) bool) (chosen selection, err error) {
	if chosen.all, chosen.inputs, err = s.load(); err != nil {
		return chosen, err
	}
	isOwn := map[string]bool{}
	for _, in := range chosen.inputs {
		for _, c := range in.cases {
			isOwn[c.ID] = in.name != builtIn
		}
	}
	candidates := only(chosen.all, test)
	matching, err := corpus.Select(candidates, patterns)
	if err != nil {
		return chosen, err
	}
	if len(patterns) > 0 {
		chosen.inputs = nil
	}
	named := chosen.inputs
	for _, pattern := range patterns {
		found, _ := corpus.Select(matching, []string{pattern}) // each has matched above
		named = append(named, input{pattern, found})
	}
	for _, in := range named {
		if _, err := inProfiles(in.cases, profiles); err != nil {
			return chosen, fmt.Errorf("%s: %w", in.name, err)
		}
	}
	if chosen.cases, err = inProfiles(matching, profiles); err != nil {
		return chosen, err
	}
	own := func(c corpus.Case) bool { return isOwn[c.ID] }
	chosen.leftOut = len(only(matching, own)) - len(only(chosen.cases, own))
	return chosen, s.checkOnModel(only(chosen.cases, own))
}

func anyCase(corpus.Case) bool { return true }

// only returns a copy of the list with the items that pass the test.
func only[T any](list []T, test func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !test(item) })
}

// unused returns the names of the inputs of which no case applies to any surface.
func (s selection) unused(reports []runner.Report) (names []string) {
	applies := map[string]bool{}
	for _, r := range reports {
		for _, o := range r.Outcomes {
			applies[o.Case.ID] = applies[o.Case.ID] || o.Verdict != runner.NotApplicable
		}
	}
	for _, in := range s.inputs {
		if !slices.ContainsFunc(in.cases, func(c corpus.Case) bool { return applies[c.ID] }) {
			names = append(names, in.name)
		}
	}
	return names
}

// setRounds replaces the rounds of the concurrent cases, unless the number is 0.
func (s selection) setRounds(rounds int) {
	for i, c := range s.cases {
		if rounds > 0 && len(c.Threads) > 0 {
			s.cases[i].Rounds = rounds
		}
	}
}
