package runner

import (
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
	m, err := model.New(c.System, c.New, c.Options)
	if err != nil || c.NewRaises != "" {
		return Judge(c, adapter.Response{New: new(ResultOf(nil, err))}, nil)
	}
	for i, step := range c.Sequence() { // one at a time, because a wrong case may go on to fill the memory
		if op, _ := surface.FindOperation(c.System, step.Call.Op); op.Waits {
			break
		}
		response := adapter.Response{Results: [][]adapter.Result{{ResultOf(m.Call(step.Call.Op, step.Call.Args))}}}
		if d := Judge(&corpus.Case{System: c.System, Steps: []corpus.Step{step}}, response, nil); d != nil {
			d.Step = i
			return d
		}
	}
	return nil
}

// ResultOf converts what a call of the model has returned into the result of an adapter.
func ResultOf(value any, err error) adapter.Result {
	if err != nil {
		return adapter.Result{Error: corpus.KindOf(err), Message: err.Error()}
	}
	return adapter.Result{Value: value}
}
