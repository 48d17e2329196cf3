package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/fuzz"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/cobra"
)

const fuzzLong = `Make random calls on each surface, and compare every result with the reference
model.

A trace has a new broker and 20 to 100 calls. They fit the state of the model,
but every third call has one mistake: for example another member, an old offset,
a number just out of range, an invalid name, or null. Only the systems, calls
and options that a surface has are drawn for it. The same seed draws the same
traces on all surfaces that have the same features.

With --profile, only the calls of these profiles are drawn, and those of the
profiles on which they build. services and storage have no random calls.

A surface stops at its first trace that fails, crashes or times out. Then
conform removes steps and simplifies arguments for as long as the trace still
fails, but not longer than --shrink. It shows the result like a failure of
'conform run', and as a case in YAML. If a trace times out, a short --timeout
saves time.

The run ends after --count steps on each surface, or after the time of --for. At
the end, conform shows how often each operation had each kind of result in the
model. Of several surfaces, it shows the highest count.

Exit codes. If several apply, the first in the order 2, 4, 1, 3 wins:

  0  no trace failed, and at least one ran on every surface
  1  a trace failed, crashed or timed out
  2  wrong usage
  3  no trace ran on a surface
  4  an adapter could not be started or broke the protocol`

const fuzzExample = `  conform fuzz
  conform fuzz --for 5m
  conform fuzz --surface python --system pubsub --count 1000000 --seed 42
  conform fuzz --adapter mine='python3 my_adapter.py' --save ./found`

type fuzzFlags struct {
	targets targets
	systems []string
	seed    uint64
	count   int64
	within  time.Duration
	shrink  time.Duration
	save    string
}

// defaultCount is the number of steps without --count and --for.
const defaultCount = 100_000

func fuzzCommand() *cobra.Command {
	var f fuzzFlags
	cmd := &cobra.Command{
		Use:     "fuzz",
		Short:   "compare random traces with the reference model",
		Long:    fuzzLong,
		Example: fuzzExample,
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return f.run(cmd)
		},
	}
	flags := cmd.Flags()
	f.targets.add(flags)
	flags.StringSliceVar(&f.systems, "system", nil, "`NAME` of the only system to test, or several with commas")
	flags.Uint64Var(&f.seed, "seed", 0, "`SEED` of the traces; random if it is missing")
	flags.Int64Var(&f.count, "count", 0, fmt.Sprintf("number of `STEPS` (%d without --for)", defaultCount))
	flags.DurationVar(&f.within, "for", 0, "duration of the run")
	flags.DurationVar(&f.shrink, "shrink", 2*time.Minute, "time limit for making a failing trace smaller")
	flags.StringVar(&f.save, "save", "", "write failing cases to this `FOLDER` instead of showing their YAML")
	return cmd
}

func (f *fuzzFlags) run(cmd *cobra.Command) error {
	o, err := f.options(cmd.Flags().Changed)
	if err != nil {
		return err
	}
	targets, err := f.targets.list()
	if err != nil {
		return err
	}
	var surfaces []runner.Surface
	for _, t := range targets {
		surfaces = append(surfaces, t.needing(f.systems, &f.targets))
	}
	if _, err := fmt.Fprintf(cmd.OutOrStdout(), "--seed %d draws the same traces\n\n", o.Seed); err != nil {
		return err
	}
	result := f.fuzz(cmd.Context(), surfaces, o, cmd.ErrOrStderr())
	return f.report(cmd.Context(), cmd.OutOrStdout(), result, o)
}

func (f *fuzzFlags) fuzz(ctx context.Context, surfaces []runner.Surface, o fuzz.Options, stderr io.Writer) fuzz.Result {
	p := progressTo(stderr, o.Steps, o.For)
	o.Progress = p.at
	result := fuzz.Run(ctx, surfaces, o)
	p.end()
	return result
}

