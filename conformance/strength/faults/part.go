package faults

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A part is an argument or a result, or a field or the items inside one.
type part struct {
	path     string // for example result.groups.*.name
	of       surface.Type
	optional bool // the whole may lack the part

	// change returns a copy of the whole value, in which the function has replaced each occurrence of the part.
	// The function may return leftOut for an optional part.
	change func(whole any, to func(any) any) any
}

type leftOut struct{}

// each stands in a path for all items of a list or a map.
const each = "*"

// resultParts returns the parts of an operation's result.
func resultParts(op surface.Operation) []part {
	return part{path: "result", of: op.Returns, change: func(whole any, to func(any) any) any { return to(whole) }}.withInner()
}

// argumentParts returns the parts of the arguments and options of an operation. The whole is [Call.Args].
func argumentParts(op surface.Operation) (parts []part) {
	for i, p := range slices.Concat(op.Params, op.Options) {
		if p.Type == (surface.List{Of: surface.Rule}) { // the adapter reads them, not the broker
			continue
		}
		change := func(whole any, to func(any) any) any { return changeItems(whole, p.Name, i, to) }
		parts = append(parts, part{p.Name, p.Type, i >= len(op.Params), change}.withInner()...)
	}
	return parts
}

// withInner returns the part and all parts inside it.
func (p part) withInner() []part {
	var fields []surface.Param
	areOptions := false
	switch t := p.of.(type) {
	case surface.Optional:
		return append([]part{p}, part{p.path, t.Of, false, p.change}.withInner()...)
	case surface.Extra:
		return part{p.path, t.Of, true, p.change}.withInner()
	case surface.List:
		fields = []surface.Param{{Name: each, Type: t.Of}}
	case surface.Map:
		fields = []surface.Param{{Name: each, Type: t.Of}}
	case *surface.Tuple:
		fields = t.Fields
	case *surface.Struct:
		fields = t.Fields
	case *surface.Options:
		if t == surface.Filter { // the adapter reads its lists
			break
		}
		fields = t.Fields
		areOptions = true
	}
	parts := []part{p}
	for i, f := range fields {
		change := func(whole any, to func(any) any) any {
			return p.change(whole, func(outer any) any { return changeItems(outer, f.Name, i, to) })
		}
		parts = append(parts, part{p.path + "." + f.Name, f.Type, areOptions, change}.withInner()...)
	}
	return parts
}

// changeItems returns a copy of a map with another value for a name, or of a list with another value at an index.
func changeItems(value any, name string, index int, to func(any) any) any {
	switch v := value.(type) {
	case []any:
		out := slices.Clone(v)
		for i := range v {
			if name == each || i == index {
				out[i] = to(v[i])
			}
		}
		return out
	case map[string]any:
		out := maps.Clone(v)
		for key := range v {
			if name == each || key == name {
				out[key] = to(v[key])
			}
		}
		maps.DeleteFunc(out, func(_ string, item any) bool { return item == leftOut{} })
		return out
	}
	return value
}

// item returns the type of the items of a list or a map, and nil for other parts.
func (p part) item() surface.Type {
	switch t := p.of.(type) {
	case surface.List:
		return t.Of
	case surface.Map:
		return t.Of
	}
	return nil
}

// choose returns a copy of the whole value with other items in this list or map. The function gets
// the values of a list, or the sorted keys of a map.
func (p part) choose(whole any, among func([]any) []any) any {
	return p.change(whole, func(value any) any {
		switch v := value.(type) {
		case []any:
			return among(slices.Clone(v))
		case map[string]any:
			var keys []any
			for _, key := range slices.Sorted(maps.Keys(v)) {
				keys = append(keys, key)
			}
			out := map[string]any{}
			for _, key := range among(keys) {
				out[key.(string)] = v[key.(string)]
			}
			return out
		}
		return value
	})
}
