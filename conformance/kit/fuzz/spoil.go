package fuzz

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

// spoil changes one argument or option, which is usually invalid after that.
func spoil(d drawer, args arguments, params, options []surface.Param, k known) {
	all := slices.DeleteFunc(slices.Concat(params, options), func(p surface.Param) bool {
		return !canBeWrong(p)
	})
	if len(all) == 0 {
		return
	}
	p := pick(d, all...)
	if slices.Contains(params, p) && isString(p.Type) && d.oneIn(6) {
		args[p.Name] = nil // not for options, because null would mean a missing option
		return
	}
	args[p.Name] = d.wrong(p.Name, p.Type, args[p.Name], k)
}

// canBeWrong reports whether the broker validates the parameter. The adapter reads the rules of
// handlers, and a flag is true or false.
func canBeWrong(p surface.Param) bool {
	return p.Type != surface.List{Of: surface.Rule} && p.Type != surface.Flag && p.Type != surface.Bool
}

func isString(t surface.Type) bool {
	s, is := t.(surface.Scalar)
	return is && s.IsString()
}

func (d drawer) wrong(name string, of surface.Type, value any, k known) any {
	switch of := of.(type) {
	case *surface.Choice:
		return d.wrongWord(of)
	case *surface.Options:
		if of == surface.Filter {
			return d.drawFilter() // invalid together with a group
		}
		if options := value.(map[string]any); options["delay"] != nil && d.oneIn(2) {
			return d.wrongDelay(options)
		}
		return d.wrongOption(of, value.(map[string]any), k)
	case *surface.Tuple:
		return d.wrongTuple(of, value.([]any), k)
	case *surface.Struct:
		return d.wrongStruct(of, value.(map[string]any), k)
	case surface.List:
		return d.wrongList(name, of.Of, value.([]any), k)
	case surface.Map:
		return d.wrongMap(name, of.Of, value.(map[string]any), k)
	case surface.Extra:
		return d.wrong(name, of.Of, value, k)
	case surface.Optional:
		if value == nil {
			return nil
		}
		return d.wrong(name, of.Of, value, k)
	}
	return d.wrongScalar(name, of.(surface.Scalar), value, k)
}

// wrongWord returns an unknown word, or the policy that makes publishers wait.
func (d drawer) wrongWord(of *surface.Choice) any {
	if of == surface.Policy && d.oneIn(2) {
		return model.Block
	}
	return pick[any](d, "none", "", "Drop", " drop")
}

func (d drawer) wrongScalar(name string, of surface.Scalar, value any, k known) any {
	switch of {
	case surface.Identifier:
		return d.wrongName(name, k)
	case surface.Text:
		return d.wrongPayload(int(k.maxPayload))
	case surface.String:
		return d.wrongString(name)
	case surface.Bytes:
		return d.damage(value.(wire.Bytes))
	case surface.Field16:
		return pick[any](d, int64(-1), int64(4), int64(math.MaxInt16), int64(math.MinInt16))
	case surface.Field32:
		return pick[any](d, int64(math.MaxInt32), int64(math.MinInt32))
	}
	n, _ := value.(int64)
	return d.wrongInteger(name, n)
}

// wrongName returns another valid name, or an invalid one.
func (d drawer) wrongName(name string, k known) any {
	if names := k.names[name]; len(names) > 0 && d.oneIn(2) {
		existing := pick(d, names...)
		return pick(d, existing, existing, strings.ToUpper(existing), strings.ToLower(existing))
	}
	switch d.IntN(6) {
	case 0, 1:
		names := map[string][]string{"topic": topicNames, "group": groupNames}[name]
		if names == nil {
			names = memberNames
		}
		return pick(d, append([]string{"absent"}, names...)...)
	case 2:
		return pick[any](d, "", "é", "٣", "a\n", "\na", ".", "..", longest+"x", strings.Repeat("x", 250), strings.Repeat("x", 65+d.IntN(300)), wire.Bytes("\xff"))
	case 3:
		return "t" + string(rune(d.IntN(128))) // any ASCII character, which may be valid
	}
	return string(rune(d.IntN(128))) + "t"
}

// wrongPayload returns a payload that is too long by one character, or not UTF-8. It rarely exceeds a limit of 1 MiB,
// because such a payload takes time.
func (d drawer) wrongPayload(limit int) any {
	if d.oneIn(2) && (limit < model.DefaultMaxPayload || d.oneIn(25)) {
		unit := pick(d, "x", "é", "\U00010000")
		return strings.Repeat(unit, limit/len(unit)+1)
	}
	return pick[any](d, wire.Bytes("\xff"), wire.Bytes("\xed\xa0\x80"), wire.Bytes("a\xc3"), wire.Bytes("\xc0\x80"), wire.Bytes("\xf4\x90\x80\x80"))
}

// wrongString returns a string that is too long, not UTF-8, or empty. Ids are only too long
// for a record, because the id of a member is a key in YAML, which limits their length.
func (d drawer) wrongString(name string) any {
	if name == "id" && d.oneIn(4) {
		return strings.Repeat("x", 257)
	}
	if name != "id" && d.oneIn(30) {
		return strings.Repeat("x", pick(d, math.MaxInt16, math.MaxInt16+1))
	}
	return pick[any](d, "", wire.Bytes("\xff"), wire.Bytes("\xc0\x80"), wire.Bytes("a\xf0\x9f\x98"), wire.Bytes("\xed\xa0\x80"))
}

