// Package fuzz makes random calls on surfaces, and compares the results with the
// reference model. It reduces a trace that fails to the smallest case.
//
// The calls of a trace depend only on its seed and on the features of its surface.
package fuzz

import (
	"hash/fnv"
	"math/rand/v2"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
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
func (t Trace) Case(features []string) corpus.Case { return t.draw(features, nil) }

// draw also counts the results.
func (t Trace) draw(features []string, reached *Reached) corpus.Case {
	v := vocabularies[t.System]
	c := v.construct(drawerOf(t.New), features)
	teller := newTeller(&c, features, reached)
	for _, seed := range t.Steps {
		if c.NewRaises != "" {
			break
		}
		teller.ask(v.call(drawerOf(seed), teller.model, c, features))
	}
	c.Needs = needs(&c)
	return c
}

// retell removes the steps that need features outside the list, and computes the results again. It returns
// false if the constructor needs such a feature, or if no step succeeds.
func retell(c corpus.Case, features []string) (corpus.Case, bool) {
	told := c
	told.Steps, told.NewRaises = nil, ""
	if len(told.Options) == 0 {
		told.Options = nil
	}
	told.Needs = needs(&told)
	if !contain(features, told.Needs) {
		return told, false
	}
	teller := newTeller(&told, features, nil)
	if told.NewRaises != "" {
		return told, true
	}
	returns := false
	for _, step := range c.Steps {
		if contain(features, needsOfCall(told, step.Call)) {
			returns = teller.ask(step.Call) || returns
		}
	}
	told.Needs = needs(&told)
	return told, returns
}

// A teller adds steps to a case, with the results of the model.
type teller struct {
	c       *corpus.Case
	model   model.System
	reached *Reached

	features []string // of the surface; results lack the later fields of other features
}

func newTeller(c *corpus.Case, features []string, reached *Reached) *teller {
	m, err := model.New(c.System, c.New, c.Options)
	c.NewRaises = corpus.KindOf(err)
	reached.add(c.System, constructor, nil, err)
	return &teller{c, m, reached, features}
}

// ask adds a step, and reports whether the call succeeded. It leaves out a call if the contract allows several
// results for it or for later calls.
func (t *teller) ask(call corpus.Call) bool {
	if dependsOnTimeOrHome(t.model, call) || mayHavePieces(t.model) {
		return false
	}
	if !slices.Contains(t.features, surface.RedeliveredIDs) && sendsRedeliveredID(t.model, call) {
		return false
	}
	countSituations, countHistory := t.reached.watch(t.model, call), t.reached.watchHistory(t.model, call)
	value, err := t.model.Call(call.Op, call.Args)
	if err == nil {
		countSituations()
		countHistory()
	}
	system, _ := surface.FindSystem(t.c.System)
	op, _ := system.Find(call.Op)
	step := corpus.Step{Call: call, Returns: op.ResultFor(t.features, value), Raises: corpus.KindOf(err)}
	t.c.Steps = append(t.c.Steps, step)
	t.reached.add(t.c.System, call.Op, value, err)
	return err == nil
}
