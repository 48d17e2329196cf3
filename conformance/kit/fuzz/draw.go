package fuzz

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A drawer makes random choices. They depend only on its seed.
type drawer struct{ *rand.Rand }

func drawerOf(seed uint64) drawer { return drawer{rand.New(rand.NewPCG(seed, 0))} }

// oneIn returns true about one time in n.
func (d drawer) oneIn(n int) bool { return d.IntN(n) == 0 }

// pick chooses an element of a list.
func pick[T any](d drawer, list ...T) T { return list[d.IntN(len(list))] }

// arguments maps the names of parameters and options to values.
type arguments map[string]any

// A vocabulary draws calls for one system, which fit the state of the model.
type vocabulary struct {
	system surface.System
	// new draws the arguments of the constructor.
	new func(drawer) arguments
	// op may replace the operation with another one, if the state has nothing for it
	// yet.
	op func(d drawer, m model.System, op string) string
	// args draws the arguments of an operation.
	args func(d drawer, m model.System, op string) arguments
	// known returns what wrong arguments are drawn from; may be nil.
	known func(m model.System, args arguments) known
}

// known has names and limits in the current state.
type known struct {
	maxPayload int64               // in bytes
	names      map[string][]string // parameter => existing names
}

var vocabularies = map[string]vocabulary{}

func init() {
	for _, v := range []vocabulary{eventVocabulary, messageVocabulary, pubsubVocabulary, assignVocabulary} {
		vocabularies[v.system.Name] = v
	}
}

func systemNamed(name string) surface.System {
	system, _ := surface.FindSystem(name)
	return system
}

// On average, one of this many constructors is wrong, and one of this many calls.
const (
	wrongConstructors = 8
	wrongCalls        = 3
)

// construct returns a case without steps. It draws again until the constructor is within the scope.
func (v vocabulary) construct(d drawer, s scope) corpus.Case {
	for {
		args := v.new(d)
		if d.oneIn(wrongConstructors) {
			spoil(d, args, v.system.New, v.system.Options, known{})
		}
		c := corpus.Case{System: v.system.Name, New: positional(v.system.New, args), Options: optionsOf(v.system.Options, args)}
		if s.hasConstructor(&c) {
			return c
		}
	}
}

// call draws the next call of the case. It draws again until the teller admits the call, so the
// model never reaches a state that the surface cannot reach. The loop ends, because each system has operations
// in the core, and because [vocabulary.op] keeps some of its operations in every state.
func (v vocabulary) call(d drawer, t *teller) corpus.Call {
	m := t.model
	for {
		op, _ := v.system.Find(v.op(d, m, v.drawOp(d)))
		if op.Feature != "" && !slices.Contains(t.features, op.Feature) {
			continue // before the arguments, which take most of the time
		}
		args := v.args(d, m, op.Name)
		if d.oneIn(wrongCalls) && op.Name != "calls_of" { // the adapter implements calls_of, and need not validate arguments
			spoil(d, args, op.Params, op.Options, v.knownOf(m, args))
		}
		if call := callOf(op, args); t.admit(call) {
			return call
		}
	}
}

func (v vocabulary) knownOf(m model.System, args arguments) known {
	if v.known == nil {
		return known{}
	}
	return v.known(m, args)
}

func (v vocabulary) drawOp(d drawer) string {
	total := 0
	for _, op := range v.system.Operations {
		total += op.Share()
	}
	n := d.IntN(total)
	for _, op := range v.system.Operations {
		if n -= op.Share(); n < 0 {
			return op.Name
		}
	}
	panic("the weights have changed meanwhile")
}

func callOf(op surface.Operation, args arguments) corpus.Call {
	call := corpus.Call{Op: op.Name, Args: positional(op.Params, args)}
	if options := optionsOf(op.Options, args); options != nil {
		call.Args = append(call.Args, options)
	}
	return call
}

func positional(params []surface.Param, args arguments) []any {
	list := make([]any, 0, len(params))
	for i, p := range params {
		if value, given := args[p.Name]; given || i < surface.Required(params) {
			list = append(list, value)
		}
	}
	return list
}

// optionsOf returns nil if no option is given.
func optionsOf(params []surface.Param, args arguments) map[string]any {
	var options map[string]any
	for _, p := range params {
		if value, given := args[p.Name]; given {
			if options == nil {
				options = map[string]any{}
			}
			options[p.Name] = value
		}
	}
	return options
}

// longest is a name with the greatest length.
var longest = strings.Repeat("x", 64)

// drawLimits sets the options of all constructors sometimes. The greatest max_payload is rare,
// because payloads that are too long take time.
func (d drawer) drawLimits(args arguments) {
	switch {
	case d.oneIn(100):
		args["max_payload"] = int64(1 << 20)
	case d.oneIn(4):
		args["max_payload"] = pick[int64](d, 1, 2, 8, 1024)
	}
	for _, flag := range []string{surface.Binary, surface.KafkaLimits} { // [optionsOf] leaves out what a system lacks
		if d.oneIn(4) {
			args[flag] = true
		}
	}
}

// drawMaxBytes sometimes sets a limit that a few records reach, often to the byte.
func (d drawer) drawMaxBytes(args arguments) {
	if d.oneIn(4) {
		args[surface.MaxBytes] = pick(d, 0, math.MaxInt64, 33*(1+d.Int64N(8))+d.Int64N(2), 33*(1+d.Int64N(8)), 1+d.Int64N(600), 1+d.Int64N(600))
	}
}

// kafkaNames are valid in the message broker and in pub-sub, but in the event broker only with kafka_limits.
var kafkaNames = []string{"a.b", "...", strings.Repeat("x", 249)}

// name chooses one of the names for the event broker, or sometimes a name that needs the option kafka_limits.
func (d drawer) name(limits model.Limits, names []string) string {
	if limits.KafkaLimits && d.oneIn(3) {
		return pick(d, kafkaNames...)
	}
	return pick(d, names...)
}

// anyName chooses one of the names for the message broker or pub-sub, or rarely one of Kafka's names.
func (d drawer) anyName(names []string) string {
	if d.oneIn(12) {
		return pick(d, kafkaNames...)
	}
	return pick(d, names...)
}

// payload draws a payload within the limit. Long ones are rare. Some have characters
// that a language might trim, compose or count wrongly.
func (d drawer) payload(limits model.Limits) any {
	s := pick(d, "a", "b", "c", "d")
	switch {
	case limits.Binary && d.oneIn(4):
		return d.anyBytes(limits.MaxPayload)
	case d.oneIn(4):
		s = pick(d, "", " a ", "a\n", "a\r\n", "\x00", "a\x00b", "e\u0301", "\ufeffa", "päyload", "\U00010000", "null", "{}")
	case d.oneIn(40):
		s = strings.Repeat(pick(d, "x", "é", "\U00010000"), 1024)
	}
	return s[:cut(s, int(min(limits.MaxPayload, 1024)))]
}

// anyBytes draws a payload that is usually not UTF-8.
func (d drawer) anyBytes(limit int64) any {
	b := d.anything()
	b = b[:min(int64(len(b)), limit)]
	if utf8.Valid(b) {
		return string(b)
	}
	return b
}

// cut returns the length of the longest prefix that fits and has whole characters.
func cut(s string, most int) int {
	if len(s) <= most {
		return len(s)
	}
	for !utf8.RuneStart(s[most]) {
		most--
	}
	return most
}
