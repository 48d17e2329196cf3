package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
	"github.com/spf13/cobra"
)

const mutateLong = `Make small changes in the Go source of the brokers, one at a time, and check
that a case or a Go test detects each of them. A change goes through these
stages until one detects it, and runs only what reaches its statement:

  1  the cases in Go, in memory, and then those of services
  2  the Go tests of the broker's package, of its internal packages and, for
     the event broker, of the package eventbroker
  3  the cases on the surfaces go-handles, c and file
  4  for code that only services, files or clusters reach: the slow Go tests

conformance/strength/mutation/survivors.yaml lists the functions with changes
that may survive: at most how many, and why. Some cannot be detected, and others
are gaps in the tests. The percentage leaves out both. For other survivors, the
command prints the entries, in which you only have to say why. It also names
the entries that could shrink, but these are no failure.

The list exempts some files and packages, such as services and snapshots.
--exempt changes only these, and runs the cases on the surfaces go and file,
and the Go tests that the list names. It prints all survivors, but fails only
if their share is above a quarter by more than chance explains. The tests of
the cluster need NATS_SERVER and EVENTBROKER_REPLICA.

--exempt also changes the homes cluster and file, if --system or --path names
them. Only the Go tests of the home and of the changed package run for these.

The command needs Go, gcc and a checkout in which ci/conform has built the
adapters. Without --sample, --since and --path, the system event alone takes
up to two hours on two cores.

Exit codes:

  0  the list accepts all survivors, or there is nothing to change
  1  more changes survive than the list accepts
  2  usage, or a mistake in the list
  3  the unchanged brokers fail, so there is no result`

const mutateExample = `  conform mutate --since main
  conform mutate --system event
  conform mutate --path broker/assign/range.go
  conform mutate --sample 20
  conform mutate --exempt --sample 50 --path broker/event/service
  conform mutate --exempt --sample 20 --system cluster,file`

type mutateFlags struct {
	systems []string
	paths   []string
	since   string
	exempt  bool
	sample  int
	seed    uint64
	jobs    int
	timeout time.Duration
	verbose bool
}

// A sourceFolder has the source of a system or a home, with its subfolders.
type sourceFolder struct{ system, folder string }

// mutated has the folder of each system.
var mutated = []sourceFolder{
	{"event", "broker/event"}, {"message", "broker/message"}, {"pubsub", "broker/pubsub"}, {"assign", "broker/assign"},
}

// homes have no cases of their own, and all their source is exempt.
var homes = []sourceFolder{{"cluster", "broker/cluster"}, {"file", "broker/file"}}

// testsElsewhere has the other packages whose tests count for a system. Those of eventbroker check warnings and advice,
// which no case can see. Only the tests of disk restore a pub-sub broker from a file.
var testsElsewhere = map[string][]string{"event": {"broker/eventbroker"}, "pubsub": {"broker/pubsub/disk"}}

func mutateCommand() *cobra.Command {
	var f mutateFlags
	cmd := &cobra.Command{
		Use:     "mutate",
		Short:   "check that cases and tests detect changes in the source",
		Long:    mutateLong,
		Example: mutateExample,
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return f.run(cmd.Context(), cmd.OutOrStdout(), cmd.ErrOrStderr())
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&f.systems, "system", nil, "change only the source of the system `NAME`, or of several with commas")
	flags.StringSliceVar(&f.paths, "path", nil, "change only the file or package at this `PATH` in the checkout, or several with commas")
	flags.StringVar(&f.since, "since", "", "change only the functions that differ between this `COMMIT` and the working tree")
	flags.BoolVar(&f.exempt, "exempt", false, "change the files and packages that the list exempts, instead of the others")
	flags.IntVar(&f.sample, "sample", 0, "number of random changes for each system; 0 makes all")
	flags.Uint64Var(&f.seed, "seed", 0, "the `SEED` of the sample; 0 for a random one")
	flags.IntVar(&f.jobs, "jobs", runtime.NumCPU(), "number of changes that are tested at the same time")
	flags.DurationVar(&f.timeout, "timeout", 30*time.Second, "time limit for a case")
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "print every stage and every change")
	return cmd
}

// folders returns mutated, and with --exempt the homes that a flag names. Their tests are too slow for a default.
func (f *mutateFlags) folders() []sourceFolder {
	folders := slices.Clone(mutated)
	for _, home := range homes {
		isInHome := func(p string) bool { return strings.HasPrefix(path.Clean(p)+"/", home.folder+"/") }
		if f.exempt && (slices.Contains(f.systems, home.system) || slices.ContainsFunc(f.paths, isInHome)) {
			folders = append(folders, home)
		}
	}
	return folders
}

