package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

func lintCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "lint [FOLDER...]",
		Short: "check cases against the contract",
		Long: `Check the cases in folders or files, or the built-in ones: that each file can be
read in one way only, and that each case names clauses that exist. Your cases
also run on the reference model, which must return the results that they expect.

For rules of your own, give a FOLDER a CONTRACT.md. Each of its clauses needs a
case or, with a dagger, a named test. The model leaves out the cases that name
such a clause, unless the built-in contract has it, too. Inside a checkout, lint
also checks that the tests exist which the built-in contract names.`,
		Example: `  conform lint
  conform lint ./my-cases`,
		RunE: func(cmd *cobra.Command, names []string) error {
			n, err := lint(names)
			if err != nil {
				cmd.PrintErrln(err) // one problem per line
				return exitWith(runner.ExitUsage)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "ok: %d of %[1]d cases are valid\n", n)
			return err
		},
	}
}

// lint returns the number of cases.
func lint(from sources) (int, error) {
	all, each, err := from.load()
	if err != nil {
		return 0, err
	}
	clauses := from.contract()
	if len(from) == 0 {
		return len(all), corpus.Lint(all, clauses, nil, checkout())
	}
	for _, in := range each {
		own, problem := contractOf(in.name)
		err = errors.Join(err, inFolder(problem, in.name), corpus.Lint(in.cases, own, clauses, nil))
		if in.name != builtIn {
			err = errors.Join(err, from.checkOnModel(in.cases))
		}
	}
	return len(all), err
}

// checkOnModel returns an error for each case that no right broker could pass, or that no broker could fail.
func (s sources) checkOnModel(cases []corpus.Case) error {
	if len(cases) == 0 {
		return nil
	}
	isOwn := s.ownClauses()
	var problems []error
	for _, c := range cases {
		if slices.ContainsFunc(c.Spec, func(id string) bool { return isOwn[id] }) {
			continue
		}
		if d := runner.JudgeByModel(&c); d != nil {
			problems = append(problems, report.WrongCase(&c, *d))
		} else if err := checkThreads(&c); err != nil {
			problems = append(problems, &corpus.Problem{File: c.File, Line: c.Line, Text: fmt.Sprintf("case %s: %v", c.ID, err)})
		}
	}
	return errors.Join(problems...)
}

func checkThreads(c *corpus.Case) error {
	if len(c.Threads) == 0 {
		return nil
	}
	script := runner.ScriptOf(c)
	err := script.Check()
	if err == nil && script.IsRefused() {
		return errors.New("the reference model refuses each call of the threads; does before create their topic?")
	}
	return err
}

// ownClauses returns the clauses that only the user's contracts have, so that the model cannot know them.
func (s sources) ownClauses() map[string]bool {
	isOwn := map[string]bool{}
	for _, c := range s.contract() {
		isOwn[c.ID] = true
	}
	for _, c := range (sources{}).contract() {
		delete(isOwn, c.ID)
	}
	return isOwn
}

var ownModule = regexp.MustCompile(`^module github\.com/eventbroker/eventbroker\r?\n`)

// checkout is the tree that the working directory is in, or nil outside of one.
func checkout() fs.FS {
	dir, err := os.Getwd()
	for ; err == nil; dir = filepath.Dir(dir) {
		mod, readErr := os.ReadFile(filepath.Join(dir, "go.mod"))
		if readErr == nil && ownModule.Match(mod) {
			return os.DirFS(dir)
		}
		if dir == filepath.Dir(dir) {
			break
		}
	}
	return nil
}
