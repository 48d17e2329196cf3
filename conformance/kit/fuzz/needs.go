package fuzz

import (
	"maps"
	"math/big"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// needs returns the features that a case needs, in the order of the kit's table.
func needs(c *corpus.Case) []string {
	system, _ := surface.FindSystem(c.System)
	needed := map[string]bool{}
	needAll(needed, system.New, c.New)
	needOptions(needed, system.Options, c.Options)
	for _, step := range c.Steps {
		needCall(needed, system, step.Call)
	}
	return inOrder(needed)
}

func needsOfCall(c corpus.Case, call corpus.Call) []string {
	c.Steps = []corpus.Step{{Call: call}}
	return needs(&c)
}

func inOrder(needed map[string]bool) []string {
	return slices.SortedFunc(maps.Keys(needed), func(a, b string) int {
		return slices.Index(surface.Features, a) - slices.Index(surface.Features, b)
	})
}

func contain(features, all []string) bool {
	return !slices.ContainsFunc(all, func(f string) bool { return !slices.Contains(features, f) })
}

func needCall(needed map[string]bool, system surface.System, call corpus.Call) {
	op, _ := system.Find(call.Op)
	if op.Feature != "" {
		needed[op.Feature] = true
	}
	args, options := splitOptions(op, call.Args)
	needAll(needed, op.Params, args)
	needOptions(needed, op.Options, options)
}

// splitOptions separates the options from the arguments before them.
func splitOptions(op surface.Operation, args []any) ([]any, map[string]any) {
	if len(args) <= len(op.Params) {
		return args, nil
	}
	return args[:len(op.Params)], args[len(op.Params)].(map[string]any)
}

func needAll(needed map[string]bool, params []surface.Param, args []any) {
	for i, p := range params[:len(args)] {
		if p.IsFeature() {
			needed[p.Name] = true
		}
		if isString(p.Type) && args[i] == nil {
			needed[surface.NullStrings] = true
		}
		need(needed, p.Type, args[i])
	}
}

func needOptions(needed map[string]bool, params []surface.Param, options map[string]any) {
	for _, p := range params {
		if value, given := options[p.Name]; given {
			if p.IsFeature() {
				needed[p.Name] = true
			}
			need(needed, p.Type, value)
		}
	}
}

// need adds the features for a value. A string that is not UTF-8 needs raw_bytes, but
// bytes do not, and neither do payloads with the option binary.
func need(needed map[string]bool, of surface.Type, value any) {
	switch v := value.(type) {
	case int64:
		if surface.IsLong(of, v) {
			needed[surface.LongIntegers] = true
		}
	case string:
		if surface.IsFail(of, v) {
			needed[surface.JoinWith] = true
		}
	case *big.Int:
		needed[surface.WideIntegers] = true
	case wire.Bytes:
		payload := of == surface.Text && needed[surface.Binary]
		if !payload && of != surface.Bytes && of != (surface.Optional{Of: surface.Bytes}) {
			needed[surface.RawBytes] = true
		}
	case []any:
		needList(needed, of, v)
	case map[string]any:
		needMap(needed, of, v)
	}
}

func needList(needed map[string]bool, of surface.Type, list []any) {
	switch of := of.(type) {
	case surface.List:
		for _, v := range list {
			need(needed, of.Of, v)
		}
	case *surface.Tuple:
		needAll(needed, of.Fields, list)
	case surface.Call:
		system, _ := surface.FindSystem(of.System)
		needCall(needed, system, corpus.Call{Op: list[0].(string), Args: list[1:]})
	}
}

func needMap(needed map[string]bool, of surface.Type, object map[string]any) {
	switch of := of.(type) {
	case surface.Map:
		for _, v := range object {
			need(needed, of.Of, v)
		}
	case *surface.Struct:
		for _, field := range of.Fields {
			need(needed, field.Type, object[field.Name])
		}
	case *surface.Options:
		for _, feature := range of.Features(object) {
			needed[feature] = true
		}
		needOptions(needed, of.Fields, object)
	case surface.Optional:
		needMap(needed, of.Of, object)
	}
}
