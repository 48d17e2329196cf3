package corpus

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// wrongArguments is the end of the id of a case that calls each operation with good
// arguments. [Load] copies this case for each parameter, and adds wrong calls before the good
// one. The broker must refuse them, and all other results must stay the same.
//
// In the id of the new case, the parameter replaces "arguments": wrong-ack-offset. The id
// ends in -null, -long, -raw or -wide if only some languages can make the wrong calls.
const wrongArguments = "wrong-arguments"

// deriveWrongArguments begins with the shortest id, so that wrong-create-topic stays and its repeats go.
func deriveWrongArguments(cases []Case) (derived []Case) {
	cases = slices.DeleteFunc(slices.Clone(cases), func(c Case) bool { return !c.callsEverything() })
	slices.SortStableFunc(cases, func(a, b Case) int { return len(a.ID) - len(b.ID) })
	for _, c := range cases {
		if _, err := model.New(c.System, c.New, c.Options); err == nil {
			derived = append(derived, c.repetitions()...)
		}
	}
	return derived
}

func (c *Case) callsEverything() bool {
	return strings.HasSuffix(c.ID, wrongArguments) && c.IsModelled()
}

// checkOperations refuses a corpus in which the cases for wrong arguments do not call
// every operation of their system.
func checkOperations(cases []Case) error {
	var problems []error
	for _, system := range surface.Systems {
		called := map[string]bool{}
		var last *Case
		for i, c := range cases {
			if c.System == system.Name && c.callsEverything() {
				last = &cases[i]
				for _, step := range c.Steps {
					called[step.Call.Op] = true
				}
			}
		}
		for _, op := range system.Operations {
			if last != nil && !called[op.Name] {
				problems = append(problems, &Problem{last.File, last.Line, fmt.Sprintf(
					"case %s: add a step that calls %s with good arguments; the cases with wrong arguments are made from it", last.ID, op.Name)})
			}
		}
	}
	return errors.Join(problems...)
}

// repetitions returns the cases with wrong arguments. If an operation is called several
// times, they are made from its first call.
func (c *Case) repetitions() []Case {
	system, _ := surface.FindSystem(c.System)
	cases := c.wrongConstructors(system)
	seen := map[string]bool{}
	for at, step := range c.Steps {
		op, _ := system.Find(step.Call.Op)
		if op.Name == "calls_of" { // the adapter performs it, not the broker
			continue
		}
		for _, group := range wrongCalls(op, step.Call.Args) {
			wrong := c.repeat(op, group[0])
			wrong.Line = step.Line
			if !seen[wrong.ID] && wrong.refuse(group, at) {
				cases = append(cases, wrong)
			}
			seen[wrong.ID] = true
		}
	}
	return cases
}

// wrongConstructors returns a case for each wrong value, because a case has one broker. The
// id ends with the value.
func (c *Case) wrongConstructors(system surface.System) (cases []Case) {
	constructor := surface.Operation{Name: "new", Params: system.New, Options: system.Options, Clause: system.Clause}
	for _, call := range slices.Concat(wrongCalls(constructor, c.Constructor().Args)...) {
		wrong := c.repeat(constructor, call)
		wrong.ID += "-" + strings.Replace(fmt.Sprint(call.value), "-", "minus-", 1)
		wrong.Steps = nil
		wrong.New = call.args[:len(c.New)]
		if c.Options != nil {
			wrong.Options = c.withoutIdleLimit(call.args[len(c.New)].(map[string]any), call)
		}
		if _, err := model.New(c.System, wrong.New, wrong.Options); err != nil {
			wrong.NewRaises = KindOf(err)
			cases = append(cases, wrong)
		}
	}
	return cases
}

