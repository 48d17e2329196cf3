package faults_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// unnoticeable maps regular expressions for faults to the reason why the model cannot show them.
var unnoticeable = map[string]string{
	// Constant or absent values.
	`event (peek: result.\*|delayed: result.\*.record|find: result.record).(attempt|delivery) is (0|at most 1)`: "always 0",
	`event (send for later .*: result|delayed: result.\*.record).offset is at most 1`:                           "always -2",
	`event send.*: result.*duplicate is true`:                                                                   "true or absent",
	`event send.*: .*payload is left out`:                                                                       "a case must give it",

	// Values that have no effect but a refusal.
	`(event|message) new .*: (capacity_per_partition|max_attempts) is 0`:                          "0 is refused",
	`event (create|poll|pending|peek|failures_after|delayed): (partition_count|max_records) is 0`: "0 is refused",
	`(event|message) .*: (settlement.*delivery|deliveries.\*|attempt) is 0`:                       "0 is refused",
	`assign decode_.*: bytes is empty`:                                                            "a message without bytes is refused",
	`assign range_assign: members.\*.(id|instance_id) is empty`:                                   "an empty id is refused",
	`(event|pubsub) seek: offset has 32 bits`:                                                     "a larger offset is refused, because no case has 2^32 records",

	`event (cancel|cancel_keeping_id|forget|find|reject_id|end_delay): id is empty`: "an empty id is refused",

	// Orders without a meaning.
	`event discard: deliveries is reversed`:                 "the numbers are a set",
	`assign range_assign: members(.\*.topics)? is reversed`: "range_assign sorts them",

	// The model has no clock and no threads. Planted faults and other cases have these values.
	`event send.*: options.timeout .*`:                                             "no other call makes room; see time-limits.yaml",
	`event next .*: timeout has whole seconds`:                                     "a case must leave seconds to a slow machine",
	`event settle_with without a time: reason is empty`:                            "failures has the current time; see every-way.yaml",
	`pubsub new .*: block_timeout .*`:                                              "no other call makes room; see whole-values.yaml",
	`pubsub new .*: (workers .*|dispatcher takes (lanes for pool|pool for lanes))`: "only the number of threads differs",

	// The tests that EX-29 names have these values.
	`event inspect: result.blocked.by_batch .*`:                        "no batch waits",
	`event inspect: result.groups.\*.damaged .*`:                       "only a file has damaged blocks",
	`event inspect: result.(groups.\*.paused_since|history_cut_at) .*`: "a case knows only that the time is set",
}

func TestEveryBentValueIsNoticed(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	cases := casesByOperation(t)
	patterns := map[string]*regexp.Regexp{}
	for pattern := range unnoticeable {
		patterns[pattern] = regexp.MustCompile("^" + pattern + "$")
	}
	used := map[string]bool{}
	for _, fault := range faults.BentValues() {
		candidates := cases[fault.System+" "+fault.Op]
		by := slices.IndexFunc(candidates, func(c corpus.Case) bool { return notices(c, fault) })
		isListed := false
		for pattern, compiled := range patterns {
			if !compiled.MatchString(fault.What) {
				continue
			}
			isListed = true
			used[pattern] = true
			if by >= 0 {
				t.Errorf("%s: the case %s notices this fault. Remove it from unnoticeable.", fault.What, candidates[by].ID)
			}
		}
		if by < 0 && !isListed {
			t.Errorf("%s: no case notices this fault. Add a case.", fault.What)
		}
	}
	for pattern := range unnoticeable {
		assert.True(t, used[pattern], "No fault matches %s. Remove it from unnoticeable.", pattern)
	}
}

// notices reports whether the case fails by the effect of the bent value, and not because the broker refuses the value.
func notices(c corpus.Case, fault faults.ValueFault) bool {
	bent, changed := fault.Bend(c)
	if !changed {
		return false
	}
	d := judge(&bent, correct(bent))
	if d == nil || d.Step == runner.Constructor {
		return false
	}
	// Any other error is a refusal, including the model's error for a send without a time.
	isPerformed := slices.Contains([]string{"", surface.Full, surface.TimedOut}, d.Got.Error)
	return isPerformed || bent.Steps[d.Step].Call.Op != fault.Op
}

// casesByOperation maps "SYSTEM OPERATION" to the cases that call it, the shortest first. It has only
// cases that every surface runs, also those with handles.
func casesByOperation(t *testing.T) map[string][]corpus.Case {
	cases := slices.DeleteFunc(sequentialCases(t), func(c corpus.Case) bool {
		return c.Copy || slices.ContainsFunc(c.Needs, func(feature string) bool { return !slices.Contains(surface.OperationFeatures, feature) })
	})
	slices.SortStableFunc(cases, func(a, b corpus.Case) int { return len(a.Steps) - len(b.Steps) })
	byOperation := map[string][]corpus.Case{}
	for _, c := range cases {
		called := map[string]bool{faults.New: true}
		for _, step := range c.Steps {
			called[step.Call.Op] = true
		}
		for op := range called {
			byOperation[c.System+" "+op] = append(byOperation[c.System+" "+op], c)
		}
	}
	return byOperation
}
