package corpus

import (
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A wrongValue takes the place of a good value. The broker may still accept it: the
// model decides.
type wrongValue struct {
	feature string // the feature that a surface needs to pass the value; "" if none
	value   any
}

// A wrongCall is the arguments of a good call with one wrong value.
type wrongCall struct {
	wrongValue
	param surface.Param
	args  []any
}

// wrongCalls returns the wrong calls in groups with the same parameter and feature.
func wrongCalls(op surface.Operation, args []any) (groups [][]wrongCall) {
	add := func(param surface.Param, values []wrongValue, with func(any) []any) {
		for _, feature := range append([]string{""}, surface.Features...) {
			var group []wrongCall
			for _, v := range values {
				if v.feature == feature {
					group = append(group, wrongCall{v, param, with(v.value)})
				}
			}
			if group != nil {
				groups = append(groups, group)
			}
		}
	}
	for i, p := range op.Given(args) {
		values := wrongValues(p.Type, args[i])
		if s, ok := p.Type.(surface.Scalar); ok && s.IsString() {
			values = append(values, wrongValue{surface.NullStrings, nil})
		}
		add(p, values, func(v any) []any { return withItem(args, i, v) })
	}
	if last := len(op.Params); last < len(args) {
		options := args[last].(map[string]any)
		for _, p := range op.Options {
			if value, given := options[p.Name]; given {
				add(p, wrongValues(p.Type, value), func(v any) []any {
					return withItem(args, last, withField(options, p.Name, v))
				})
			}
		}
	}
	return groups
}

func withItem(list []any, i int, value any) []any {
	list = slices.Clone(list)
	list[i] = value
	return list
}

func withField(fields map[string]any, name string, value any) map[string]any {
	fields = maps.Clone(fields)
	fields[name] = value
	return fields
}

// wrongValues returns wrong values of a type. Lists, maps and structs have one wrong
// part each; their other parts come from the good value.
func wrongValues(t surface.Type, good any) (values []wrongValue) {
	addParts := func(t surface.Type, good any, with func(any) any) {
		for _, part := range wrongValues(t, good) {
			values = append(values, wrongValue{part.feature, with(part.value)})
		}
	}
	list, _ := good.([]any)
	fields, _ := good.(map[string]any)
	switch t := t.(type) {
	case surface.Scalar:
		return wrongScalars(t, good)
	case *surface.Choice:
		return anywhere("none")
	case surface.Optional:
		return wrongValues(t.Of, good)
	case surface.Extra:
		return wrongValues(t.Of, good)
	case surface.List:
		for i := range list {
			addParts(t.Of, list[i], func(v any) any { return withItem(list, i, v) })
		}
		return append(values, anywhere(slices.Repeat(list[:min(len(list), 1)], 1025))...) // too long, or with duplicates
	case *surface.Tuple:
		for i, f := range t.Fields {
			addParts(f.Type, list[i], func(v any) any { return withItem(list, i, v) })
		}
	case surface.Map:
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			addParts(t.Of, fields[name], func(v any) any { return withField(fields, name, v) })
			values = append(values, anywhere(withField(fields, name, int64(10_000_001)))...)
		}
	case *surface.Struct:
		for _, f := range t.Fields {
			addParts(f.Type, fields[f.Name], func(v any) any { return withField(fields, f.Name, v) })
		}
	case *surface.Options:
		for _, f := range t.Fields {
			if value, given := fields[f.Name]; given && slices.Contains(judgedOptions, t) { // adapters read the others themselves
				addParts(f.Type, value, func(v any) any { return withField(fields, f.Name, v) })
			}
		}
	}
	return values
}

// judgedOptions are the options that the broker validates.
var judgedOptions = []*surface.Options{surface.SendOptions, surface.ProducerRecord, surface.SendManyOptions, surface.MemberRules}

// anywhere returns values that every surface can pass.
func anywhere(values ...any) []wrongValue {
	list := make([]wrongValue, len(values))
	for i, v := range values {
		list[i].value = v
	}
	return list
}

func wrongScalars(t surface.Scalar, good any) []wrongValue {
	notUTF8 := []wrongValue{
		{surface.RawBytes, wire.Bytes("\xff")},
		{surface.RawBytes, wire.Bytes("\xc0\x80")},     // NUL in two bytes
		{surface.RawBytes, wire.Bytes("\xed\xa0\x80")}, // half of a UTF-16 pair
	}
	switch t {
	case surface.Identifier:
		name, _ := good.(string)
		return append(wrongNames(name), notUTF8...)
	case surface.Text:
		return append(anywhere(strings.Repeat("x", 1025), strings.Repeat("é", 513)), notUTF8...)
	case surface.String:
		return append(anywhere("", strings.Repeat("x", math.MaxInt16+1)), notUTF8...)
	case surface.Bytes:
		message, _ := good.(wire.Bytes)
		return damaged(message)
	case surface.Field16:
		return anywhere(int64(-1), int64(4))
	case surface.Int32, surface.Int64, surface.Time:
		n, _ := good.(int64)
		return wrongIntegers(t, n)
	}
	return nil
}

// wrongNames returns names that are empty, unknown, too long, or have a character
// that is not allowed.
func wrongNames(good string) []wrongValue {
	names := []any{"", "absent", strings.Repeat("x", 65), strings.Repeat("x", 300), " " + good, "é"}
	for character := range rune(128) {
		if name := good + string(character); !model.IsIdentifier(name) {
			names = append(names, name)
		}
	}
	return anywhere(names...)
}

// wrongIntegers returns values just outside the ranges of the contract, and values
// that equal the good one if they are cut to 32 or 64 bits.
func wrongIntegers(t surface.Scalar, good int64) []wrongValue {
	values := anywhere(int64(-1), int64(0), int64(65), int64(1001), int64(1025), int64(1<<20+1), int64(86_400_001), int64(1<<31), good+1<<32)
	for i, v := range values {
		if surface.IsLong(t, v.value) {
			values[i].feature = surface.LongIntegers
		}
	}
	wide := new(big.Int).Lsh(big.NewInt(1), 64)
	return append(values, wrongValue{surface.WideIntegers, wide.Add(wide, big.NewInt(good))})
}

// damaged returns each beginning of a message, and the message with each byte changed,
// which makes a length or a string wrong.
func damaged(message wire.Bytes) (values []wrongValue) {
	for i := range message {
		changed := slices.Clone(message)
		changed[i] = 0xff
		values = append(values, anywhere(message[:i], changed)...)
	}
	return values
}
