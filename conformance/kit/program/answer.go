package program

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// missing has what programs print for the fields duplicate and id if a result lacks them.
var missing = map[surface.Type]string{surface.Extra{Of: surface.Bool}: "false", surface.Extra{Of: surface.String}: `""`}

// answer returns a value as all programs print it: in ASCII, because languages print
// other characters in different ways.
func (p *page) answer(v any, t surface.Type) string {
	if v == nil {
		return cmp.Or(missing[t], "null")
	}
	switch t := t.(type) {
	case surface.Optional:
		return p.answer(v, t.Of)
	case surface.Extra:
		return p.answer(v, t.Of)
	case surface.List:
		var parts []string
		for _, element := range v.([]any) {
			parts = append(parts, p.answer(element, t.Of))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case *surface.Tuple:
		var parts []string
		for i, element := range v.([]any) {
			parts = append(parts, p.answer(element, t.Fields[i].Type))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case surface.Map:
		var parts []string
		for key, element := range v.(map[string]any) {
			parts = append(parts, quote(key)+": "+p.answer(element, t.Of))
		}
		slices.Sort(parts)
		return "{" + strings.Join(parts, ", ") + "}"
	case *surface.Struct:
		var parts []string
		for _, f := range t.Fields {
			parts = append(parts, f.Name+": "+p.answer(v.(map[string]any)[f.Name], f.Type))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	if s, ok := content(v); ok {
		return quote(s)
	}
	return fmt.Sprint(v)
}

// content returns the bytes of a string.
func content(v any) (string, bool) {
	switch v := v.(type) {
	case string:
		return v, true
	case wire.Bytes:
		return string(v), true
	}
	return "", false
}

func quote(s string) string {
	return `"` + escape(s, func(b byte) string { return fmt.Sprintf(`\x%02x`, b) }) + `"`
}

// escape replaces the bytes that not every language allows in a string literal.
func escape(s string, odd func(byte) string) string {
	var b strings.Builder
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' || strings.IndexByte(`"\?`, s[i]) >= 0 {
			b.WriteString(odd(s[i]))
			continue
		}
		b.WriteByte(s[i])
	}
	return b.String()
}

// period returns a short string and how often a long one repeats it, or 0 if it does
// not.
func period(s string) (string, int) {
	if len(s) <= 64 {
		return "", 0
	}
	n := strings.Index((s + s)[1:], s) + 1
	if n > 16 {
		return "", 0
	}
	return s[:n], len(s) / n
}
