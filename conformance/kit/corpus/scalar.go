package corpus

import (
	"encoding/hex"
	"errors"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"gopkg.in/yaml.v3"
)

// maxExpanded is the maximum length of all strings with repeat in a file. The longest
// payload that a case needs has 1 MiB and one byte.
const maxExpanded = 16 << 20

// scalarOf reads a value without parts.
func (r *reader) scalarOf(n *yaml.Node, t surface.Scalar, side side) any {
	switch t {
	case surface.Identifier, surface.String, surface.Thrown, surface.PartOfError:
		return r.text(n)
	case surface.Text:
		return r.payload(n)
	case surface.Bytes:
		return r.bytes(n)
	case surface.Field16:
		return r.within(n, 16)
	case surface.Field32:
		return r.within(n, 32)
	case surface.Int32, surface.Int64, surface.Time:
		if side == given {
			return r.anyInteger(n, t)
		}
		return r.within(n, 64)
	case surface.Count:
		return r.count(n)
	case surface.Bool, surface.Flag:
		return r.boolean(n)
	case surface.Null:
		return r.null(n)
	case surface.Note:
		return r.note(n)
	case surface.Entry:
		return r.entry(n)
	case surface.Argument:
		return r.callbackArgument(n)
	}
	panic("surface has a type that the cases cannot say: " + t.String())
}

func isNull(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && n.Style == 0 && n.Value == "null"
}

// scalar returns the value of a scalar, like [wire.ParsePlain].
func scalar(n *yaml.Node) (any, error) {
	if n.Style != 0 {
		return n.Value, nil
	}
	v, err := wire.ParsePlain(n.Value)
	if _, ok := v.(string); ok && n.Tag != "!!str" { // for example a date with a time
		return nil, wire.ErrWord
	}
	return v, err
}

// scalarAsNumber returns the value of a scalar where an integer is expected.
func scalarAsNumber(n *yaml.Node) (any, error) {
	if n.Tag == numberOrString {
		return wire.ParsePlain(n.Value)
	}
	return scalar(n)
}

// integer reads an integer without quotes.
func (r *reader) integer(n *yaml.Node) any {
	if n.Kind == yaml.ScalarNode {
		switch v, _ := scalarAsNumber(n); v := v.(type) {
		case int64, *big.Int:
			return v
		}
	}
	r.fail(n.Line, "integer expected, not %s", describe(n))
	return int64(0)
}

// within reads an integer with a number of bits.
func (r *reader) within(n *yaml.Node, bits uint) any {
	v := r.integer(n)
	if i, ok := v.(int64); !ok || i>>(bits-1) != i>>63 {
		r.fail(n.Line, "%.40s is outside signed %d bits", n.Value, bits)
	}
	return v
}

// anyInteger reads an integer of any size.
func (r *reader) anyInteger(n *yaml.Node, t surface.Scalar) any {
	v := r.integer(n)
	if _, wide := v.(*big.Int); wide {
		r.need(surface.WideIntegers)
	}
	if surface.IsLong(t, v) {
		r.need(surface.LongIntegers)
	}
	return v
}

// count reads an integer above 0.
func (r *reader) count(n *yaml.Node) any {
	v, _ := scalarAsNumber(n)
	if times, ok := v.(int64); ok && times < 1 {
		r.fail(n.Line, "%s is not above 0", describe(n))
	}
	return r.within(n, 32)
}

func (r *reader) null(n *yaml.Node) any {
	if !isNull(n) {
		r.fail(n.Line, "null expected, not %s", describe(n))
	}
	return nil
}

// choice reads one of the known values. If the call must fail, any string is allowed.
func (r *reader) choice(n *yaml.Node, c *surface.Choice) any {
	v, _ := scalar(n)
	switch {
	case n.Kind == yaml.ScalarNode && slices.Contains(c.Values, v):
		if surface.IsFail(c, v) {
			r.need(surface.JoinWith)
		}
		if v == surface.ThrowIfCancelled {
			r.need(surface.Cancellation)
		}
		if surface.IsHandlerResult(c, v) {
			r.need(surface.Results)
		}
		return v
	case c.Open && r.fails:
		return r.text(n)
	}
	r.fail(n.Line, "%s: there is no %s, but %s", c, describe(n), enumerate(c.Values))
	return nil
}

