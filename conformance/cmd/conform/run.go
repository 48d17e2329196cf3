package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/cobra"
)

const runLong = `Run the cases on each surface and compare the results. A surface is an
implementation with its adapter.

By default, the cases run on the surfaces that 'conform adapters' lists: the
brokers in memory in each language, and with the surface file, the event broker
in a file. Such a surface is left out if no selected case applies to it.
Surfaces such as python-file and python-cluster run only if --surface names
them. With --adapter alone, the cases run only on that adapter.

A PATTERN is the id of a case, or SYSTEM/ID, with * and ? as in a shell, or a
clause such as EB-05. Without a pattern, all cases run. Each value of
--cases must then have a case that applies. Your own cases first run on the
reference model, as in 'conform lint'.

Each case belongs to one profile. --profile core runs only what the
specifications demand, without this project's extensions. Each profile gets a
verdict, for the systems that the surface has:

  pass        all its cases passed, except those with values that the language
              lacks; "pass without threads" if those with threads did not run
  partial     no case failed, but the broker lacks a feature of the profile, or
              a PATTERN or --cases has left out built-in cases
  fail        a case failed, even if the failure is known
  incomplete  a case has no result

The failures of each surface are grouped by the clause that is most likely
broken. For the simplest failure of each clause, conform shows:

  - the steps up to the first wrong result, and what was expected
  - the result and the state of the reference model
  - the command that runs only this case again
  - for surfaces of this project, the command that prints it as a program

Other failures get one sentence each, also those whose cause has been shown.
--verbose shows all in full. 'conform show CASE' prints a whole case. With
--html, conform also writes a page with a timeline of every case.

At the end, a table shows the cases that passed and ran, for each surface and
system. Cases that a surface cannot run are counted as n/a, so an adapter that
loses a feature still passes. With --require, the run fails if a named system or
feature is missing, or if each of its cases needs something else that is
missing. Name threads to require concurrent calls. If only this project's
surfaces ran, and passed, one line replaces the verdicts and the counts of n/a;
--verbose and --profile show them.

If an adapter crashes, or does not answer in time, it is started again for the
next case. After %d timeouts in a row, the surface gets no more cases. Those on
pub-sub's threads end when their failures have waited for %v together, except
with --json or --write-baseline. Known failures do not count. At the end,
conform runs the shortest cases that crashed or hung again with more and more
steps, to find the step.

A concurrent case passes only if its threads have met; see 'conform check
--help'. These cases take most of the time. With --share-rounds, this project's
surfaces divide the rounds of each case, and each makes at least %d. That finds
most races of the core, which they have in common, but fewer of one binding, of
the file or of a cluster. --all-rounds and --rounds override this flag.

With --fail-fast, a surface gets no more cases after its first failure, but the
other surfaces continue. Known failures do not count. Cases that did not run are
counted as "without a result".

The list of known failures has four columns, separated by blanks:

  # case                           surface  verdict      reason
  retry-of-the-delivery-in-flight  mine     fail:6=2a4e  retry loses the record
  pubsub-threads-*                 mine     flaky        messages have no order

The case is an id or SYSTEM/ID, with * and ? as in a shell. A pattern stands for
each of its cases that applies to the surface. A line with an id wins over a
pattern, and a pattern over later patterns. The verdict is fail, crash, timeout,
or flaky, which accepts these three and a pass. The reason is the rest of the
line. Listed cases still run. The exit code is 5 if one of them has another
verdict or fewer wrong steps, or if other lines have all cases of a line. A line
that matches no case only gets a warning.

After fail, conform writes the wrong steps with checksums of their results. Any
other wrong step or result is a new failure. A plain fail excuses only the steps
with the same operation as the first wrong step, and no lost record. So does
flaky, if a case without threads fails in the same way in %d runs. Only
flaky:loss accepts a flaky case that loses a record.

--write-known-failing writes or updates such a list. The exit code and the
reports still follow the old list. The run waits for each case that hangs. To
find flaky cases, it then repeats the others for about a minute on each surface.
A case is flaky if it hangs, fails with threads, or has varying results.
Comments and reasons stay, and a pattern with fail becomes a line for each case.
Flaky lines stay: remove them when you have fixed the broker. If a rare failure
was missed, run the command again.

--write-baseline writes a short JSON report for 'conform diff'. It has no times
and no details, and it has a flaky case as failed, even if the case has passed.

Exit codes. If several apply, the first in the order 2, 4, 1, 5, 3 wins:

  0  every case that ran passed, and at least one ran on every surface
  1  a case failed, crashed or timed out
  2  wrong usage, an invalid corpus, or a pattern that matches no case
  3  nothing failed, but a case has no result, or none ran on a surface, or none
     of a value of --cases
  4  an adapter could not be started, broke the protocol, or lacks something
     that --require names
  5  a known failure does not fail as listed any more`

