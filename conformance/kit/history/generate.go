package history

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A generator draws calls from the state of the model.
type generator interface {
	model.System
	// begin makes the first topic, with something to do in it.
	begin(do func(op string, args ...any))
	// hasTopic reports whether the topic exists.
	hasTopic(name string) bool
	// arguments returns a value for each parameter name of the system.
	arguments(op surface.Operation, topic string) map[string]any
}

// Generate is [GenerateFor] for a surface with all features.
func Generate(system string, seed uint64, threads, calls int) (Script, error) {
	return GenerateFor(surface.Features, system, seed, threads, calls)
}

// GenerateFor makes a script with this number of threads and calls in each, for a surface
// with these features. The same seed and features make the same script.
//
// A round is one call of each thread. All calls of a round are drawn from the same
// state of the model, so that the threads compete for the same records. Then the model
// performs them in some order, as a guess at what will happen.
func GenerateFor(features []string, system string, seed uint64, threads, calls int) (Script, error) {
	random := rand.New(rand.NewPCG(seed, 0))
	s := Script{System: system, New: []any{[]int64{1, 2, 3, 4, 200}[random.IntN(5)]}}
	d := &drawer{Rand: random, features: features}
	d.system, _ = surface.FindSystem(system)
	if d.limited = d.chance(20) && d.has(surface.MaxBytes); d.limited {
		s.Options = map[string]any{surface.MaxBytes: 100 + random.Int64N(500)}
	}
	var g generator
	switch system {
	case "event":
		m, _ := model.NewEvent(s.New, s.Options)
		g = newEventGenerator(m, d)
	case "message":
		m, _ := model.NewMessage(s.New, s.Options)
		g = newMessageGenerator(m, d)
	default:
		return s, fmt.Errorf("there are no histories of the system %q", system)
	}
	g.begin(func(op string, args ...any) {
		s.Before = append(s.Before, corpus.Call{Op: op, Args: args})
		_, _ = g.Call(op, args)
	})
	s.Threads = make([][]corpus.Call, threads)
	for range calls {
		for i := range s.Threads {
			s.Threads[i] = append(s.Threads[i], d.draw(g))
		}
		for _, i := range random.Perm(threads) {
			last := s.Threads[i][len(s.Threads[i])-1]
			if !makesProgress[last.Op] || random.IntN(3) == 0 {
				_, _ = g.Call(last.Op, last.Args) // a refused call changes nothing
			}
		}
	}
	return s, nil
}

// makesProgress are operations that the model performs only one time in three. If the
// model were ahead of the broker, later calls would be about records that the
// broker has not delivered yet.
var makesProgress = map[string]bool{"ack": true, "ack_many": true, "nack": true}

// A drawer has what the generators share.
type drawer struct {
	*rand.Rand
	system   surface.System
	features []string // of the surface
	mix      []weight // may have operations that the surface lacks
	payloads int
	limited  bool // the broker has max_bytes, for which two topics compete from the beginning
}

// A weight says how often a history has the operation, compared with others.
type weight struct {
	op    string
	times int
}

// drawMix chooses the weights of a history: those of the kit's table, or one of the
// special mixes that suit the surface. They leave out calls that concern all topics.
func (d *drawer) drawMix(special [][]weight) {
	if !d.chance(25) {
		d.mix = pick(d, slices.DeleteFunc(slices.Clone(special), d.lacksMuchOf)...)
		return
	}
	for _, op := range d.system.Operations {
		if !op.Takes("topic") || op.Name == "delete_topic" {
			continue
		}
		d.mix = append(d.mix, weight{op.Name, op.Share()})
	}
}

// lacksMuchOf reports whether the surface lacks more than a quarter of the calls of the mix. The
// others would miss its purpose, for example by only publishing.
func (d *drawer) lacksMuchOf(mix []weight) bool {
	all, lacking := 0, 0
	for _, w := range mix {
		all += w.times
		if !d.hasOperation(w.op) {
			lacking += w.times
		}
	}
	return 4*lacking > all
}

func (d *drawer) has(features ...string) bool { return containsAll(d.features, features) }

// hasOperation also asks for the features of required arguments, such as the id of cancel.
func (d *drawer) hasOperation(name string) bool {
	op, _ := d.system.Find(name)
	return d.has(op.Features(make([]any, surface.Required(op.Params)))...)
}

// draws reports whether the mix has the operation.
func (d *drawer) draws(op string) bool {
	return slices.ContainsFunc(d.mix, func(w weight) bool { return w.op == op })
}

// draw draws a call that the surface has.
func (d *drawer) draw(g generator) corpus.Call {
	name := d.weighted()
	for !d.hasOperation(name) {
		name = d.weighted()
	}
	op, _ := d.system.Find(name)
	makes := makesTopic(op.Name)
	values := g.arguments(op, d.topic(makes, g.hasTopic))
	call := corpus.Call{Op: op.Name}
	for i, p := range op.Params {
		if value, ok := values[p.Name]; ok {
			call.Args = append(call.Args, value)
		} else if i < surface.Required(op.Params) {
			panic(fmt.Sprintf("history: %s has the parameter %s, and nothing draws it", op.Name, p.Name))
		}
	}
	return withoutOptions(op, call, d.features)
}

// weighted draws the name of an operation.
func (d *drawer) weighted() string {
	all := 0
	for _, w := range d.mix {
		all += w.times
	}
	n := d.IntN(all)
	for _, w := range d.mix {
		if n -= w.times; n < 0 {
			return w.op
		}
	}
	panic("history: no operation drawn")
}

// topic returns "t", which exists from the beginning, or sometimes one of u1, u2 and
// so on, which threads create later. All threads of a round create the same topic.
func (d *drawer) topic(makes bool, exists func(topic string) bool) string {
	next := 1
	for exists(young(next)) {
		next++
	}
	switch {
	case makes:
		return young(next)
	case next == 1 && d.chance(3):
		return young(1) // it may exist when the call is made
	case next > 1 && d.chance(d.youth()):
		return young(max(1, next-1-d.IntN(2)))
	}
	return "t"
}

func makesTopic(op string) bool { return op == "create" || op == "create_topic" }

func young(n int) string { return fmt.Sprintf("u%d", n) }

// youth returns how often, in percent, a call is about a topic that threads created.
func (d *drawer) youth() int {
	if slices.ContainsFunc(d.mix, func(w weight) bool { return w.times > 1 && makesTopic(w.op) }) {
		return 75
	}
	if d.limited {
		return 30
	}
	return 3
}

// payload returns a different payload each time, which identifies the record.
func (d *drawer) payload() string {
	d.payloads++
	return fmt.Sprintf("p%d", d.payloads)
}

// behind returns the offset or sometimes an earlier one, because the broker lags behind
// the model.
func (d *drawer) behind(offset int64) int64 {
	for offset > 0 && d.chance(25) {
		offset--
	}
	return offset
}

func (d *drawer) chance(percent int) bool { return d.IntN(100) < percent }

func pick[T any](d *drawer, list ...T) T { return list[d.IntN(len(list))] }
