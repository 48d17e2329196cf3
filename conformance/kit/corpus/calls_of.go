package corpus

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"gopkg.in/yaml.v3"
)

// CallsOf is the step that returns the calls of a handler. The kit compares the parts that the case has:
//
//   - [offset, payload, attempt] is the long form of an item.
//   - [offset, payload] is the form of the core.
//   - The payload alone is the short form, which is deprecated.
const CallsOf = "calls_of"

// pair is an item of calls_of in the form of the core.
var pair = &surface.Tuple{Name: "call of a handler", Fields: surface.Received.Fields[:2]}

// resultType returns the type of a result as the case writes its first item.
func resultType(op *surface.Operation, n *yaml.Node) surface.Type {
	if op.Name != CallsOf || n.Kind != yaml.SequenceNode || len(n.Content) == 0 {
		return op.Returns
	}
	switch first := firstItem(n); {
	case first.Kind != yaml.SequenceNode:
		return surface.List{Of: surface.Text}
	case len(first.Content) == len(pair.Fields):
		return surface.List{Of: pair}
	}
	return op.Returns
}

// firstItem returns the first item of a list, or of the loop with which it begins.
func firstItem(list *yaml.Node) *yaml.Node {
	first := list.Content[0]
	for i := 0; isLoop(first) && i < len(first.Content); i += 2 {
		if items := first.Content[i+1]; first.Content[i].Value == "each" && len(items.Content) > 0 {
			return firstItem(items)
		}
	}
	return first
}

// InFormOf returns a result of calls_of with only the parts that the items of the example have.
func InFormOf(example, result any) any {
	switch {
	case partsOf(example) == 1:
		return ShortForm(CallsOf, result)
	case partsOf(example) == len(pair.Fields):
		return profile.WithoutAttempts(result)
	}
	return result
}

// partsOf returns the number of parts of the first item, or 0 if the result has no item.
func partsOf(result any) int {
	list, _ := result.([]any)
	if len(list) == 0 {
		return 0
	}
	if parts, isList := list[0].([]any); isList {
		return len(parts)
	}
	return 1
}

// HasShortForm reports whether the step expects a result of calls_of in the short form.
func (s Step) HasShortForm() bool { return s.Call.Op == CallsOf && partsOf(s.Returns) == 1 }

// lacksAttempts reports whether the step expects a result of calls_of that is not in the long form.
func (s Step) lacksAttempts() bool {
	parts := partsOf(s.Returns)
	return s.Call.Op == CallsOf && parts > 0 && parts < len(surface.Received.Fields)
}

// ShortForm returns a result of calls_of in the short form. It does not change results of
// other operations, or items that have no other form.
func ShortForm(op string, result any) any {
	list, ok := result.([]any)
	if op != CallsOf || !ok {
		return result
	}
	list = slices.Clone(list)
	for i, item := range list {
		if fields, _ := item.([]any); len(fields) == len(pair.Fields) || len(fields) == len(surface.Received.Fields) {
			list[i] = fields[1]
		}
	}
	return list
}

// InShortForm returns a copy of the case that expects the short form.
func (c Case) InShortForm() *Case {
	c.Steps = slices.Clone(c.Steps)
	for i, step := range c.Steps {
		c.Steps[i].Returns = ShortForm(step.Call.Op, step.Returns)
	}
	return &c
}

// InLongForm returns a copy of the case with the offsets and attempts of the reference model where the case leaves
// them out. It returns false if the model contradicts the case.
func (c Case) InLongForm() (*Case, bool) {
	if !slices.ContainsFunc(c.Steps, Step.lacksAttempts) {
		return &c, true
	}
	m, err := model.New(c.System, c.New, c.Options)
	if err != nil {
		return nil, false
	}
	c.Steps = slices.Clone(c.Steps)
	for i, step := range c.Steps {
		long := Answer(m, step.Call).Returns
		if !step.lacksAttempts() {
			continue
		}
		if !wire.Equal(step.Returns, InFormOf(step.Returns, long)) {
			return nil, false
		}
		c.Steps[i].Returns = long
	}
	return &c, true
}