const runExample = `  conform run
  conform run --surface go --surface python 'retry-*'
  conform run --adapter mine='python3 my_adapter.py' --profile core
  conform run --adapter mine='python3 my_adapter.py' --known-failing known.txt
  conform run --adapter mine=./adapter --write-known-failing known.txt
  conform run --adapter mine=./adapter --write-baseline main.json
  conform run --adapter mine=./adapter --cases built-in --cases ./my-cases
  conform run --adapter mine=./adapter --junit report.xml
  conform run --adapter mine=./adapter --html report.html --json report.json
  conform run --surface go --fail-fast
  conform run --shuffle            in a random order, with the seed printed
  conform run --shuffle=42         in the order of this seed`

type runFlags struct {
	targets  targets
	require  []string
	cases    sources
	shuffle  string
	known    knownFlags
	rounds   int
	share    bool
	all      bool
	progress bool
	failFast bool
	files    reportFiles
	verbose  bool
}

func runCommand() *cobra.Command {
	var f runFlags
	cmd := &cobra.Command{
		Use:     "run [PATTERN...]",
		Short:   "run the cases on each surface",
		Long:    fmt.Sprintf(runLong, runner.MaxTimeouts, runner.MaxWait, runner.LeastRounds, runner.SteadyRuns),
		Example: runExample,
		RunE:    f.run,
	}
	flags := cmd.Flags()
	f.targets.add(flags)
	flags.StringSliceVar(&f.require, "require", nil, "`NAMES` of systems and features that every surface must have, for example event,batch,threads")
	f.cases.add(flags)
	flags.StringVar(&f.shuffle, "shuffle", "", "run the cases in a random order; a `SEED` repeats an order")
	flags.Lookup("shuffle").NoOptDefVal = "chance"
	f.known.add(flags)
	flags.BoolVar(&f.failFast, "fail-fast", false, "stop each surface at its first failure that is not known")
	flags.IntVar(&f.rounds, "rounds", 0, "repeat each concurrent case `N` times instead of as often as it says; fewer rounds find fewer races")
	flags.BoolVar(&f.share, "share-rounds", false, "divide the rounds of each concurrent case among this project's surfaces, and count them")
	flags.BoolVar(&f.all, "all-rounds", false, "make all rounds on every surface, in spite of --share-rounds")
	flags.BoolVar(&f.progress, "progress", false, "show on standard error how many cases are done")
	f.files.addRunFlags(flags)
	// It is no flag of a report, because a baseline must outlast a run that ends early.
	flags.StringVar(&f.files.baseline, "write-baseline", "",
		"write only what diff needs to this `FILE`; equal results give equal bytes")
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "show a line for every case, and all failures in detail")
	return cmd
}

// A plan has what to run. All flags are checked before anything starts.
type plan struct {
	selection
	surfaces []runner.Surface
	known    []runner.Known
	options  runner.Options
}

