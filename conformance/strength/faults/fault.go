// Package faults breaks brokers on purpose. A broken broker is the reference model with
// one fault. Each fault must make a case of the corpus fail: otherwise the corpus would
// accept a broker with the same fault. If the fault breaks a clause of the core, the case must
// name this clause: otherwise a report would show the broken clause as passed.
//
// If every case that detects fault A also detects fault B, and both are outside the core, then B is unnecessary and not
// listed. The test TestImpliedFaults finds such faults. The faults of the core also measure package blame.
package faults

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Fault is one wrong behaviour. It sets one or more of the functions. They are called
// once for each broker, and can keep state for it.
type Fault[Rules any, Broker model.System] struct {
	What string // what the broken broker does, in a sentence

	// Breaks is the clause of the core that the fault breaks, or "" for a fault outside the specifications. Take it
	// from the contract, not from the cases that fail, because it tests the clauses that the cases name.
	Breaks string

	Rules  func(*Rules)         // changes rules of the model
	Hears  func(*Call)          // changes a call before the broker gets it, also New
	Around func(Broker) Perform // performs the calls
}

// A Model makes the reference model of one system, with the rules that faults change.
type Model[Rules any, Broker model.System] struct {
	System  string
	Correct func() Rules
	New     func(rules Rules, args []any, options map[string]any) (Broker, error)
}

// A Broken makes brokers with a fault.
type Broken struct {
	System, What string
	Breaks       string // see [Fault]
	New          func(args []any, options map[string]any) (model.System, error)
}

// Break returns a Broken for each fault.
func (m Model[Rules, Broker]) Break(faults []Fault[Rules, Broker]) []Broken {
	var all []Broken
	for _, f := range faults {
		all = append(all, Broken{m.System, f.What, f.Breaks, m.with(f)})
	}
	return all
}

func (m Model[Rules, Broker]) with(f Fault[Rules, Broker]) func([]any, map[string]any) (model.System, error) {
	system, _ := surface.FindSystem(m.System)
	return func(args []any, options map[string]any) (model.System, error) {
		rules := m.Correct()
		if f.Rules != nil {
			f.Rules(&rules)
		}
		if f.Hears != nil {
			args, options = hearNew(system, f.Hears, args, options)
		}
		b, err := m.New(rules, args, options)
		if err != nil {
			return nil, err
		}
		broken := &broken{System: b, spec: system, hears: f.Hears}
		broken.perform = func(c Call) (any, error) { return Do(b, c) }
		if f.Around != nil {
			broken.perform = f.Around(b)
		}
		if nests, is := any(b).(interface{ CallThrough(model.System) }); is {
			nests.CallThrough(broken) // so that calls inside handlers have the fault, too
		}
		return broken, nil
	}
}

// broken is a model whose calls go through the fault.
type broken struct {
	model.System
	spec    surface.System
	hears   func(*Call)
	perform Perform
}

func (b *broken) Call(op string, args []any) (any, error) {
	c, ok := newCall(b.spec, op, args)
	if !ok { // the model returns the error
		return b.System.Call(op, args)
	}
	if b.hears != nil {
		b.hears(&c)
	}
	return b.perform(c)
}
