package faults_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/blame"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
	"github.com/eventbroker/eventbroker/conformance/strength/faults/event"
)

// firstClause returns the clause with which a report on the broken broker begins.
func firstClause(fault faults.Broken, cases []corpus.Case) string {
	var outcomes []runner.Outcome
	for i, c := range cases {
		if c.System != fault.System || c.Profile != profile.Core {
			continue
		}
		o := runner.Outcome{Case: &cases[i], Verdict: runner.Pass}
		if o.Divergence = runner.JudgeIn(profile.Selection{profile.Core}, &c, carryOut(&c, fault.New), nil); o.Divergence != nil {
			o.Verdict = runner.Fail
		}
		outcomes = append(outcomes, o)
	}
	return blame.Groups(outcomes)[0].Clause
}

func TestCommonFaultsAreShownUnderTheirClause(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	cases := sequentialCases(t)
	for _, fault := range event.Common {
		assert.Equal(t, fault.Breaks, firstClause(fault, cases), fault.What)
	}
}

// Some faults break two sentences of the contract, and many of these faults fail only one case. So the test asks for
// a share. With -v, it lists the others.
func TestTheFirstClauseIsTheBrokenOne(t *testing.T) {
	if !*strength {
		t.Skip("needs the flag -strength")
	}
	cases := sequentialCases(t)
	core := slices.DeleteFunc(slices.Clone(all), func(f faults.Broken) bool { return f.Breaks == "" })
	right := 0
	for _, fault := range core {
		if first := firstClause(fault, cases); first == fault.Breaks {
			right++
		} else {
			t.Logf("%s instead of %s: %s", first, fault.Breaks, fault.What)
		}
	}
	t.Logf("the first clause is right for %d of %d faults", right, len(core))
	assert.GreaterOrEqual(t, float64(right)/float64(len(core)), 0.85)
}