func (f *mutateFlags) check() error {
	known := func(name string) bool {
		return slices.ContainsFunc(f.folders(), func(m sourceFolder) bool { return m.system == name })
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
	return nil
}

func (f *mutateFlags) run(ctx context.Context, stdout, stderr io.Writer) error {
	if err := f.check(); err != nil {
		return err
	}
	root := checkoutOfExecutable()
	if !isCheckout(root) {
		return errors.New("the source is missing: run ci/conform in a checkout, and then build/bin/conform mutate")
	}
	sources, err := f.sources(root)
	if err == nil && f.since != "" {
		sources, err = f.onlyChanged(ctx, root, sources)
	}
	if err != nil {
		return err
	}
	if len(sources) == 0 {
		fmt.Fprintln(stdout, "there is nothing to change in the selected functions")
	}
	code := runner.ExitOK
	for _, s := range sources {
		score, err := f.system(ctx, stdout, stderr, root, s)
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
	return nil
}

// A mutatedSource has the mutants of one system.
type mutatedSource struct {
	system, folder string
	mutants        []mutation.Mutant
	missing        []string // entries of the list that match no mutant
}

// sources returns the mutants that the flags --system, --path and --exempt select.
func (f *mutateFlags) sources(root string) ([]mutatedSource, error) {
	list, err := mutation.ReadList(os.DirFS(root))
	if err != nil {
		return nil, err
	}
	var sources []mutatedSource
	matched := map[string]bool{}
	isLeftOut := func(m mutation.Mutant) bool {
		if m.IsExempt() != f.exempt {
			return true
		}
		leftOut := len(f.paths) > 0
		for _, p := range f.paths {
			if clean := path.Clean(p); clean == m.File || clean == m.Package() {
				matched[p] = true
				leftOut = false
			}
		}
		return leftOut
	}
	for _, m := range f.folders() {
		if len(f.systems) > 0 && !slices.Contains(f.systems, m.system) {
			continue
		}
		found, err := mutation.Find(root, m.folder)
		if err != nil {
			return nil, err
		}
		mutants, missing := list.Apply(m.folder, found)
		if slices.Contains(homes, m) {
			mutation.ExemptAll(os.DirFS(root), m.folder, mutants)
		}
		if mutants = slices.DeleteFunc(mutants, isLeftOut); len(mutants) > 0 {
			sources = append(sources, mutatedSource{m.system, m.folder, mutants, missing})
		}
	}
	for _, p := range f.paths {
		switch {
		case !matched[p] && f.exempt:
			return nil, fmt.Errorf("--path: %s exempts no source in %q", mutation.ListFile, p)
		case !matched[p]:
			return nil, fmt.Errorf("--path: there is no source to change in %q, or %s exempts it; see --exempt", p, mutation.ListFile)
		}
	}
	return sources, nil
}

// onlyChanged returns the mutants that the flag --since selects, and no system without mutants.
func (f *mutateFlags) onlyChanged(ctx context.Context, root string, all []mutatedSource) ([]mutatedSource, error) {
	changes, err := mutation.ChangesSince(ctx, root, "broker", f.since)
	if err != nil {
		return nil, fmt.Errorf("--since: %w", err)
	}
	var sources []mutatedSource
	for _, s := range all {
		s.mutants = slices.DeleteFunc(s.mutants, func(m mutation.Mutant) bool { return !changes.Has(m) })
		if len(s.mutants) > 0 {
			sources = append(sources, s)
		}
	}
	return sources, nil
}

// system tests the mutants of one system. It returns nil if a build or the unchanged broker
// fails, because the results would not be reliable.
func (f *mutateFlags) system(
	ctx context.Context, stdout, stderr io.Writer, root string, s mutatedSource,
) (*mutation.Score, error) {
	judge, err := f.judge(root, s)
	if err != nil {
		return nil, err
	}
	if f.verbose {
		judge.Log = stdout
		stderr = io.Discard // the lines show the progress
	}
	chosen := f.choose(stdout, s.mutants)
	shown := progressOf(stderr, len(chosen), "changes")
	var results []mutation.Result
	err = judge.All(ctx, chosen, func(r mutation.Result) {
		results = append(results, r)
		shown.at(int64(len(results)))
		if f.verbose {
			fmt.Fprintf(stdout, "%-9s %s %s\n", r.Fate, r.Mutant, r.By)
		}
	})
	shown.end()
	if err != nil && ctx.Err() == nil {
		_, err = fmt.Fprintf(stdout, "%s: no result: %v\n", s.system, err)
		return nil, err
	}
	if err != nil {
		return nil, err
	}
	score := mutation.NewScore(s.system, results, len(chosen) == len(s.mutants))
	score.Missing = s.missing
	score.Text(stdout)
	return &score, nil
}

func (f *mutateFlags) judge(root string, s mutatedSource) (*mutation.Judge, error) {
	all, _, err := sources{}.load()
	if err != nil {
		return nil, err
	}
	own := slices.DeleteFunc(all, func(c corpus.Case) bool { return c.System != s.system || len(c.Threads) > 0 })
	return &mutation.Judge{
		Root: root, Folder: s.folder, Tests: testsElsewhere[s.system], Cases: own, Timeout: f.timeout, Jobs: f.jobs,
	}, nil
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
