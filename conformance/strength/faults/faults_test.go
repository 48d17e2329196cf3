package faults_test

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
	"github.com/eventbroker/eventbroker/conformance/strength/faults/assign"
	"github.com/eventbroker/eventbroker/conformance/strength/faults/event"
	"github.com/eventbroker/eventbroker/conformance/strength/faults/message"
	"github.com/eventbroker/eventbroker/conformance/strength/faults/pubsub"
)

// A maker makes a new broker.
type maker func(args []any, options map[string]any) (model.System, error)

var all = slices.Concat(faults.Lenient(), event.All, message.All, pubsub.All, assign.All)

func correct(c corpus.Case) maker {
	return func(args []any, options map[string]any) (model.System, error) {
		return model.New(c.System, args, options)
	}
}

func TestModelPassesTheCorpus(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, c := range sequentialCases(t) {
		if divergence := judge(&c, correct(c)); divergence != nil {
			t.Errorf("%s:%d: %s: %s", c.File, c.Line, c.ID, describe(&c, divergence))
		}
	}
}

func TestEveryFaultIsCaught(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	cases := sequentialCases(t)
	sortByCost(cases)
	for _, fault := range all {
		if fault.Breaks != "" { // the next test demands more
			continue
		}
		t.Run(fault.System+"/"+fault.What, func(t *testing.T) {
			t.Parallel()
			assert.True(t, slices.ContainsFunc(cases, func(c corpus.Case) bool { return isCaught(fault, &c) }),
				"No case fails with this fault. Add a case.")
		})
	}
}

// A fault must fail a case that names its clause, because otherwise a report shows the clause as passed. A fault
// outside the specifications must pass the core, because such a broker is correct by them.
func TestTheCoreCatchesExactlyItsFaults(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	cases := sequentialCases(t)
	for _, fault := range slices.Concat(all, event.Common, pubsub.AtTheEdge) {
		t.Run(fault.System+"/"+fault.What, func(t *testing.T) {
			t.Parallel()
			i := slices.IndexFunc(cases, func(c corpus.Case) bool {
				return (fault.Breaks == "" || slices.Contains(c.Spec, fault.Breaks)) && isCaughtInCore(fault, &c)
			})
			if fault.Breaks != "" {
				assert.NotEqual(t, -1, i, "No case of the core that names %s fails with this fault. Add a case, or the clause to a case.", fault.Breaks)
			} else if i >= 0 {
				t.Errorf("%s fails with the fault %q. If the specification forbids that, set Breaks.", cases[i].ID, fault.What)
			}
		})
	}
}

// sortByCost puts the cases first that the model runs fastest, because the search for a fault ends with the first case
// that fails.
func sortByCost(cases []corpus.Case) {
	cost := map[string]time.Duration{}
	for _, c := range cases {
		began := time.Now()
		judge(&c, correct(c))
		cost[c.System+c.ID] = time.Since(began)
	}
	slices.SortStableFunc(cases, func(a, b corpus.Case) int {
		return cmp.Compare(cost[a.System+a.ID], cost[b.System+b.ID])
	})
}

// A case that needs more features than the operation does not count, because some surfaces skip it.
func TestEveryFaultInAListIsCaught(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	cases := sequentialCases(t)
	for _, fault := range slices.Concat(faults.ShortLists(256), faults.WrongItems()) {
		t.Run(fault.System+"/"+fault.What, func(t *testing.T) {
			t.Parallel()
			assert.True(t, slices.ContainsFunc(cases, func(c corpus.Case) bool { return fault.Runs(&c) && isCaught(fault.Broken, &c) }),
				"No case fails with this fault. Add a case to long-lists.yaml or wrong-items.yaml.")
		})
	}
}

var strength = flag.Bool("strength", false, "also run the tests of ci/strength, which take some minutes")

// A fault outside the core is superfluous if every case that catches another fault also catches this one.
func TestImpliedFaults(t *testing.T) {
	if !*strength {
		t.Skip("needs the flag -strength")
	}
	all := slices.DeleteFunc(slices.Clone(all[len(faults.Lenient()):]), func(f faults.Broken) bool { return f.Breaks != "" })
	cases := sequentialCases(t)
	caught := make([]map[string]bool, len(all)) // the cases that catch each fault
	t.Run("run", func(t *testing.T) {
		for i, fault := range all {
			caught[i] = map[string]bool{}
			t.Run(fault.What, func(t *testing.T) {
				t.Parallel()
				for _, c := range cases {
					if isCaught(fault, &c) {
						caught[i][c.ID] = true
					}
				}
			})
		}
	})
	for i := range all {
		for j := range all {
			isEqual := len(caught[i]) == len(caught[j])
			if all[i].System == all[j].System && contains(caught[i], caught[j]) && (!isEqual || j < i) {
				t.Errorf("%s: remove this fault: %s\nBecause this one implies it: %s", all[i].System, all[i].What, all[j].What)
				break
			}
		}
	}
}

func contains(all, some map[string]bool) bool {
	for id := range some {
		if !all[id] {
			return false
		}
	}
	return true
}

func isCaught(fault faults.Broken, c *corpus.Case) bool {
	return c.System == fault.System && judge(c, fault.New) != nil
}

// isCaughtInCore reports whether the case fails in a run of only the profile core.
func isCaughtInCore(fault faults.Broken, c *corpus.Case) bool {
	return c.System == fault.System && c.Profile == profile.Core &&
		runner.JudgeIn(profile.Selection{profile.Core}, c, carryOut(c, fault.New), nil) != nil
}

// loadCorpus shares the cases between the tests, because loading takes seconds.
var loadCorpus = sync.OnceValues(func() ([]corpus.Case, error) { return corpus.Load(cases.FS) })

func sequentialCases(t *testing.T) []corpus.Case {
	t.Helper()
	loaded, err := loadCorpus()
	require.NoError(t, err)
	return slices.DeleteFunc(slices.Clone(loaded), func(c corpus.Case) bool { return len(c.Threads) > 0 || !c.IsModelled() })
}

// judge runs a case in this process.
func judge(c *corpus.Case, broker maker) *runner.Divergence {
	return runner.Judge(c, carryOut(c, broker), nil)
}

func carryOut(c *corpus.Case, broker maker) adapter.Response {
	system, err := broker(c.New, c.Options)
	if err != nil {
		failed := runner.ResultOf(nil, err)
		return adapter.Response{New: &failed}
	}
	var results []adapter.Result
	for _, step := range c.Steps {
		results = append(results, runner.ResultOf(system.Call(step.Call.Op, step.Call.Args)))
	}
	return adapter.Response{Results: [][]adapter.Result{results}}
}

// describe shows the step that failed and the state of the model before it.
func describe(c *corpus.Case, d *runner.Divergence) string {
	if d.Step == runner.Constructor {
		return fmt.Sprintf("new%v: the case expects %+v, the model returns %+v", c.New, d.Want, d.Got)
	}
	step := c.Steps[d.Step]
	return fmt.Sprintf("line %d: %s%v: the case expects %+v, the model returns %+v from this state:\n%s",
		step.Line, step.Call.Op, step.Call.Args, d.Want, d.Got, stateBefore(c, d.Step))
}

func stateBefore(c *corpus.Case, step int) string {
	system, err := model.New(c.System, c.New, c.Options)
	if err != nil {
		return err.Error()
	}
	for _, s := range c.Steps[:step] {
		_, _ = system.Call(s.Call.Op, s.Call.Args)
	}
	return system.String()
}
