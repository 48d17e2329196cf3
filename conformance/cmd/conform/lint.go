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
case or, with a dagger, a named test. The model leaves out the cases that name a
clause which the built-in contract lacks. Inside a checkout, lint also checks
that the tests exist which the built-in contract names.`,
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
	if len(from) == 0 {
		return len(all), corpus.Lint(all, from.contract(), nil, checkout())
	}
	for _, in := range each {
		own, problem := contractOf(in.name)
		err = errors.Join(err, inFolder(problem, in.name), corpus.Lint(in.cases, own, from.contract(), nil))
		if in.name != builtIn {
			err = errors.Join(err, checkOnModel(in.cases))
		}
	}
	return len(all), err
}

// checkOnModel returns an error for each case that the reference model fails, because every right broker would fail
// it, too. It leaves out the cases with a clause that the model cannot know.
func checkOnModel(cases []corpus.Case) error {
	if len(cases) == 0 {
		return nil
	}
	contract := sources{}.contract()
	isUnknown := func(id string) bool {
		return !slices.ContainsFunc(contract, func(c corpus.Clause) bool { return c.ID == id })
	}
	var problems []error
	for _, c := range cases {
		if slices.ContainsFunc(c.Spec, isUnknown) {
			continue
		}
		if d := runner.JudgeByModel(&c); d != nil {
			problems = append(problems, report.WrongCase(&c, *d))
		}
	}
	return errors.Join(problems...)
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
