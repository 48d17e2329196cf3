package faults

import (
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A ValueFault is a binding that bends one argument, option or field of a result, on one way of one
// operation. The faults follow from the table of operations, so a new value needs cases for them.
type ValueFault struct {
	System, Op, What string

	system     surface.System
	way        way
	part       part
	bend       bend
	isArgument bool
}

// BentValues returns the faults of all constructors and modelled operations.
func BentValues() (all []ValueFault) {
	for _, system := range surface.Systems {
		constructor := surface.Operation{Name: New, Params: system.New, Options: system.Options, Returns: surface.Null}
		for _, op := range append([]surface.Operation{constructor}, system.Operations...) {
			if op.Name != "calls_of" { // the adapter performs it, and only its result has passed the binding
				all = append(all, bentParts(system, op, argumentParts(op), true)...)
			}
			all = append(all, bentParts(system, op, resultParts(op), false)...)
		}
	}
	return all
}

func bentParts(system surface.System, op surface.Operation, parts []part, isArgument bool) (all []ValueFault) {
	for _, w := range waysOf(op) {
		for _, p := range parts {
			if !w.has(p) {
				continue
			}
			for _, b := range bendsOf(p, isArgument) {
				what := fmt.Sprintf("%s %s%s: %s %s", system.Name, op.Name, w.name, p.path, b.what)
				all = append(all, ValueFault{system.Name, op.Name, what, system, w, p, b, isArgument})
			}
		}
	}
	return all
}

// Bend returns a copy of the case with the bent arguments or results, and whether any value has changed.
// The case notices the fault if a correct broker fails that copy.
//
// A call that must be refused keeps its arguments, because a refusal does not show that a good value arrives.
func (f ValueFault) Bend(c corpus.Case) (bent corpus.Case, changed bool) {
	if f.Op == New {
		step, changed := f.bendStep(corpus.Step{Call: c.Constructor(), Raises: c.NewRaises})
		call, _ := newCall(f.system, New, step.Call.Args)
		c.New, c.Options = call.split()
		return c, changed
	}
	c.Steps = slices.Clone(c.Steps)
	for i, step := range c.Steps {
		if step, differs := f.bendStep(step); differs {
			c.Steps[i] = step
			changed = true
		}
	}
	return c, changed
}

func (f ValueFault) bendStep(step corpus.Step) (bent corpus.Step, changed bool) {
	if step.Call.Op != f.Op || step.Raises == surface.InvalidArgument {
		return step, false
	}
	call, ok := newCall(f.system, f.Op, step.Call.Args)
	if !ok || !f.way.isTaken(call) {
		return step, false
	}
	bent = step
	if !f.isArgument {
		bent.Returns = f.part.change(step.Returns, f.bend.to)
		return bent, step.Raises == "" && !wire.Equal(bent.Returns, step.Returns)
	}
	given := call.Args
	call.Args = f.part.change(given, f.bend.to).(map[string]any)
	bent.Call.Args = call.positional()
	return bent, !wire.Equal(call.Args, given)
}
