package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// caseTimeout ends a case that a fault makes wait too long. The case has then noticed the fault.
const caseTimeout = 30 * time.Second

// attempts is how often the cases run for a fault. On a busy machine, a stall can hide a wait that is too short.
const attempts = 3

// A checker finds what notices a fault. It is safe for concurrent use.
type checker struct {
	tree     tree
	cases    []corpus.Case    // without threads, because those notice a fault only by chance
	byWord   map[string][]int // word => indexes of the cases that contain it
	controls sync.Map         // case or test => func() error, which runs it once without a fault
}

func newChecker(t tree) (*checker, error) {
	all, err := corpus.Load(cases.FS)
	if err != nil {
		return nil, err
	}
	ch := &checker{tree: t, byWord: map[string][]int{}}
	ch.cases = slices.DeleteFunc(all, func(c corpus.Case) bool { return c.Check != "" })
	for i, c := range ch.cases {
		for _, word := range words(fmt.Sprint(c.System, " ", c.ID, " ", c.Options, c.Steps)) {
			ch.byWord[word] = append(ch.byWord[word], i)
		}
	}
	return ch, nil
}

var word = regexp.MustCompile(`[a-z_]+`)

// words returns the different words of a text.
func words(text string) []string {
	return slices.Compact(slices.Sorted(slices.Values(word.FindAllString(strings.ToLower(text), -1))))
}

// likelyFirst returns all cases, beginning with those that share rare words with the fault's name.
func (ch *checker) likelyFirst(f fault) []corpus.Case {
	scores := make([]float64, len(ch.cases))
	for _, word := range words(f.What) {
		for _, i := range ch.byWord[word] {
			scores[i] += math.Log(float64(len(ch.cases)) / float64(len(ch.byWord[word])))
		}
	}
	order := make([]int, len(ch.cases))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	sorted := make([]corpus.Case, len(order))
	for i, n := range order {
		sorted[i] = ch.cases[n]
	}
	return sorted
}

var (
	errSurvived = errors.New("survived")
	errTypo     = errors.New("its `to` raises NameError, which any call would notice")
)

// notice returns the case or test that fails twice with the fault, and passes without it. If the
// fault survives, it returns what ran, and errSurvived. Any other error means that the entry is broken.
func (ch *checker) notice(ctx context.Context, f fault) (string, error) {
	if f.Test != "" {
		return f.Test, ch.noticeByTest(ctx, f)
	}
	order := ch.likelyFirst(f)
	withFault := func(some []corpus.Case) runner.Report { return ch.run(ctx, f.On, f.number, some) }
	for range attempts {
		failed, by := failsTwice(withFault, order)
		if by == "" {
			continue
		}
		if strings.Contains(by, "NameError") {
			return "", errTypo
		}
		name := f.On
		if failed != nil {
			name += " " + failed[0].ID
		}
		return f.On + " " + by, ch.control(name, func() error {
			if also := failure(ch.run(ctx, f.On, 0, failed)); also != "" {
				return fmt.Errorf("%s also fails without the fault: %s", f.On, also)
			}
			return nil
		})
	}
	return "no case fails on " + f.On, errSurvived
}

// failsTwice returns the first case that fails twice, and describes its failure. If no case does, both results are
// empty. If the adapter breaks before any case fails, there is only a description.
func failsTwice(run func([]corpus.Case) runner.Report, order []corpus.Case) (failed []corpus.Case, by string) {
	for len(order) > 0 {
		report := run(order)
		if failure(report) == "" {
			break
		}
		i := slices.IndexFunc(report.Outcomes, runner.Outcome.Red)
		if i < 0 {
			return nil, failure(run(nil))
		}
		failed = order[i : i+1]
		if by = failure(run(failed)); by != "" {
			return failed, by
		}
		// This case failed only by chance. A later case may notice the fault every time.
		order = order[i+1:]
	}
	return nil, ""
}

// failure describes the first failure of a run, or returns "". The kit's check of the types of errors
// comes before all cases, and breaks the run.
func failure(report runner.Report) string {
	i := slices.IndexFunc(report.Outcomes, runner.Outcome.Red)
	switch {
	case i >= 0 && report.Outcomes[i].Divergence != nil:
		o := report.Outcomes[i]
		return fmt.Sprintf("%s got %s", o.Case.ID, cmp.Or(o.Divergence.Got.Error, wire.Short(o.Divergence.Got.Value)))
	case i >= 0:
		return fmt.Sprintf("%s: %s", report.Outcomes[i].Case.ID, report.Outcomes[i].Verdict)
	case report.Broken != nil:
		return report.Broken.Error()
	}
	return ""
}

func (ch *checker) noticeByTest(ctx context.Context, f fault) error {
	err := ch.control(f.Test, func() error {
		if output, err := ch.tree.script(ctx, 0, "test", f.Test).CombinedOutput(); err != nil {
			return fmt.Errorf("%s is missing, or also fails without the fault: %w\n%s", f.Test, err, output)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for range 2 {
		var failed *exec.ExitError
		output, err := ch.tree.script(ctx, f.number, "test", f.Test).CombinedOutput()
		if !errors.As(err, &failed) {
			return cmp.Or(err, errSurvived)
		}
		if strings.Contains(string(output), "NameError") {
			return errTypo
		}
	}
	return nil
}

// control returns the result of check, which it calls only once for each name.
func (ch *checker) control(name string, check func() error) error {
	once, _ := ch.controls.LoadOrStore(name, sync.OnceValue(check))
	return once.(func() error)()
}

// run runs cases up to the first failure, with this fault switched on; 0 means none.
func (ch *checker) run(ctx context.Context, name string, number int, order []corpus.Case) runner.Report {
	own := findSurface(name)
	env := append(ch.tree.environment(number), own.Env...)
	command := adapter.Command{Args: own.Command, Dir: ch.tree.root, Env: env}
	s := runner.Process(name, command, caseTimeout)
	s.Own = own
	return runner.Run(ctx, []runner.Surface{s}, order, runner.Options{FirstFailure: true})[0]
}
