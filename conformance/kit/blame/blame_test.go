package blame_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/blame"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
)

// The faults of conformance/strength/faults test the situations.
func TestGroups_ARaceComesAfterSingleCalls(t *testing.T) {
	concurrent := func(id string, spec ...string) *corpus.Case {
		return &corpus.Case{ID: id, System: "event", Spec: spec, New: []any{int64(1)}, Check: corpus.Linearizable}
	}
	var clauses []string
	for _, g := range blame.Groups([]runner.Outcome{
		{Case: concurrent("publishes", "EB-15", "EB-05"), Verdict: runner.Fail, Illegal: &runner.Illegal{}},
		{Case: concurrent("polls", "EB-15", "EB-12"), Verdict: runner.Pass},
		{Case: concurrent("acks", "EB-15", "EB-13"), Verdict: runner.Pass},
		{Case: concurrent("joins", "EB-15", "EB-08"), Verdict: runner.Pass},
		{Case: &corpus.Case{ID: "single", System: "event", Spec: []string{"EB-02"}}, Verdict: runner.Crash},
	}) {
		clauses = append(clauses, g.Clause)
	}
	assert.Equal(t, []string{"EB-02", "EB-15"}, clauses)
}
