package mutation

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/corpus"
	"github.com/eventbroker/eventbroker/conformance/runner"
	"github.com/eventbroker/eventbroker/conformance/surface"
)

// A Fate is the result for a mutant.
type Fate string

// The fates.
const (
	Killed    Fate = "killed"    // a case failed or made the adapter crash
	TimedOut  Fate = "timed out" // a case did not end
	Survived  Fate = "survived"  // all cases passed
	Stillborn Fate = "stillborn" // the source does not compile
)

// A Result is a mutant and its fate.
type Result struct {
	Mutant Mutant
	Fate   Fate
	By     string // the surface and the case that detected it
}

// A Judge runs the cases of one system on its mutants.
type Judge struct {
	Root    string // of the checkout
	Cases   []corpus.Case
	Timeout time.Duration // for each case
	Jobs    int           // number of mutants at the same time
}

// Control checks that results can be trusted: the unchanged broker must pass, and a
// broker that panics in its constructor must fail on each surface. The mutants are not used.
func (j *Judge) Control(ctx context.Context, _ []Mutant, folder string) error {
	panics, err := j.panicking(folder)
	if err != nil {
		return err
	}
	return j.withBuild(ctx, []Mutant{panics}, func(_ *program, dir string) error {
		for _, t := range j.targets() {
			r, err := j.judge(ctx, panics, 0, dir, []target{t}, j.Cases)
			if err := r.due(Killed, err); err != nil {
				return fmt.Errorf("%s with a panic in %s, on %s, %w", folder, panics.Function, t.surface, err)
			}
		}
		return nil
	})
}

// withBuild builds the mutants in a temporary folder. It calls use if the build passes all cases without a mutant.
func (j *Judge) withBuild(ctx context.Context, mutants []Mutant, use func(p *program, dir string) error) error {
	dir, err := os.MkdirTemp("", "conform-mutate-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	p := &program{root: j.Root, mutants: mutants, stillborn: map[int]bool{}}
	var r Result
	if err = p.build(ctx, dir); err == nil {
		r, err = j.judge(ctx, Mutant{File: mutants[0].File}, noMutant, dir, j.targets(), j.Cases)
	}
	if err := r.due(Survived, err); err != nil {
		return fmt.Errorf("the unchanged %s %w", path.Dir(mutants[0].File), err)
	}
	return use(p, dir)
}

// due returns an error if a control has another fate.
func (r Result) due(fate Fate, err error) error {
	switch {
	case err != nil:
		return fmt.Errorf("could not run: %w", err)
	case r.Fate != fate && r.By != "":
		return fmt.Errorf("%s, by %s", r.Fate, r.By)
	case r.Fate != fate:
		return errors.New(string(r.Fate))
	}
	return nil
}

// All runs the cases on all mutants. It calls done for each result, one at a time.
func (j *Judge) All(ctx context.Context, mutants []Mutant, done func(Result)) error {
	if len(mutants) == 0 {
		return nil
	}
	return j.withBuild(ctx, mutants, func(p *program, dir string) error {
		work := make(chan int)
		var mu sync.Mutex // guards failures and done
		var failures error
		var wg sync.WaitGroup
		for range j.Jobs {
			wg.Go(func() {
				cases := slices.Clone(j.Cases)
				for n := range work {
					r := Result{Mutant: mutants[n], Fate: Stillborn}
					var err error
					if !p.stillborn[n] {
						r, err = j.judge(ctx, mutants[n], n, dir, j.targets(), cases)
						moveToFront(cases, r)
					}
					mu.Lock()
					if failures = errors.Join(failures, err); err == nil {
						done(r)
					}
					mu.Unlock()
				}
			})
		}
		for n := 0; n < len(mutants) && ctx.Err() == nil; n++ {
			work <- n
		}
		close(work)
		wg.Wait()
		return errors.Join(ctx.Err(), failures)
	})
}

// moveToFront makes the case that detected a mutant the first, because it often detects the next mutant, too.
func moveToFront(cases []corpus.Case, r Result) {
	_, id, _ := strings.Cut(r.By, ": ")
	if i := slices.IndexFunc(cases, func(c corpus.Case) bool { return c.ID == id }); i > 0 {
		first := cases[i]
		copy(cases[1:], cases[:i])
		cases[0] = first
	}
}

// targets returns the surfaces that have the system.
func (j *Judge) targets() []target {
	return slices.DeleteFunc(slices.Clone(targets), func(t target) bool {
		own, _ := surface.Find(t.surface)
		return !slices.Contains(own.Systems, j.Cases[0].System)
	})
}

// judge runs the cases on one surface after the other, until a case fails. The mutant has this number in the build in dir.
func (j *Judge) judge(ctx context.Context, m Mutant, number int, dir string, targets []target, cases []corpus.Case) (Result, error) {
	if m.Reason != "" { // it is expected to survive, and each further surface would run all cases again
		targets = targets[:1]
	}
	for _, t := range targets {
		s := runner.Process(t.surface, t.command(j.Root, dir, number), j.Timeout)
		own, _ := surface.Find(t.surface)
		s.Own = &own
		r, err := verdict(m, runner.Run(ctx, []runner.Surface{s}, cases, runner.Options{FirstFailure: true})[0])
		if err = errors.Join(err, ctx.Err()); err != nil || r.Fate != Survived {
			return r, err
		}
	}
	return Result{Mutant: m, Fate: Survived}, nil
}

// verdict returns the result of the cases. An adapter that broke outside of a case is an
// error, because it may only have been slow to start.
func verdict(m Mutant, report runner.Report) (Result, error) {
	r := Result{Mutant: m, Fate: Survived}
	for _, o := range report.Outcomes {
		switch {
		case o.Verdict == runner.Timeout:
			r.Fate, r.By = TimedOut, report.Surface+": "+o.Case.ID
		case o.Verdict.Failed():
			r.Fate, r.By = Killed, report.Surface+": "+o.Case.ID
		}
	}
	if r.Fate == Survived && report.Broken != nil {
		return r, fmt.Errorf("%v: the adapter of %s: %w", m, report.Surface, report.Broken)
	}
	return r, nil
}

// panicking returns a mutant that panics in the function that every case calls.
func (j *Judge) panicking(folder string) (Mutant, error) {
	files, err := filepath.Glob(filepath.Join(j.Root, folder, "*.go"))
	if err != nil {
		return Mutant{}, err
	}
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			return Mutant{}, err
		}
		for _, name := range []string{"New", "Range"} {
			start := strings.Index(string(source), "\nfunc "+name+"(")
			if start < 0 || strings.HasSuffix(file, "_test.go") {
				continue
			}
			open := start + strings.Index(string(source[start:]), "{\n")
			rel, err := filepath.Rel(j.Root, file)
			return Mutant{File: filepath.ToSlash(rel), Function: name, After: "{ panic(\"control\")\n", start: open, end: open + 1}, err
		}
	}
	return Mutant{}, fmt.Errorf("%s has no function New or Range", folder)
}
