package corpus

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"gopkg.in/yaml.v3"
)

// The result of calls_of has a short form: a list of payloads, without offsets and attempts.
// Cases and adapters may both use it. The kit then compares only the payloads.

const callsOf = "calls_of"

// resultType returns the type of a result as the case writes it. A result that begins with a loop has the long form.
func resultType(op *surface.Operation, n *yaml.Node) surface.Type {
	if op.Name == callsOf && len(n.Content) > 0 && n.Content[0].Kind != yaml.SequenceNode && !isLoop(n.Content[0]) {
		return surface.List{Of: surface.Text}
	}
	return op.Returns
}

// HasShortForm reports whether the step expects a result of calls_of in the short form.
func (s Step) HasShortForm() bool {
	list, _ := s.Returns.([]any)
	if s.Call.Op != callsOf || len(list) == 0 {
		return false
	}
	_, whole := list[0].([]any)
	return !whole
}

// ShortForm returns a result of calls_of in the short form. It does not change results of
// other operations, or items that are not [offset, payload, attempt].
func ShortForm(op string, result any) any {
	list, ok := result.([]any)
	if op != callsOf || !ok {
		return result
	}
	list = slices.Clone(list)
	for i, item := range list {
		if fields, _ := item.([]any); len(fields) == len(surface.Received.Fields) {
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

// InLongForm returns a copy of the case with the offsets and attempts of the reference model
// in place of the short form. It returns false if the model has other payloads than the case.
func (c Case) InLongForm() (*Case, bool) {
	if !slices.ContainsFunc(c.Steps, Step.HasShortForm) {
		return &c, true
	}
	m, err := model.New(c.System, c.New, c.Options)
	if err != nil {
		return nil, false
	}
	c.Steps = slices.Clone(c.Steps)
	for i, step := range c.Steps {
		long := Answer(m, step.Call).Returns
		if !step.HasShortForm() {
			continue
		}
		if !wire.Equal(step.Returns, ShortForm(callsOf, long)) {
			return nil, false
		}
		c.Steps[i].Returns = long
	}
	return &c, true
}
