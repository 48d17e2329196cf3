package blame

import (
	"errors"
	"fmt"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A call is a step with its arguments by name. It collects its situations.
type call struct {
	corpus.Step
	args       map[string]any
	situations []situation
}

// is adds a situation if the condition holds.
func (c *call) is(condition bool, clause, what string) {
	if condition {
		c.situations = append(c.situations, situation{clause, what}, situation{clause, c.Call.Op + ": " + what})
	}
}

func (c *call) text(name string) string {
	text, _ := c.args[name].(string)
	return text
}

func (c *call) number(name string) int64 {
	n, _ := c.args[name].(int64)
	return n
}

// situationsOf returns a list of situations for the constructor, and then a list for each step. Outside the core, a
// step has only the clause of its operation.
func situationsOf(c *corpus.Case, steps []corpus.Step) [][]situation {
	system, _ := surface.FindSystem(c.System)
	all := [][]situation{{{system.Clause, "new"}, {system.Clause, fmt.Sprint("new", c.New)}}}
	var m model.System
	if c.Profile <= profile.Strict && c.IsModelled() {
		m, _ = model.New(c.System, c.New, c.Options) // nil if it refuses the arguments
	}
	before := past{}
	for _, step := range steps {
		op, _ := system.FindAny(step.Call.Op)
		next := &call{Step: step, args: map[string]any{}}
		for i, p := range op.Given(step.Call.Args) {
			next.args[p.Name] = step.Call.Args[i]
		}
		if m == nil {
			next.is(op.Clause != "", op.Clause, "")
		} else {
			next.describe(m, op, before)
		}
		all = append(all, next.situations)
	}
	return all
}

// describe adds the situations of the call, and makes it on the model.
func (c *call) describe(m model.System, op surface.Operation, before past) {
	if c.Raises == "" {
		switch m := m.(type) {
		case *model.Event:
			c.inEvent(m, before)
		case *model.Message:
			c.inMessage(m, before)
		case *model.PubSub:
			c.inPubSub(m, before)
		default:
			c.is(true, op.Clause, "")
		}
	}
	_, err := m.Call(c.Call.Op, c.Call.Args)
	invalid, isRefused := errors.AsType[*model.InvalidArgument](err)
	if !isRefused {
		return
	}
	clause := op.Clause
	if _, isEvent := m.(*model.Event); isEvent {
		clause = clauseOfRefusal(invalid, op)
		c.is(true, noChange, "a refusal")
		c.is(true, noChange, "a wrong "+invalid.Argument)
	}
	c.is(true, clause, "a refusal")
	c.is(true, clause, "a wrong "+invalid.Argument)
}

// clauseOfRefusal returns the clause that makes an argument of the event broker invalid.
func clauseOfRefusal(invalid *model.InvalidArgument, op surface.Operation) string {
	switch {
	case strings.HasSuffix(invalid.Reason, "does not exist"):
		return "EB-03"
	case strings.HasSuffix(invalid.Reason, "is not a name"), invalid.Reason == "is null":
		return "EB-20"
	case invalid.Argument == "payload":
		return "EB-21"
	}
	return op.Clause
}

// A past has the names that earlier calls of a case have used. It maps a kind and a name in lower case to the name.
type past map[string]string

// use records a name. It returns the spelling of its last use, or "".
func (p past) use(kind, name string) string {
	key := kind + " " + strings.ToLower(name)
	last := p[key]
	p[key] = name
	return last
}
