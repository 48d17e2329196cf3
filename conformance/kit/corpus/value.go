package corpus

import (
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"gopkg.in/yaml.v3"
)

// A side says whether a value is an argument or a result. Arguments can have more values.
type side bool

const (
	given    side = true
	returned side = false
)

// argument reads an argument. Strings can be null.
func (r *reader) argument(n *yaml.Node, t surface.Type) any {
	if s, ok := t.(surface.Scalar); ok && s.IsString() && isNull(n) {
		r.need(surface.NullStrings)
		return nil
	}
	return r.value(n, t, given)
}

func (r *reader) result(n *yaml.Node, t surface.Type) any {
	return r.value(n, t, returned)
}

func (r *reader) value(n *yaml.Node, t surface.Type, side side) any {
	switch t := t.(type) {
	case surface.Scalar:
		return r.scalarOf(n, t, side)
	case *surface.Choice:
		return r.choice(n, t)
	case surface.List:
		return r.list(n, t.Of, side)
	case surface.Map:
		return r.dictionary(n, t.Of, side)
	case surface.Optional:
		if isNull(n) {
			return nil
		}
		return r.value(n, t.Of, side)
	case surface.Extra:
		return r.value(n, t.Of, side)
	case *surface.Tuple:
		return r.tuple(n, t, side)
	case *surface.Struct:
		return r.structure(n, t, side)
	case *surface.Options:
		options := map[string]any{}
		if isEmpty := n.Kind == yaml.MappingNode && len(n.Content) == 0; !isEmpty || !surface.MayBeEmpty(t) {
			options = r.options(n, t.Name, t.Fields)
		}
		for _, feature := range t.Features(options) {
			r.need(feature)
		}
		return options
	case surface.Call:
		return r.inner(n, t)
	}
	panic("surface has a type that the cases cannot say: " + t.String())
}

// need records that the current case uses a feature.
func (r *reader) need(feature string) { r.needed[feature] = true }

func (r *reader) list(n *yaml.Node, of surface.Type, side side) any {
	if n.Kind != yaml.SequenceNode {
		r.fail(n.Line, "list expected, not %s", describe(n))
		return nil
	}
	elements := r.expand(n.Content)
	list := make([]any, len(elements))
	for i, element := range elements {
		list[i] = r.value(element, of, side)
	}
	return list
}

// tuple reads a list with one element for each field.
func (r *reader) tuple(n *yaml.Node, t *surface.Tuple, side side) any {
	form := func() string { return "[" + strings.Join(names(t.Fields), ", ") + "]" }
	if n.Kind != yaml.SequenceNode {
		r.fail(n.Line, "%s expected, %s, not %s", t, form(), describe(n))
		return nil
	}
	if len(n.Content) != len(t.Fields) {
		r.fail(n.Line, "a %s is %s, %d elements are given", t, form(), len(n.Content))
		return nil
	}
	list := make([]any, len(t.Fields))
	for i, f := range t.Fields {
		list[i] = r.value(n.Content[i], f.Type, side)
	}
	return list
}

// dictionary reads a map. Its keys cannot be {hex: …} or {repeat: …}, because JSON has no
// such keys.
func (r *reader) dictionary(n *yaml.Node, of surface.Type, side side) any {
	if n.Kind != yaml.MappingNode {
		r.fail(n.Line, "map expected, not %s", describe(n))
		return nil
	}
	dictionary := map[string]any{}
	for i := 0; i < len(n.Content); i += 2 {
		key, _ := r.text(n.Content[i]).(string)
		dictionary[key] = r.value(n.Content[i+1], of, side)
	}
	return dictionary
}

// structure reads the fields of a struct. Arguments can leave out optional fields, and some results any field.
func (r *reader) structure(n *yaml.Node, t *surface.Struct, side side) any {
	fields := r.fields(n, names(t.Fields)...)
	value := map[string]any{}
	for _, f := range t.Fields {
		_, optional := f.Type.(surface.Optional)
		_, extra := f.Type.(surface.Extra)
		field := fields[f.Name]
		switch {
		case field != nil && side == returned && surface.MayBeSet(f.Type) && isSet(field):
			value[f.Name] = surface.Set()
		case field != nil:
			value[f.Name] = r.value(field, f.Type, side)
		case optional && side == given:
			value[f.Name] = nil
		case extra || t.MayBePartial():
		case n.Kind == yaml.MappingNode:
			r.fail(n.Line, "the %s has no %s", t, f.Name)
		}
	}
	return value
}

// isSet reports whether the node is {set: true}.
func isSet(n *yaml.Node) bool {
	if n.Kind != yaml.MappingNode || len(n.Content) != 2 {
		return false
	}
	value, _ := scalar(n.Content[1])
	return surface.IsSet(map[string]any{n.Content[0].Value: value})
}

// inner reads a call that a handler makes. It may fail.
func (r *reader) inner(n *yaml.Node, t surface.Call) any {
	defer func(fails bool) { r.fails = fails }(r.fails)
	r.fails = false
	system, _ := surface.FindSystem(t.System)
	call, op := r.call(n, system)
	if op != nil && op.Feature == surface.File {
		r.fail(n.Line, "%s cannot be part of another step", op.Name)
	}
	return append([]any{call.Op}, call.Args...)
}

func names(params []surface.Param) []string {
	names := make([]string, len(params))
	for i, p := range params {
		names[i] = p.Name
	}
	return names
}
