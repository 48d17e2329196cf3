package main

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

func TestFailsTwice_PassesOverCasesThatFailOnce(t *testing.T) {
	order := []corpus.Case{{ID: "a"}, {ID: "b"}, {ID: "c"}, {ID: "d"}}
	var failures map[string]int // case => how often it still fails
	run := func(some []corpus.Case) (report runner.Report) {
		for _, c := range some {
			if failures[c.ID] > 0 {
				failures[c.ID]--
				report.Outcomes = append(report.Outcomes, runner.Outcome{Case: &c, Verdict: runner.Fail})
				break
			}
			report.Outcomes = append(report.Outcomes, runner.Outcome{Case: &c, Verdict: runner.Pass})
		}
		return report
	}

	failures = map[string]int{"a": 1, "c": 1, "d": 2}
	failed, by := failsTwice(run, order)
	assert.Equal(t, order[3:], failed)
	assert.Equal(t, "d: fail", by)

	failures = map[string]int{"a": 1, "d": 1}
	failed, by = failsTwice(run, order)
	assert.Empty(t, failed)
	assert.Empty(t, by)
}
