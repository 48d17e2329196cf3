package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

const checkLong = `Let threads make calls at the same time, and check that the results are
linearizable: there must be an order of the calls that explains all results, and
a call that returned before another began must come first.

The calls are random, and drawn from a seed, among those that the surface has.
With a PATTERN, the concurrent cases that it matches run instead. A PATTERN is
the id of a case, or SYSTEM/ID, with * and ? as in a shell. Without --surface
and --adapter, conform checks all surfaces of this project that can make calls
at the same time. On the surface file, each thread is a process.

--profile limits the random calls as for fuzz, and the cases as for run. In the
core, only the event broker has random calls; run tests the threads of pubsub.

A history can show a race only if the threads meet: the result of a call must
depend on a call that runs at the same time. If they meet in less than %d %% of
the histories, conform makes more, up to %d times as many, for at most %v.
Below %d %%, it goes on for all that time, and then the case has no result.
The later cases then go on for only a second.

For a history that is not linearizable, conform shows what is wrong and the
calls on the topic until then. It saves the history as JSON, which --history
checks again, and as a page with a timeline. --html writes one page with all
results.

Exit codes. If several apply, the first in the order 2, 4, 1, 3 wins:

  0  every history is linearizable
  1  a history is not linearizable, or the adapter crashed or timed out
  2  wrong usage, an invalid corpus, or a pattern without a concurrent case
  3  a search took too long, or the threads met too seldom, or nothing ran
  4  an adapter could not be started or broke the protocol`

const checkExample = `  conform check
  conform check --surface python --system event --histories 1000
  conform check --adapter mine=./my_adapter 'concurrent-*'
  conform check --adapter mine=./my_adapter --html threads.html
  conform check --seed 42                              the same histories again
  conform check --history failed-histories/event-generated-go.json`

// overlapTime is the value of [runner.Options.OverlapTime].
var overlapTime = 30 * time.Second // 0 in tests

type checkFlags struct {
	targets   targets
	files     reportFiles
	systems   []string
	cases     sources
	saved     []string // files of histories
	save      string
	histories int
	threads   int
	calls     int
	seed      uint64
	rounds    bool // --histories is given, and replaces the rounds of cases
}

func checkCommand() *cobra.Command {
	var f checkFlags
	cmd := &cobra.Command{
		Use:     "check [PATTERN...]",
		Short:   "check that concurrent calls are linearizable",
		Long:    fmt.Sprintf(checkLong, runner.WantedMeetings, runner.Persistence, overlapTime, runner.LeastMeetings),
		Example: checkExample,
		RunE: func(cmd *cobra.Command, patterns []string) error {
			if err := f.together(cmd.Flags().Changed, patterns); err != nil {
				return err
			}
			if err := f.files.prepare(cmd, f.saved...); err != nil {
				return err
			}
			if len(f.saved) > 0 {
				return f.checkSaved(cmd, patterns)
			}
			if !cmd.Flags().Changed("seed") {
				f.seed = uint64(rand.Uint32()) // short enough to type
			}
			f.rounds = cmd.Flags().Changed("histories")
			return f.run(cmd.Context(), cmd.OutOrStdout(), patterns)
		},
	}
	flags := cmd.Flags()
	f.targets.add(flags)
	flags.StringSliceVar(&f.systems, "system", nil, "`NAME` of the only system to check, or several with commas")
	flags.IntVar(&f.histories, "histories", 100, "`N` histories for each system, or N rounds of each case")
	flags.IntVar(&f.threads, "threads", history.MaxThreads, "`N` threads in a random history, 2 through 8")
	flags.IntVar(&f.calls, "calls", history.MaxCalls/history.MaxThreads, "`N` calls in each thread; at most 200 in all threads")
	flags.Uint64Var(&f.seed, "seed", 0, "`SEED` of the histories; random if it is missing")
	f.cases.add(flags)
	flags.StringVar(&f.save, "save", "failed-histories", "`FOLDER` for histories that failed")
	flags.StringArrayVar(&f.saved, "history", nil, "check only the saved history in this `FILE`; may be repeated")
	f.files.addRunFlags(flags)
	return cmd
}

func (f *checkFlags) run(ctx context.Context, stdout io.Writer, patterns []string) error {
	cases, err := f.plan(patterns)
	if err != nil {
		return err
	}
	targets, err := f.targets.list()
	if err != nil {
		return err
	}
	var reports []runner.Report
	for _, t := range targets { // one after the other, because calls overlap less on a busy machine
		if t.own != nil && t.own.Serial && len(f.targets.own) == 0 {
			continue
		}
		surfaces := []runner.Surface{t.needing(f.systems, &f.targets)}
		o := runner.Options{Script: f.script, OverlapTime: overlapTime}
		reports = append(reports, runner.Run(ctx, surfaces, cases, o)...)
		if ctx.Err() != nil {
			reports = failures(reports)
			break
		}
	}
	said, err := f.report(reports)
	run := f.runOf(f.again, reports...)
	if ctx.Err() == nil {
		err = errors.Join(err, f.files.writeRun(run))
	}
	_, failed := io.WriteString(stdout, said)
	if err := errors.Join(err, failed); err != nil {
		return err
	}
	return exitWith(run.Exit)
}