// options checks the flags.
func (f *fuzzFlags) options(given func(flag string) bool) (fuzz.Options, error) {
	o := fuzz.Options{Seed: f.seed, Systems: f.systems, Steps: f.count, For: f.within, Shrink: f.shrink}
	if !given("seed") {
		o.Seed = uint64(rand.Uint32()) // short enough to type
	}
	switch {
	case given("for") && f.within <= 0:
		return o, fmt.Errorf("--for: %v must be above 0", f.within)
	case given("count") && f.count <= 0:
		return o, fmt.Errorf("--count: %d must be above 0", f.count)
	case f.shrink < 0:
		return o, fmt.Errorf("--shrink: %v must not be below 0", f.shrink)
	case !given("count") && given("for"):
		o.Steps = 1<<63 - 1
	case !given("count"):
		o.Steps = defaultCount
	}
	systems, err := systemsNamed(f.systems)
	if err == nil {
		o.Systems, err = systemsIn(f.targets.profiles, systems, false)
	}
	if err == nil && f.save != "" {
		err = os.MkdirAll(f.save, 0o755) // now, so that an error does not appear at the end
	}
	return o, err
}

// systemsNamed returns these systems in the order of the kit's table, or all of them.
func systemsNamed(names []string) (systems []string, err error) {
	all := surface.SystemNames()
	if err := noneOf("--system", names, all); err != nil || len(names) == 0 {
		return all, err
	}
	return slices.DeleteFunc(all, func(name string) bool { return !slices.Contains(names, name) }), nil
}

// report shows the failures. The other results of an interrupted run would mean nothing.
func (f *fuzzFlags) report(ctx context.Context, stdout io.Writer, result fuzz.Result, o fuzz.Options) error {
	var b strings.Builder
	var errs []error
	for _, found := range result.Found() {
		errs = append(errs, f.show(&b, found, o))
		if !found.Again && ctx.Err() == nil {
			b.WriteString("  this is the whole trace, because it did not fail again on a new adapter\n\n")
		}
	}
	if ctx.Err() == nil {
		b.WriteString(result.Text(o.Systems))
	}
	_, err := io.WriteString(stdout, b.String())
	if err := errors.Join(append(errs, err)...); err != nil {
		return err
	}
	return exitWith(result.Exit())
}

// show describes a failure and writes its case to the folder of --save. If there is no folder,
// or the case cannot be written, it prints the case, which may have taken hours to find.
func (f *fuzzFlags) show(b *strings.Builder, found fuzz.Found, o fuzz.Options) error {
	c := found.Smallest.Case
	next := report.Next{Again: fmt.Sprintf("%s fuzz %s --system %s --seed %d", quote(os.Args[0]), f.targets.flag(found.Surfaces[0]), c.System, o.Seed)}
	next.Hint = report.Hint(found.Smallest.Profile(), found.Smallest.Profile().Before(c.System))
	text := corpus.Format(c)
	file := filepath.Join(f.save, c.ID+".yaml")
	var err error
	if f.save != "" {
		err = os.WriteFile(file, []byte(text), 0o644)
	}
	kept := f.save != "" && err == nil
	if kept {
		c.File, c.Line = file, 4
		again := f.targets
		if !again.profiles.Has(c.Profile) { // the smallest case may have lost all calls of the extension
			again.profiles = append(profile.Selection{c.Profile}, again.profiles...)
		}
		next.Again = fmt.Sprintf("%s run %s --cases %s %s", quote(os.Args[0]), again.flag(found.Surfaces[0]), quote(f.save), c.ID)
		if f.targets.given(found.Surfaces[0]) == "" {
			next.Program = asProgram(found.Surfaces[0], sources{f.save}, c)
		}
	}
	b.WriteString(report.Failure(strings.Join(found.Surfaces, ", "), found.Smallest, next))
	if !kept {
		fmt.Fprintf(b, "%s\n", text)
	}
	return err
}
