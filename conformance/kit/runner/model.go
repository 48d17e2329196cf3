package runner

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// JudgeByModel returns the first step at which the reference model contradicts a case, or nil. Time does not pass in
// the model, so it stops before a call that waits. It also stops before the threads.
func JudgeByModel(c *corpus.Case) *Divergence {
	if !c.IsModelled() {
		return nil
	}
	steps := c.Sequence()
	if i := slices.IndexFunc(steps, func(step corpus.Step) bool {
		op, _ := surface.FindOperation(c.System, step.Call.Op)
		return op.Waits
	}); i >= 0 {
		steps = steps[:i]
	}
	sequential := &corpus.Case{System: c.System, NewRaises: c.NewRaises, Steps: steps}
	m, err := model.New(c.System, c.New, c.Options)
	if err != nil {
		return Judge(sequential, adapter.Response{New: new(resultOf(nil, err))}, nil)
	}
	results := make([]adapter.Result, len(steps))
	for i, step := range steps {
		results[i] = resultOf(m.Call(step.Call.Op, step.Call.Args))
	}
	return Judge(sequential, adapter.Response{Results: [][]adapter.Result{results}}, nil)
}

func resultOf(value any, err error) adapter.Result {
	if err != nil {
		return adapter.Result{Error: corpus.KindOf(err), Message: err.Error()}
	}
	return adapter.Result{Value: value}
}