func (f *runFlags) run(cmd *cobra.Command, patterns []string) error {
	p, err := f.plan(patterns, cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	if err := f.files.prepare(cmd, f.known.files()...); err != nil {
		return err
	}
	ctx, stdout := cmd.Context(), cmd.OutOrStdout()
	run := report.Run{Again: f.again, ProgramCommand: f.programCommand, Program: f.targets.program, Show: quote(os.Args[0]) + " show" + f.cases.flags()}
	if p.options.Shuffle {
		run.Seed = &p.options.Seed
		if _, err := fmt.Fprintf(stdout, "random order; --shuffle=%d repeats it\n\n", p.options.Seed); err != nil {
			return err
		}
	}
	run.Partial = len(patterns) > 0 || !f.cases.hasBuiltIn()
	run.LeftOut, run.Contract = p.leftOut, f.cases.contract()
	// The kit demands the features of this project's surfaces, so their profiles say nothing that the exit code does not.
	run.Brief = len(f.targets.adapters) == 0 && !f.verbose && !cmd.Flags().Changed("profile")
	run.CountRounds = f.share || f.all
	if f.progress || f.known.written != "" { // each case that hangs then takes its whole timeout
		run.Reports = p.runWithProgress(ctx, cmd.ErrOrStderr())
	} else {
		run.Reports = runner.Run(ctx, p.surfaces, p.cases, p.options)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err := p.examine(ctx, run.Reports, f.targets.profiles); err != nil {
		return err
	}
	newest := p.known
	if f.known.written != "" {
		if newest, err = f.known.write(ctx, p, run.Reports, cmd.ErrOrStderr()); err != nil {
			return err
		}
	}
	// The old list judges the run, because a job may write the list each time. Only the baseline has the new list.
	baseline := run
	if f.files.baseline != "" {
		baseline = f.judged(run, p, newest)
	}
	run = f.judged(run, p, p.known)
	if run.Exit == runner.ExitBroken && f.files.baseline != "" {
		cmd.PrintErrf("%s is not written, because an adapter is broken\n", f.files.baseline)
		f.files.baseline = ""
	}
	if err := errors.Join(f.files.writeBaseline(baseline), f.files.writeRun(run), report.Text(stdout, run, f.verbose)); err != nil {
		return err
	}
	return exitWith(run.Exit)
}

// examine adds to the reports whether a required feature is missing, and which flaky cases are steady.
func (p plan) examine(ctx context.Context, reports []runner.Report, profiles profile.Selection) error {
	ofProfiles, err := inProfiles(p.all, profiles)
	if err != nil {
		return err
	}
	for i, s := range p.surfaces {
		s.CheckRequired(&reports[i], ofProfiles)
		runner.FindSteady(ctx, s, &reports[i], p.known)
	}
	return ctx.Err()
}

// judged returns a copy of the run that is compared with a list of known failures, and has its exit code.
func (f *runFlags) judged(run report.Run, p plan, known []runner.Known) report.Run {
	run.Reports = slices.Clone(run.Reports)
	for i, r := range run.Reports {
		run.Reports[i].Outcomes = slices.Clone(r.Outcomes)
	}
	run.Stale = runner.Compare(known, run.Reports, p.all, f.targets.names())
	run.Orphans = runner.Orphans(known, p.all)
	run.Unused = p.unused(run.Reports)
	if f.targets.areDefault() {
		run.Reports = withoutUnused(run.Reports)
	}
	run.SetExit()
	return run
}

// withoutUnused removes the surfaces to which no case applies, unless none would be left.
func withoutUnused(reports []runner.Report) []runner.Report {
	applies := func(o runner.Outcome) bool { return o.Verdict != runner.NotApplicable }
	used := slices.DeleteFunc(slices.Clone(reports), func(r runner.Report) bool {
		return r.Broken == nil && r.Count(applies) == 0
	})
	if len(used) == 0 {
		return reports
	}
	return used
}

func (p plan) runWithProgress(ctx context.Context, stderr io.Writer) []runner.Report {
	shown := progressOf(stderr, len(p.surfaces)*len(p.cases), "cases")
	defer shown.end()
	var mu sync.Mutex // guards shown and done
	var done int64
	p.options.Progress = func() {
		mu.Lock()
		defer mu.Unlock()
		done++
		shown.at(done)
	}
	return runner.Run(ctx, p.surfaces, p.cases, p.options)
}

func (f *runFlags) plan(patterns []string, warnings io.Writer) (p plan, err error) {
	if p.options, err = f.order(); err != nil {
		return p, err
	}
	if f.rounds < 0 {
		return p, fmt.Errorf("--rounds: %d is negative", f.rounds)
	}
	p.options.FirstFailure, p.options.Locate = f.failFast, true
	p.options.Complete = f.files.json != "" || f.files.baseline != ""
	p.options.OverlapTime = overlapTime
	p.options.ShareRounds = f.share && !f.all && f.rounds == 0
	if p.known, err = f.known.read(warnings); err != nil {
		return p, err
	}
	p.options.Known = p.known
	requirable := slices.Concat(surface.SystemNames(), surface.Features, []string{surface.Threads})
	if err := noneOf("--require", f.require, requirable); err != nil {
		return p, err
	}
	targets, err := f.targets.list()
	if err != nil {
		return p, err
	}
	for _, t := range targets {
		s := t.surface(f.targets.timeout, f.targets.profiles)
		s.Require = f.require
		p.surfaces = append(p.surfaces, s)
	}
	if f.known.written != "" {
		p.options = p.options.ExpectingAll(p.surfaces...)
	}
	p.selection, err = f.cases.choose(patterns, f.targets.profiles, anyCase)
	if err != nil && f.shuffle == "chance" && len(patterns) > 0 {
		err = fmt.Errorf("%w (the seed needs an equals sign: --shuffle=42)", err)
	}
	p.setRounds(f.rounds)
	return p, err
}

func (f *runFlags) order() (runner.Options, error) {
	switch f.shuffle {
	case "":
		return runner.Options{}, nil
	case "chance":
		return runner.Options{Shuffle: true, Seed: uint64(rand.Uint32())}, nil // short enough to type
	}
	seed, err := strconv.ParseUint(f.shuffle, 10, 64)
	if err != nil {
		return runner.Options{}, fmt.Errorf("--shuffle: %q is not a number from 0 to 2^64-1", f.shuffle)
	}
	return runner.Options{Shuffle: true, Seed: seed}, nil
}

// programCommand returns the command that prints the case as a program, or "".
func (f *runFlags) programCommand(surface string, c *corpus.Case) string {
	if f.targets.given(surface) != "" {
		return ""
	}
	return asProgram(surface, f.cases, c)
}

// again returns the command that runs only this case on this surface.
func (f *runFlags) again(surface string, c *corpus.Case) string {
	command := quote(os.Args[0]) + " run " + f.targets.flag(surface) + f.cases.flags()
	if f.targets.timeout != defaultTimeout {
		command += " --timeout " + f.targets.timeout.String()
	}
	if f.rounds > 0 && len(c.Threads) > 0 {
		command += " --rounds " + strconv.Itoa(f.rounds)
	}
	return command + " " + c.ID
}

// defaultTimeout allows for a busy machine, where an interpreter may need seconds to
// start. A case takes about a millisecond.
const defaultTimeout = 30 * time.Second
