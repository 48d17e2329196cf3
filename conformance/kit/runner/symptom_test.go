package runner_test

import (
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// symptomOf returns the symptom of these results. A right step has nil.
func symptomOf(results ...any) runner.Symptom {
	var o runner.Outcome
	for step, value := range results {
		if value != nil {
			o.Wrong = append(o.Wrong, runner.Divergence{Step: step, Got: adapter.Result{Value: value}})
		}
	}
	return o.Symptom()
}

// Users have stored such texts.
func TestSymptom_KeepsItsForm(t *testing.T) {
	o := runner.Outcome{Wrong: []runner.Divergence{{Step: runner.Constructor, Got: adapter.Result{Error: "E", Message: "any"}}}}
	assert.EqualValues(t, "0=698f", o.Symptom())
	long := symptomOf(true, nil, false, "a", int64(1), []any{}, map[string]any{"b": nil, "a": true}, nil, true)
	assert.EqualValues(t, "1=4c8d,3=6830,4=509e,5=efb7,6=bb29,7-9=0195", long.Short())
	require.NoError(t, long.Short().Check())
}

func TestSymptom_Worsening(t *testing.T) {
	old := symptomOf("a", nil, "a", "a", "a", "a", "a", nil, "a").Short()
	for step, now := range map[int]runner.Symptom{
		2:  symptomOf("a", "a"),
		3:  symptomOf("a", nil, "b"),
		7:  symptomOf("a", nil, "a", "a", "a", "a", "a", "a", "a"), // a range cannot tell which of its steps is new
		10: symptomOf(nil, nil, nil, nil, nil, nil, "a", nil, "a", "a"),
	} {
		worse := old.Worsening(now)
		require.NotNil(t, worse, step)
		assert.Equal(t, step, worse.Step)
	}
	assert.Equal(t, &runner.Worsening{Index: 5, Step: 7, Last: 9}, old.Worsening(symptomOf("a", nil, "a", "a", "a", "a", "a")))
	assert.Nil(t, old.Worsening(symptomOf("a", nil, "a", "a", "a", "a", "a", nil, "a")))
	assert.Nil(t, old.Worsening(symptomOf(nil, nil, "a")), "fewer steps are wrong")
}
