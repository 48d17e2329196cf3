// Package fuzz makes random calls on surfaces, and compares the results with the
// reference model. It reduces a trace that fails to the smallest case.
//
// The calls of a trace depend only on its seed, on the features of its surface, and on the selected profiles.
package fuzz

import (
	"hash/fnv"
	"math/rand/v2"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// A Trace has a seed for the constructor and one for each step. A step depends on the
// state as well, so it still makes sense if earlier steps are removed.
type Trace struct {
	System string
	New    uint64
	Steps  []uint64
}

// Length of a trace. A very short one may have no step that succeeds. A long one takes
// more time to shrink.
const (
	fewestSteps = 20
	mostSteps   = 100
)

// NewTrace returns trace number n of a system.
func NewTrace(seed uint64, system string, n uint64) Trace {
	name := fnv.New64a()
	_, _ = name.Write([]byte(system)) // it never fails
	r := rand.New(rand.NewPCG(seed, name.Sum64()+n))
	t := Trace{System: system, New: r.Uint64(), Steps: make([]uint64, fewestSteps+r.IntN(mostSteps-fewestSteps+1))}
	for i := range t.Steps {
		t.Steps[i] = r.Uint64()
	}
	return t
}

// Case draws the case for a surface with these features. The model returns the results.
func (t Trace) Case(features []string) corpus.Case { return t.draw(scope{features: features}, nil) }

// A scope says which calls a trace may have.
type scope struct {
	features []string // of the surface, in these profiles
	profiles profile.Selection
}

func scopeOf(r runner.Report, system string) scope {
	return scope{r.Profiles.Features(system, r.Hello.Features), r.Profiles}
}

func (s scope) hasConstructor(c *corpus.Case) bool {
	return contain(s.features, needs(c)) && c.FindProfile() <= s.profiles.Last(c.System)
}

// draw also counts the results.
func (t Trace) draw(s scope, reached *Reached) corpus.Case {
	v := vocabularies[t.System]
	c := v.construct(drawerOf(t.New), s)
	teller := newTeller(&c, s, reached)
	for _, seed := range t.Steps {
		if c.NewRaises != "" {
			break
		}
		teller.ask(v.call(drawerOf(seed), teller))
	}
	label(&c)
	return c
}

// label sets the features and the profile of a case.
func label(c *corpus.Case) {
	c.Needs = needs(c)
	c.Profile = c.FindProfile()
}

// retell removes the steps outside the scope, and computes the results again. It returns
// false if the constructor is outside the scope, or if no step succeeds.
func retell(c corpus.Case, s scope) (corpus.Case, bool) {
	told := c
	told.Steps, told.NewRaises = nil, ""
	if len(told.Options) == 0 {
		told.Options = nil
	}
	label(&told)
	if !s.hasConstructor(&told) {
		return told, false
	}
	teller := newTeller(&told, s, nil)
	if told.NewRaises != "" {
		return told, true
	}
	returns := false
	for _, step := range c.Steps {
		if teller.admit(step.Call) {
			returns = teller.ask(step.Call) || returns
		}
	}
	label(&told)
	return told, returns
}

// A teller adds steps to a case, with the results of the model.
type teller struct {
	c       *corpus.Case
	model   model.System
	reached *Reached
	tracker *profile.Tracker // nil if all profiles are selected

	features []string // of the surface
}

func newTeller(c *corpus.Case, s scope, reached *Reached) *teller {
	m, err := model.New(c.System, c.New, c.Options)
	c.NewRaises = corpus.KindOf(err)
	reached.add(c.System, constructor, nil, err)
	t := &teller{c: c, model: m, reached: reached, features: s.features}
	if len(s.profiles) > 0 {
		t.tracker = profile.NewTracker(c.System, c.New, c.Options, s.profiles)
	}
	return t
}

// admit reports whether the call is within the scope. If so, it must be the next call of [teller.ask].
func (t *teller) admit(call corpus.Call) bool {
	return contain(t.features, needsOfCall(*t.c, call)) && (t.tracker == nil || t.tracker.Add(call.Op, call.Args))
}

// ask adds a step, and reports whether the call succeeded. It leaves out a call if the contract allows several
// results for it or for later calls.
func (t *teller) ask(call corpus.Call) bool {
	if dependsOnTimeOrHome(t.model, call) || mayHaveSegments(t.model) {
		return false
	}
	countSituations, countHistory := t.reached.watch(t.model, call), t.reached.watchHistory(t.model, call)
	value, err := t.model.Call(call.Op, call.Args)
	if err == nil {
		countSituations()
		countHistory()
	}
	t.c.Steps = append(t.c.Steps, corpus.Step{Call: call, Returns: value, Raises: corpus.KindOf(err)})
	t.reached.add(t.c.System, call.Op, value, err)
	return err == nil
}