// edges are limits that do not follow from the type.
var edges = map[string][2]int64{
	"capacity_per_partition": {1, 1000}, "partition_count": {1, 64}, "max_records": {1, 64},
	"max_payload": {0, 1 << 20}, "max_bytes": {0, math.MaxInt64 - 1}, "workers": {0, 1024}, "attempt": {1, math.MaxInt32}, "max_attempts": {0, math.MaxInt32},
	"window": {0, 315_360_000_000}, "after_due": {0, 253_402_300_799_999},
	"duration": {0, 315_360_000_000}, "start": {0, model.End},
	"backoff": {0, 86_400_000}, "max_backoff": {0, 86_400_000}, "hand_over": {0, 86_400_000},
	"rest": {0, 86_400_000}, "timeout": {0, 86_400_000}, "time": {0, 253_402_300_799_999}, "not_before": {0, 253_402_300_799_999}, "now": {0, 253_402_300_799_999}, "delivery": {1, math.MaxInt64 - 1}, "deliveries": {1, math.MaxInt64 - 1},
}

// wrongInteger returns an integer that is probably wrong: next to n, just outside the valid
// range, very large or small, or equal to n if a language cuts off its high bits.
func (d drawer) wrongInteger(name string, n int64) any {
	var value any = n + pick[int64](d, -1, 1)
	switch d.IntN(4) {
	case 0:
		value = pick[any](d, int64(-1), int64(0), n+1<<32, n-1<<32, int64(math.MinInt64), int64(math.MaxInt64),
			int64(math.MaxInt32)+1, int64(math.MinInt32)-1, wide(n, 64), wide(n, 63), wide(-1<<63+n, 65))
	case 1:
		if edge, known := edges[name]; known {
			value = pick(d, edge[0]-1, edge[1]+1)
		}
	}
	if big, is := value.(*big.Int); is && big.IsInt64() {
		value = big.Int64()
	}
	if name == "window" && value == int64(1) { // it would end during the trace
		return int64(-1)
	}
	return value
}

// wide returns n with an additional bit.
func wide(n int64, bit uint) *big.Int {
	one := new(big.Int).Lsh(big.NewInt(1), bit)
	return one.Add(one, big.NewInt(n))
}

func (d drawer) wrongStruct(of *surface.Struct, object map[string]any, k known) any {
	f := pick(d, of.Fields...)
	object[f.Name] = d.wrong(f.Name, f.Type, object[f.Name], k)
	return object
}

func (d drawer) wrongOption(of *surface.Options, options map[string]any, k known) any {
	given := slices.DeleteFunc(slices.Clone(of.Fields), func(f surface.Param) bool {
		return options[f.Name] == nil || !canBeWrong(f) || f.Name == "delay"
	})
	return d.wrongStruct(&surface.Struct{Fields: given}, options, k)
}

// wrongDelay makes the delay certainly invalid, because the results of a valid one depend on the clock.
func (d drawer) wrongDelay(options map[string]any) any {
	options["delay"] = pick[any](d, int64(-1), int64(315_360_000_001), int64(math.MinInt64), int64(math.MaxInt64), wide(0, 64))
	if d.oneIn(3) {
		options["delay"], options["not_before"] = int64(1), int64(1)
	}
	return options
}

func (d drawer) wrongTuple(of *surface.Tuple, tuple []any, k known) any {
	i := d.IntN(len(tuple))
	f := of.Fields[i]
	tuple[i] = d.wrong(f.Name, f.Type, tuple[i], k)
	return tuple
}

// wrongList changes one element, uses the id of another member, or makes the batch too
// long.
func (d drawer) wrongList(name string, of surface.Type, list []any, k known) any {
	if len(list) == 0 {
		return list
	}
	i, j := d.IntN(len(list)), d.IntN(len(list))
	if of == surface.Member && d.oneIn(2) {
		field := pick(d, "id", "instance_id")
		list[i].(map[string]any)[field] = list[j].(map[string]any)[field]
		return list
	}
	if _, is := of.(*surface.Tuple); (is || of == surface.ProducerRecord) && d.oneIn(10) {
		for len(list) <= longestBatch {
			list = append(list, list[0])
		}
		return list
	}
	list[i] = d.wrong(name, of, list[i], k)
	return list
}

// wrongMap uses a negative number, or more partitions than are allowed in total.
func (d drawer) wrongMap(name string, of surface.Type, object map[string]any, k known) any {
	if len(object) == 0 {
		return object
	}
	key := pick(d, slices.Sorted(maps.Keys(object))...)
	if of == surface.Int32 {
		object[key] = pick[any](d, int64(-1), int64(10_000_001), int64(math.MaxInt32), int64(math.MaxInt32)+1, int64(1)<<32, wide(1, 64))
		return object
	}
	object[key] = d.wrong(name, of, object[key], k)
	return object
}

// damage cuts, changes or extends a message.
func (d drawer) damage(message wire.Bytes) any {
	message = slices.Clone(message)
	switch {
	case len(message) == 0 || d.oneIn(10):
		return d.anything()
	case d.oneIn(3):
		return message[:d.IntN(len(message))]
	case d.oneIn(4):
		return append(message, d.anything()...)
	}
	message[d.IntN(len(message))] = pick[byte](d, 0, 1, 2, 3, 4, 0x7f, 0x80, 0xfe, 0xff)
	return message
}

func (d drawer) anything() wire.Bytes {
	b := make(wire.Bytes, d.IntN(12))
	for i := range b {
		b[i] = byte(d.Uint32())
	}
	return b
}
