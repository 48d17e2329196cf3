package corpus

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"gopkg.in/yaml.v3"
)

// CallsOf is the step that returns the calls of a handler. An item is [offset, payload, attempt], or in the form of the
// core [offset, payload]. The kit compares the parts that the case has.
const CallsOf = "calls_of"

// pair is an item of calls_of in the form of the core.
var pair = &surface.Tuple{Name: "call of a handler", Fields: surface.Received.Fields[:2]}

// resultType returns the type of a result as the case writes its first item.
func resultType(op *surface.Operation, n *yaml.Node) surface.Type {
	if op.Name != CallsOf || n.Kind != yaml.SequenceNode || len(n.Content) == 0 {
		return op.Returns
	}
	if first := firstItem(n); first.Kind != yaml.SequenceNode || len(first.Content) == len(pair.Fields) {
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
	if hasPairs(example) {
		return profile.WithoutAttempts(result)
	}
	return result
}

// hasPairs reports whether the first item of a result is in the form of the core.
func hasPairs(result any) bool {
	list, _ := result.([]any)
	if len(list) == 0 {
		return false
	}
	parts, _ := list[0].([]any)
	return len(parts) == len(pair.Fields)
}

// lacksAttempts reports whether the step expects a result of calls_of in the form of the core.
func (s Step) lacksAttempts() bool { return s.Call.Op == CallsOf && hasPairs(s.Returns) }

// WithAttempts returns a copy of the case with the attempts of the reference model where the case leaves them out.
// It returns false if the model contradicts the case.
func (c Case) WithAttempts() (*Case, bool) {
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