func enumerate(values []any) string {
	return strings.Trim(wire.Format(values), "[]")
}

func (r *reader) boolean(n *yaml.Node) any {
	if v, _ := scalar(n); n.Kind == yaml.ScalarNode && (v == true || v == false) {
		return v
	}
	r.fail(n.Line, "true or false expected, not %s", describe(n))
	return false
}

// text reads a string, {hex: ff00} or {repeat: x, times: 9}.
func (r *reader) text(n *yaml.Node) any {
	if n.Kind == yaml.MappingNode {
		return r.spelled(n)
	}
	v, err := scalar(n)
	s, ok := v.(string)
	switch {
	case n.Kind == yaml.SequenceNode || isNull(n):
		r.fail(n.Line, "string expected, not %s", describe(n))
	case errors.Is(err, wire.ErrBlank):
		r.fail(n.Line, "%s", err)
	case errors.Is(err, wire.ErrBoolean):
		r.fail(n.Line, "string expected, not %s: quote this string, because %s", describe(n), err)
	case err != nil || !ok:
		r.fail(n.Line, "string expected, not %s: quote this string", describe(n))
	}
	return s
}

// spelled reads a string that is written as a map. Bytes that are UTF-8 become a string.
func (r *reader) spelled(n *yaml.Node) any {
	fields := r.fields(n, "hex", "repeat", "times")
	digits, unit, times := fields["hex"], fields["repeat"], fields["times"]
	switch {
	case digits != nil && unit == nil && times == nil:
		b := r.hex(digits)
		if utf8.Valid(b) {
			return string(b)
		}
		r.need(surface.RawBytes)
		return b
	case digits == nil && unit != nil && times != nil:
		return r.repeat(unit, times)
	}
	r.fail(n.Line, "string expected: a map is either {hex: …} or {repeat: …, times: …}")
	return ""
}

// payload reads a string. With the option binary, every surface can pass one that is not UTF-8.
func (r *reader) payload(n *yaml.Node) any {
	before := r.needed[surface.RawBytes]
	s := r.text(n)
	if r.binary && !before {
		delete(r.needed, surface.RawBytes)
	}
	return s
}

// bytes reads {hex: ff00}.
func (r *reader) bytes(n *yaml.Node) any {
	if n.Kind != yaml.MappingNode || len(n.Content) == 0 {
		r.fail(n.Line, "bytes expected, {hex: …}, not %s", describe(n))
		return nil
	}
	if digits := r.fields(n, "hex")["hex"]; digits != nil {
		return r.hex(digits)
	}
	return nil // fields has reported the problem
}

// hexNumber matches the hexadecimal digits that a YAML parser may read as a number.
var hexNumber = regexp.MustCompile(`(?i)^([0-9]+(e[0-9]+)?|0b[01]+)$`)

func (r *reader) hex(n *yaml.Node) wire.Bytes {
	b, err := hex.DecodeString(n.Value)
	plain := n.Style == 0
	isOmitted := plain && n.Value == ""
	switch {
	case n.Kind != yaml.ScalarNode || err != nil || isOmitted:
		r.fail(n.Line, "hex: an even number of digits expected, not %s", describe(n))
	case plain && hexNumber.MatchString(n.Value):
		r.fail(n.Line, "hex: quote %s, because YAML reads it as a number", describe(n))
	default:
		return b
	}
	return nil
}

func (r *reader) repeat(unit, times *yaml.Node) any {
	s, ok := r.text(unit).(string)
	n, isInt := r.integer(times).(int64)
	switch {
	case !ok || s == "":
		r.fail(unit.Line, "repeat: a string of at least one character expected")
	case !isInt || n < 2:
		r.fail(times.Line, "times: an integer from 2 expected")
	case n > int64(maxExpanded-r.expanded)/int64(len(s)):
		r.fail(times.Line, "times: the strings of a file may not be longer than %d bytes in all", maxExpanded)
	default:
		r.expanded += len(s) * int(n)
		return strings.Repeat(s, int(n))
	}
	return ""
}
