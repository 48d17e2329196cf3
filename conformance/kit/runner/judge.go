package runner

import (
	"cmp"
	"iter"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Constructor stands for the constructor where a step is expected.
const Constructor = -1

// A Divergence is a result that differs from the case.
type Divergence struct {
	Step int // index of the step, or Constructor
	Want adapter.Result
	Got  adapter.Result

	Handled []Handled // if the step is pub-sub's reached
}

// Judge compares the results of a sequential case, and returns nil if they are as
// expected. errors maps a kind of error to the native type.
func Judge(c *corpus.Case, r adapter.Response, errors map[string]string) *Divergence {
	return JudgeIn(nil, c, r, errors)
}

// JudgeIn is [Judge] without the parts of results that belong to other profiles.
func JudgeIn(profiles profile.Selection, c *corpus.Case, r adapter.Response, errors map[string]string) *Divergence {
	for d := range divergences(profiles, c, r, errors) {
		return &d
	}
	return nil
}

// divergences returns all wrong results, in the order of the steps.
func divergences(profiles profile.Selection, c *corpus.Case, r adapter.Response, errors map[string]string) iter.Seq[Divergence] {
	return func(yield func(Divergence) bool) {
		want, got := adapter.Result{Error: native(c.NewRaises, errors)}, adapter.Result{}
		if r.New != nil {
			got = *r.New
		}
		if want.Error != got.Error {
			yield(Divergence{Step: Constructor, Want: want, Got: got})
		}
		if want.Error != "" || got.Error != "" {
			return
		}
		system, _ := surface.FindSystem(c.System)
		for i, step := range c.Steps {
			want := adapter.Result{Value: step.Returns, Error: native(step.Raises, errors)}
			got := r.Results[0][i]
			if step.Call.Op == corpus.CallsOf {
				got.Value = corpus.InFormOf(step.Returns, got.Value)
			}
			if op, _ := system.FindAny(step.Call.Op); got.Error == "" {
				got.Value = inFormOfCase(c.System, op, got.Value, want.Value, errors)
				want.Value, got.Value = profiles.Comparable(op.Name, want.Value), profiles.Comparable(op.Name, got.Value)
			}
			if !same(want, got) && !yield(Divergence{Step: i, Want: want, Got: got}) {
				return
			}
		}
	}
}

// native returns the native type for a kind of error, or the kind itself if there is
// none. For no kind it returns "", even if a hello declares a type for "".
func native(kind string, errors map[string]string) string {
	if kind == "" {
		return ""
	}
	return cmp.Or(errors[kind], kind)
}

func same(want, got adapter.Result) bool {
	if want.Error != "" || got.Error != "" {
		return want.Error == got.Error
	}
	return wire.Equal(want.Value, got.Value)
}
