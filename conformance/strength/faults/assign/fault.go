// Package assign defines deliberately faulty models of range assignment, which the cases must
// detect.
package assign

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// All has every fault.
var All = faults.Model[rules, *model.Assign]{
	System: "assign", Correct: model.CorrectAssignRules, New: model.NewAssignWith,
}.Break(slices.Concat(assignments, decoders, encoders))

var correct = model.CorrectAssignRules()

type (
	fault   = faults.Fault[rules, *model.Assign]
	call    = faults.Call
	perform = faults.Perform
	rules   = model.AssignRules
	member  = model.AssignMember
	fields  = map[string]any // of a struct
)

// accepting returns null in place of an error.
func accepting(op string, when func(call) bool) func(*model.Assign) perform {
	return faults.InsteadOfError(nil, func(_ *model.Assign, c call) bool { return when(c) }, op)
}

// refusing returns an error in place of a result.
func refusing(op string, when func(result fields) bool) func(*model.Assign) perform {
	return faults.Refuses(func(a *model.Assign, c call) bool {
		result, err := faults.Do(a, c)
		return err == nil && when(result.(fields))
	}, op)
}

// only changes the rules of one operation.
func only(op string, change func(*rules)) func(*model.Assign) perform {
	return func(a *model.Assign) perform {
		changed := model.CorrectAssignRules()
		change(&changed)
		return func(c call) (any, error) {
			if c.Op == op {
				return faults.Do(&model.Assign{Rules: changed}, c)
			}
			return faults.Do(a, c)
		}
	}
}
