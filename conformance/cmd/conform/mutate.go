package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/corpus"
	"github.com/eventbroker/eventbroker/conformance/mutation"
	"github.com/eventbroker/eventbroker/conformance/runner"
	"github.com/spf13/cobra"
)

const mutateLong = `Make small changes in the Go source of the brokers, one at a time, and check
that a case detects each of them. The cases run on the Go adapter first. If
they all pass, they also run on the C adapter. A change that no case detects is
a behaviour that the cases do not describe.

If a change cannot be detected from outside, the line or the line above it has a
comment that begins with "mutation:" and says why. Changes of such a line run
only on the Go adapter. A comment above the imports is about the whole file.

The command needs Go, gcc and a checkout in which ci/conform has built the
adapters. Without --sample it takes about 45 minutes on two cores.

Exit codes:

  0  cases detect every change, except those of lines with a comment
  1  no case detects a change, or a comment is not needed
  2  usage
  3  the unchanged brokers fail, so there is no result`

type mutateFlags struct {
	systems []string
	sample  int
	seed    uint64
	jobs    int
	timeout time.Duration
	verbose bool
	page    scorePage
}

// mutated has the package of each system. The pub-sub broker is missing, because most of it
// is about time and threads, which the sequential cases cannot test.
var mutated = []struct{ system, folder string }{
	{"event", "broker/event"}, {"message", "broker/message"}, {"assign", "broker/assign"},
}

func mutateCommand() *cobra.Command {
	var f mutateFlags
	cmd := &cobra.Command{
		Use:     "mutate",
		Short:   "check that the cases detect changes in the source",
		Long:    mutateLong,
		Example: "  conform mutate --system event\n  conform mutate --sample 20",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return f.run(cmd.Context(), cmd.OutOrStdout())
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&f.systems, "system", nil, "change only the source of the system `NAME`, or of several with commas")
	flags.IntVar(&f.sample, "sample", 0, "number of random changes for each system; 0 makes all")
	flags.Uint64Var(&f.seed, "seed", 0, "the `SEED` of the sample; 0 for a random one")
	flags.IntVar(&f.jobs, "jobs", runtime.NumCPU(), "number of changes that are tested at the same time")
	flags.DurationVar(&f.timeout, "timeout", 30*time.Second, "time limit for a case")
	f.page.addFlag(flags)
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "print every change")
	return cmd
}

func (f *mutateFlags) check() error {
	known := func(name string) bool {
		return slices.ContainsFunc(mutated, func(m struct{ system, folder string }) bool { return m.system == name })
	}
	for _, name := range f.systems {
		if !known(name) {
			return fmt.Errorf("--system: there is no source to change for %q", name)
		}
	}
	switch {
	case f.sample < 0:
		return fmt.Errorf("--sample: %d is negative", f.sample)
	case f.jobs < 1:
		return fmt.Errorf("--jobs: %d is below 1", f.jobs)
	case f.timeout <= 0:
		return fmt.Errorf("--timeout: %s is not above 0", f.timeout)
	}
	return f.page.check(f)
}

func (f *mutateFlags) run(ctx context.Context, stdout io.Writer) error {
	if err := f.check(); err != nil {
		return err
	}
	root := checkoutOfExecutable()
	if !isCheckout(root) {
		return errors.New("the source is missing: run ci/conform in a checkout, and then build/bin/conform mutate")
	}
	code := runner.ExitOK
	for _, m := range mutated {
		if len(f.systems) > 0 && !slices.Contains(f.systems, m.system) {
			continue
		}
		score, err := f.system(ctx, stdout, root, m.system, m.folder)
		switch {
		case err != nil:
			return err
		case score == nil && code == runner.ExitOK:
			code = runner.ExitIncomplete
		case score != nil && !score.Passed():
			code = runner.ExitFailed
		}
	}
	if code != runner.ExitOK {
		return exit(code)
	}
	return f.page.write()
}

// system tests the mutants of one system. It returns nil if a build or the unchanged broker
// fails, because the results would not be reliable.
func (f *mutateFlags) system(ctx context.Context, stdout io.Writer, root, system, folder string) (*mutation.Score, error) {
	judge, err := f.judge(root, system)
	if err != nil {
		return nil, err
	}
	mutants, err := mutation.Find(root, folder)
	if err != nil {
		return nil, err
	}
	noResult := func(cause error) (*mutation.Score, error) {
		if ctx.Err() != nil {
			return nil, cause
		}
		_, err := fmt.Fprintf(stdout, "%s: no result: %v\n", system, cause)
		return nil, err
	}
	if err := judge.Control(ctx, mutants, folder); err != nil {
		return noResult(err)
	}
	chosen := f.choose(stdout, mutants)
	var results []mutation.Result
	err = judge.All(ctx, chosen, func(r mutation.Result) {
		results = append(results, r)
		if f.verbose {
			fmt.Fprintf(stdout, "%-9s %s %s\n", r.Fate, r.Mutant, r.By)
		}
	})
	if err != nil {
		return noResult(err)
	}
	score := mutation.NewScore(system, results, len(chosen) == len(mutants))
	score.Text(stdout)
	f.page.add(score, results)
	return &score, nil
}

func (f *mutateFlags) judge(root, system string) (*mutation.Judge, error) {
	fsys, err := caseFiles("")
	if err != nil {
		return nil, err
	}
	all, err := corpus.Load(fsys)
	if err != nil {
		return nil, err
	}
	own := slices.DeleteFunc(all, func(c corpus.Case) bool { return c.System != system || len(c.Threads) > 0 || !c.IsModelled() })
	return &mutation.Judge{Root: root, Cases: own, Timeout: f.timeout, Jobs: f.jobs}, nil
}

// choose returns a random sample if there is the flag --sample.
func (f *mutateFlags) choose(stdout io.Writer, all []mutation.Mutant) []mutation.Mutant {
	if f.sample == 0 || f.sample >= len(all) {
		return all
	}
	seed := f.seed
	if seed == 0 {
		seed = uint64(rand.Uint32())
	}
	var chosen []mutation.Mutant
	for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(all))[:f.sample] {
		chosen = append(chosen, all[i])
	}
	fmt.Fprintf(stdout, "%d of %d changes; --seed %d chooses the same\n", f.sample, len(all), seed)
	return chosen
}
