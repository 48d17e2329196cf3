package faults

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A bend is one mistake that a binding can make with a value.
type bend struct {
	what string
	to   func(any) any
}

// bendOf returns a bend that changes only values of one type.
func bendOf[T any](what string, to func(T) T) bend {
	return bend{what, func(value any) any {
		if v, is := value.(T); is {
			return to(v)
		}
		return value
	}}
}

func constant(what string, value any) bend { return bend{what, func(any) any { return value }} }

var (
	zero         = bendOf("is 0", func(int64) int64 { return 0 })
	atMostOne    = bendOf("is at most 1", func(n int64) int64 { return min(n, 1) })
	oneMore      = bendOf("is one more", func(n int64) int64 { return n + 1 })
	narrow       = bendOf("has 32 bits", func(n int64) int64 { return int64(int32(n)) })
	wholeSeconds = bendOf("has whole seconds", func(n int64) int64 { return n - n%1000 })
	inSeconds    = bendOf("is in seconds", func(n int64) int64 { return (n + 999) / 1000 })
	empty        = constant("is empty", "")
	asText       = bendOf("is taken for UTF-8", func(b wire.Bytes) wire.Bytes { return wire.Bytes(strings.ToValidUTF8(string(b), "?")) })
	firstItem    = bendOf("has only its first item", func(items []any) []any { return items[:min(len(items), 1)] })
	reversed     = bendOf("is reversed", func(items []any) []any {
		items = slices.Clone(items)
		slices.Reverse(items)
		return items
	})
)

// bendsOf returns the mistakes that suit a part of the arguments, or of the result.
func bendsOf(p part, isArgument bool) (bends []bend) {
	if p.optional {
		bends = append(bends, constant("is left out", leftOut{}))
	}
	if strings.HasSuffix(p.path, "."+surface.Order) { // a result has it as a string
		p.of = surface.GroupOrder
	}
	switch t := p.of.(type) {
	case surface.Optional:
		return append(bends, constant("is null", nil))
	case surface.List:
		return append(bends, firstItem, reversed)
	case *surface.Choice:
		return append(bends, confusions(t)...)
	case surface.Scalar:
		bends = append(bends, forScalars[t]...)
		if isArgument {
			return append(bends, forArguments[t]...)
		}
		if t == surface.Identifier { // as an argument, an empty name is only refused
			return append(bends, empty)
		}
	}
	return bends
}

var forScalars = map[surface.Scalar][]bend{
	surface.Bool:    {constant("is true", true), constant("is false", false)},
	surface.Field16: {zero, atMostOne},
	surface.Field32: {zero, atMostOne},
	surface.Int32:   {zero, atMostOne},
	surface.Int64:   {zero, atMostOne},
	surface.Time:    {zero, wholeSeconds, inSeconds},
	surface.String:  {empty},
	surface.Text:    {empty, asText},
	surface.Bytes:   {constant("is empty", wire.Bytes{})},
}

// forArguments has further bends. Every case notices a result that is one more, and no case has 2^32 records.
var forArguments = map[surface.Scalar][]bend{
	surface.Int32: {oneMore},
	surface.Int64: {oneMore, narrow},
}

// confusions returns a bend for each pair of values.
func confusions(choice *surface.Choice) (bends []bend) {
	for _, right := range choice.Values {
		for _, wrong := range choice.Values {
			if right == wrong || right == "" || wrong == "" { // the empty string stands for the first value
				continue
			}
			bends = append(bends, bend{fmt.Sprintf("takes %v for %v", right, wrong), func(value any) any {
				if value == right {
					return wrong
				}
				return value
			}})
		}
	}
	return bends
}
