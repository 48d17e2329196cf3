package corpus

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"gopkg.in/yaml.v3"
)

// IsModelled reports whether the reference model has all operations of the case.
func (c *Case) IsModelled() bool {
	return !slices.ContainsFunc(c.Needs, func(feature string) bool { return slices.Contains(surface.UnmodelledFeatures, feature) })
}

// Raises is the only key of the result in a note of a step that fails.
const Raises = "raises"

// note reads [operation, result] or [operation, {raises: kind}].
func (r *reader) note(n *yaml.Node) any {
	if n.Kind != yaml.SequenceNode || len(n.Content) != 2 {
		r.fail(n.Line, "note expected, [operation, result], not %s", describe(n))
		return nil
	}
	system, _ := surface.FindSystem("event")
	op, ok := system.FindAny(r.name(n.Content[0], "the operation"))
	switch result := n.Content[1]; {
	case !ok:
		r.fail(n.Line, "%s has no operation %s", system.Name, describe(n.Content[0]))
		return nil
	case result.Kind == yaml.MappingNode && len(result.Content) == 2 && result.Content[0].Value == Raises:
		return []any{op.Name, map[string]any{Raises: r.kind(result.Content[1])}}
	default:
		return []any{op.Name, r.result(result, op.Returns)}
	}
}

// entry reads an entry of the log.
func (r *reader) entry(n *yaml.Node) any {
	entry := r.text(n)
	if text, _ := entry.(string); strings.HasPrefix(text, surface.Unhandled) {
		r.need(surface.CloseWarning)
	}
	for feature, messages := range surface.OptionalEntries(r.systemName) {
		if surface.IsEntryOf(messages, entry) {
			r.need(feature)
		}
	}
	return entry
}

// callbackArgument reads partitions or a text.
func (r *reader) callbackArgument(n *yaml.Node) any {
	if n.Kind == yaml.SequenceNode {
		return r.list(n, surface.Int32, returned)
	}
	return r.text(n)
}