// repeat returns the case with the id, reason, clauses and features of a wrong call.
func (c Case) repeat(op surface.Operation, wrong wrongCall) Case {
	c.ID = strings.TrimSuffix(c.ID, "arguments") + strings.ReplaceAll(op.Name+"-"+wrong.param.Name, "_", "-")
	c.Why = fmt.Sprintf("a wrong %s of %s is refused and changes nothing", wrong.param.Name, op.Name)
	c.Spec = c.clausesOf(op, wrong)
	c.Needs, c.Copy = nil, true
	c.Options = c.withoutIdleLimit(c.Options, wrong)
	if wrong.feature != "" {
		suffix, _, _ := strings.Cut(wrong.feature, "_")
		c.ID += "-" + suffix
		c.Needs = append(c.Needs, wrong.feature)
	}
	c.Needs = append(c.Needs, op.Features(wrong.args)...)
	system, _ := surface.FindSystem(c.System)
	for _, option := range system.Options {
		if _, given := c.Options[option.Name]; given && option.IsFeature() {
			c.Needs = append(c.Needs, option.Name)
		}
	}
	return c
}

// The event broker's clauses that hold for the arguments of all operations.
const (
	topicClause   = "EB-03"
	nameClause    = "EB-20" // also forbids null for any string
	payloadClause = "EB-21"
)

// clausesOf returns the clauses of a case with a wrong call. For the event broker, the clause that forbids the
// value comes first.
func (c *Case) clausesOf(op surface.Operation, wrong wrongCall) (clauses []string) {
	add := func(applies bool, clause string) {
		if applies && !slices.Contains(clauses, clause) {
			clauses = append(clauses, clause)
		}
	}
	if c.System == "event" {
		add(wrong.feature == surface.NullStrings, nameClause)
		add(wrong.param.Name == "topic" && op.Name != "create", topicClause) // no topic has a wrong name
		add(wrong.param.Type == surface.Identifier, nameClause)
		add(wrong.param.Name == "payload", payloadClause)
		add(len(clauses) == 0, op.Clause)
	}
	for _, clause := range c.Spec {
		add(true, clause)
	}
	add(true, op.Clause)
	return clauses
}

// withoutIdleLimit leaves out a max_payload that has no effect, so that a broker without this option can run the case.
// A wrong payload exceeds only the event broker's default, so the other systems need the option for that call.
func (c *Case) withoutIdleLimit(options map[string]any, wrong wrongCall) map[string]any {
	isNeeded := c.System != "event" && wrong.param.Name == "payload"
	if !isNeeded && len(options) == 1 && options["max_payload"] == int64(model.DefaultEventPayload) {
		return nil
	}
	return options
}

// refuse adds wrong calls before a step, but only those that the model refuses. It returns
// false if the model accepts them all. It also removes steps that need other features than the wrong
// calls, so that more surfaces can run the case.
func (c *Case) refuse(wrong []wrongCall, at int) bool {
	before, after := c.possible(c.Steps[:at]), c.possible(c.Steps[at:])
	m := c.model(before)
	var refused []Call
	for _, w := range wrong {
		call := Call{c.Steps[at].Call.Op, w.args}
		if _, err := m.Call(call.Op, call.Args); err != nil {
			refused = append(refused, call)
		} else {
			m = c.model(before) // the call may have changed it
		}
	}
	m, c.Steps = c.model(nil), nil
	for _, call := range slices.Concat(before, refused, after) {
		c.Steps = append(c.Steps, Answer(m, call))
	}
	return len(refused) > 0
}

// possible returns the calls that need no other features than the case.
func (c *Case) possible(steps []Step) (calls []Call) {
	for _, step := range steps {
		op, _ := surface.FindOperation(c.System, step.Call.Op)
		if !slices.ContainsFunc(op.Features(step.Call.Args), func(feature string) bool { return !slices.Contains(c.Needs, feature) }) {
			calls = append(calls, step.Call)
		}
	}
	return calls
}

// model returns the model after these calls.
func (c *Case) model(calls []Call) model.System {
	m, _ := model.New(c.System, c.New, c.Options) // deriveWrongArguments has checked the arguments
	for _, call := range calls {
		_, _ = m.Call(call.Op, call.Args)
	}
	return m
}
