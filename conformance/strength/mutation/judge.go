package mutation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
)

// A Fate is the result for a mutant.
type Fate string

// The fates.
const (
	Killed    Fate = "killed"    // a case or a test failed, or the adapter crashed
	TimedOut  Fate = "timed out" // a case or a test did not end
	Survived  Fate = "survived"  // all cases and tests passed
	Stillborn Fate = "stillborn" // the source does not compile
)

// A Result is a mutant and its fate.
type Result struct {
	Mutant    Mutant
	Fate      Fate
	By        string // the stage, and the case or test that detected it
	Unreached bool   // it survived because no case or test runs its statement
}

// A Judge runs the cases and the Go tests of one system on its mutants.
type Judge struct {
	Root    string        // of the checkout
	Folder  string        // of the system's public package, below Root
	Tests   []string      // folders outside Folder whose Go tests also count
	Cases   []corpus.Case // without threads
	Timeout time.Duration // for each case
	Jobs    int           // number of mutants at the same time
	Log     io.Writer     // gets a line for each stage; may be nil
}

// Control checks that results can be trusted: the unchanged broker must pass, and a broker that panics
// in its constructor must fail on each surface in memory. The mutants are not used. [Judge.All] makes
// the same check.
func (j *Judge) Control(ctx context.Context, _ []Mutant, folder string) error {
	inFolder := *j
	inFolder.Folder = folder
	return inFolder.All(ctx, nil, nil)
}

// All builds the mutants in a temporary folder, and tests them. It calls done for each result, one at a time.
func (j *Judge) All(ctx context.Context, mutants []Mutant, done func(Result)) error {
	built := slices.Clone(mutants)
	if len(j.Cases) > 0 { // only cases have a control
		panics, err := j.panicking()
		if err != nil {
			return err
		}
		built = append(built, panics)
	}
	dir, err := os.MkdirTemp("", "conform-mutate-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	p := newProgram(j.Root, built)
	stages, err := j.prepare(ctx, p, mutants, dir)
	if err != nil {
		return fmt.Errorf("the unchanged %s %w", j.Folder, err)
	}
	for _, s := range stages {
		if !s.isControlled {
			continue
		}
		r, err := judge(ctx, p, len(mutants), []*stage{s})
		if err := r.due(Killed, err); err != nil {
			return fmt.Errorf("%s with a panic in %s, on %s, %w", j.Folder, built[len(mutants)].Function, s.name, err)
		}
	}
	return j.each(ctx, len(mutants), func(n int) (Result, error) { return judge(ctx, p, n, stages) }, done)
}

// prepare builds the program in dir, and returns the stages for these mutants after they have run without a mutant.
func (j *Judge) prepare(ctx context.Context, p *program, mutants []Mutant, dir string) ([]*stage, error) {
	tested, err := j.testedPackages(mutants)
	if err == nil {
		err = p.build(ctx, dir, tested)
	}
	// A sample of exempt code leaves out handles and C. They would add little, and C needs another compilation.
	onlyExempt := len(mutants) > 0 && !slices.ContainsFunc(mutants, func(m Mutant) bool { return !m.IsExempt() })
	if err == nil && !onlyExempt {
		err = p.compile(ctx, dir, []string{"cabi/build.sh", dir})
	}
	if err != nil {
		return nil, fmt.Errorf("could not run: %w", err)
	}
	tests, err := j.testStages(ctx, dir, tested)
	if err != nil {
		return nil, fmt.Errorf("could not run: %w", err)
	}
	stages := append(j.caseStages(dir), tests...)
	if onlyExempt {
		stages = slices.DeleteFunc(stages, func(s *stage) bool { return s.name == "go-handles" || s.name == "c" })
	}
	slices.SortFunc(stages, func(a, b *stage) int {
		return slices.Index(stageOrder, a.name) - slices.Index(stageOrder, b.name)
	})
	for _, s := range stages {
		if err := s.survey(ctx, len(p.mutants), cmp.Or(j.Log, io.Discard)); err != nil {
			return nil, err
		}
	}
	return stages, nil
}

// each calls test for the numbers below count, in several goroutines. It stops at the first error.
func (j *Judge) each(ctx context.Context, count int, test func(n int) (Result, error), done func(Result)) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	work := make(chan int)
	var mu sync.Mutex // guards done
	var wg sync.WaitGroup
	for range j.Jobs {
		wg.Go(func() {
			for n := range work {
				r, err := test(n)
				if err != nil {
					stop(err)
					continue
				}
				mu.Lock()
				done(r)
				mu.Unlock()
			}
		})
	}
	for n := 0; n < count && ctx.Err() == nil; n++ {
		work <- n
	}
	close(work)
	wg.Wait()
	return context.Cause(ctx)
}

// judge runs one stage after the other on mutant n, until a stage detects it.
func judge(ctx context.Context, p *program, n int, stages []*stage) (Result, error) {
	r := Result{Mutant: p.mutants[n], Fate: Stillborn}
	if p.stillborn[n] {
		return r, nil
	}
	inMemory := !stages[0].isTests && len(stages[0].reaching(p.sites[n])) > 0
	r.Unreached = true
	for _, s := range stages {
		checks := slices.DeleteFunc(s.reaching(p.sites[n]), func(c *check) bool { return !c.judges(r.Mutant) })
		if len(checks) == 0 || (s.isSlow && inMemory) {
			continue
		}
		r.Unreached = false
		fate, by, err := s.detect(ctx, n, checks)
		if err != nil {
			return r, fmt.Errorf("%v: %s: %w", r.Mutant, s.name, err)
		}
		if fate != Survived {
			r.Fate = fate
			r.By = s.name + ": " + by
			return r, nil
		}
	}
	r.Fate = Survived
	return r, nil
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

// panicking returns a mutant that panics in the function that every case calls.
func (j *Judge) panicking() (Mutant, error) {
	folder := filepath.Join(j.Root, j.Folder)
	if _, err := os.Stat(filepath.Join(folder, "engine")); err == nil { // C calls the engine of pub-sub directly
		folder = filepath.Join(folder, "engine")
	}
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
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
	return Mutant{}, fmt.Errorf("%s has no function New or Range", j.Folder)
}