// generated is the id for random histories.
const generated = "generated"

// plan returns the concurrent cases that match a pattern. Without patterns, it returns one
// generated case for each system, whose calls are random.
func (f *checkFlags) plan(patterns []string) ([]corpus.Case, error) {
	if err := f.validate(); err != nil {
		return nil, err
	}
	if len(patterns) > 0 {
		return f.concurrent(patterns)
	}
	wanted := slices.DeleteFunc(slices.Clone(history.Systems), func(system string) bool { return !f.wants(system) })
	systems, err := systemsIn(f.targets.profiles, wanted, true)
	var cases []corpus.Case
	for _, system := range systems {
		cases = append(cases, historyCase(generated, system, f.histories))
	}
	return cases, err
}

// historyCase returns a concurrent case whose calls are not in the corpus.
func historyCase(id, system string, rounds int) corpus.Case {
	return corpus.Case{
		ID: id, System: system, Spec: []string{history.Clauses[system]}, Rounds: rounds, Check: corpus.Linearizable,
		Why: "one order of the calls must explain the results of all threads", Profile: profile.OfThreads(system),
	}
}

func (f *checkFlags) validate() error {
	for _, system := range f.systems {
		if !slices.Contains(history.Systems, system) {
			return fmt.Errorf("--system: %q has no random histories, only %s have", system, strings.Join(history.Systems, " and "))
		}
	}
	switch {
	case f.histories < 1:
		return fmt.Errorf("--histories: %d must be at least 1", f.histories)
	case f.threads < 2 || f.threads > history.MaxThreads:
		return fmt.Errorf("--threads: %d is outside 2 through %d", f.threads, history.MaxThreads)
	case f.calls < 1 || f.calls > history.MaxCalls/f.threads:
		return fmt.Errorf("--calls: %d is outside 1 through %d for %d threads", f.calls, history.MaxCalls/f.threads, f.threads)
	}
	return nil
}

func (f *checkFlags) wants(system string) bool {
	return len(f.systems) == 0 || slices.Contains(f.systems, system)
}

func (f *checkFlags) concurrent(patterns []string) ([]corpus.Case, error) {
	chosen, err := f.cases.choose(patterns, f.targets.profiles, func(c corpus.Case) bool { return c.Check != "" && f.wants(c.System) })
	if err != nil {
		return nil, fmt.Errorf("concurrent cases: %w", err)
	}
	if f.rounds {
		chosen.setRounds(f.histories)
	}
	return chosen.cases, nil
}

// script returns the script of a round.
func (f *checkFlags) script(c *corpus.Case, round int, features []string) history.Script {
	if !c.IsRandom() {
		return runner.ScriptOf(c)
	}
	s, err := history.GenerateFor(features, c.System, f.seed+uint64(round), f.threads, f.calls)
	if err != nil {
		panic(err) // plan has checked the system
	}
	return s
}

// again returns the command that repeats the check on one surface.
func (f *checkFlags) again(surface string, c *corpus.Case) string {
	words := []string{quote(os.Args[0]), "check", f.targets.flag(surface)}
	if f.targets.timeout != defaultTimeout {
		words = append(words, fmt.Sprint("--timeout ", f.targets.timeout))
	}
	if c.IsRandom() {
		return strings.Join(append(words, f.generation(c.System)...), " ")
	}
	words[len(words)-1] += f.cases.flags()
	if f.rounds {
		words = append(words, fmt.Sprint("--histories ", f.histories))
	}
	return strings.Join(append(words, c.System+"/"+c.ID), " ")
}

// generation returns the flags that draw the same histories.
func (f *checkFlags) generation(system string) []string {
	words := []string{"--system", system, fmt.Sprint("--histories ", f.histories), fmt.Sprint("--seed ", f.seed)}
	if f.threads != history.MaxThreads || f.calls != history.MaxCalls/history.MaxThreads {
		words = append(words, fmt.Sprint("--threads ", f.threads), fmt.Sprint("--calls ", f.calls))
	}
	return words
}

// together refuses flags that would have no effect.
func (f *checkFlags) together(given func(flag string) bool, patterns []string) error {
	useless, why := []string{"cases"}, "needs a PATTERN"
	switch {
	case len(f.saved) > 0:
		useless, why = []string{"surface", "adapter", "system", "histories", "threads", "calls", "seed", "cases", "save", "timeout", "profile"},
			"has no effect on a saved history"
	case len(patterns) > 0:
		useless, why = []string{"threads", "calls", "seed"}, "has no effect on cases"
	}
	if i := slices.IndexFunc(useless, given); i >= 0 {
		return fmt.Errorf("--%s: %s", useless[i], why)
	}
	return nil
}
