package history

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// A Verdict says whether a history is linearizable.
type Verdict string

// Verdicts.
const (
	Linearizable Verdict = "linearizable"
	Illegal      Verdict = "illegal"
	Unknown      Verdict = "unknown" // the search took too long
)

// A Judgement is a verdict. If the history is illegal, it says why.
type Judgement struct {
	Verdict Verdict
	Anomaly Anomaly
	Topic   string
	Prefix  []Op // the shortest illegal beginning of the history of the topic
	Pending []Op // calls that had begun and not returned by then
}

// Judge checks each topic of a history. The limit applies to each search; an illegal
// history needs several.
func Judge(h History, limit time.Duration) (Judgement, error) {
	if _, err := h.begin(); err != nil {
		return Judgement{}, err
	}
	if i := slices.IndexFunc(h.Ops, Op.gaveUpEarly); i >= 0 {
		op := h.Ops[i]
		a := Anomaly{Name: GaveUpEarly, Words: fmt.Sprintf("%s waited for %s", op, time.Duration(op.To-op.From))}
		if order, wrong := h.linearize(slices.Concat(h.Ops[:i], h.Ops[i+1:]), nil, op, detailLimit); order != nil {
			a.Order, a.Wrong = order, wrong+1
		}
		return Judgement{Illegal, a, op.topic(), h.Ops[i : i+1], nil}, nil
	}
	verdict := Linearizable
	for _, topic := range h.searched() {
		switch topic.check(topic.Ops, nil, limit) {
		case porcupine.Illegal:
			return topic.blame(limit), nil
		case porcupine.Unknown:
			verdict = Unknown
		}
	}
	if verdict == Unknown {
		return Judgement{Verdict: Unknown}, nil
	}
	return h.judgeDeliveries(), nil
}

// searched returns the parts of the history for which the search must find an order.
func (h History) searched() []History {
	h = h.withoutRefusals()
	h.Ops = slices.DeleteFunc(h.Ops, Op.readsCalls)
	return h.byTopic()
}

// blame explains an illegal history of one topic.
//
// A pending call may have any result. So a pending retry makes a second delivery legal, and the
// history becomes illegal only when that retry returns false. To report the two deliveries instead
// of the retry, blame tries again without such pending calls.
func (h History) blame(limit time.Duration) Judgement {
	judge := func(ignore func(Op) bool) Judgement {
		prefix, pending := h.shorten(ignore, limit)
		return Judgement{Illegal, h.explain(prefix, pending, limit), h.Ops[0].topic(), prefix, pending}
	}
	j := judge(func(Op) bool { return false })
	if j.last().changedNothing() {
		if other := judge(Op.changedNothing); other.Anomaly.Name == DeliveredTwice {
			return other
		}
	}
	return j
}

// byTopic splits the history, because short ones take less time. It does not split a history in
// which deliveries have numbers or the broker has max_bytes, because all topics share them (EX-03,
// OP-03). The calls of each part are in the order of their returns.
func (h History) byTopic() []History {
	var parts []History
	index := map[string]int{}
	whole := h.Options[surface.MaxBytes] != nil || slices.ContainsFunc(h.Ops, func(op Op) bool { return op.Call.Op == "next_at" || op.Call.Op == "next" })
	for _, op := range h.Ops {
		topic := op.topic()
		if whole {
			topic = ""
		}
		i, known := index[topic]
		if !known {
			i = len(parts)
			index[topic] = i
			parts = append(parts, History{System: h.System, New: h.New, Options: h.Options})
		}
		parts[i].Ops = append(parts[i].Ops, op)
	}
	for _, part := range parts {
		slices.SortStableFunc(part.Ops, func(a, b Op) int { return cmp.Compare(a.To, b.To) })
	}
	return parts
}

// shorten returns the shortest illegal beginning of the history. It uses binary search,
// because every longer beginning is illegal as well. One that takes too long counts as
// legal.
func (h History) shorten(ignore func(Op) bool, limit time.Duration) (prefix, pending []Op) {
	n := sort.Search(len(h.Ops)-1, func(i int) bool {
		prefix, pending := h.cut(i+1, ignore)
		return h.check(prefix, pending, limit) == porcupine.Illegal
	})
	return h.cut(n+1, ignore)
}

// cut returns the n calls that returned first, and the calls that had begun by then but not
// returned. It leaves out the pending calls for which ignore returns true.
func (h History) cut(n int, ignore func(Op) bool) (prefix, pending []Op) {
	prefix = h.Ops[:n]
	for _, op := range h.Ops[n:] {
		if op.From <= prefix[n-1].To && !ignore(op) {
			pending = append(pending, op)
		}
	}
	return prefix, pending
}

// changedNothing reports whether the result says that the call had no effect.
func (o Op) changedNothing() bool {
	switch o.Call.Op {
	case "poll":
		return wire.Equal(o.Value, []any{})
	case "ack_many":
		acked, is := o.Value.([]any)
		return is && !slices.Contains(acked, any(true))
	}
	return o.Value == false
}

// An input is a call as Porcupine sees it.
type input struct {
	op      Op
	pending bool                    // its result is unknown, and it may never take effect
	part    func(*model.Event) bool // performs one part of the call; nil for the whole call
}

// check searches for an order of the calls.
func (h History) check(ops, pending []Op, limit time.Duration) porcupine.CheckResult {
	if limit <= 0 { // Porcupine would search without a limit
		return porcupine.Unknown
	}
	return porcupine.CheckOperationsTimeout(h.porcupine(), operations(ops, pending), limit)
}

func operations(ops, pending []Op) []porcupine.Operation {
	var list []porcupine.Operation
	for _, op := range ops {
		list = append(list, porcupine.Operation{ClientId: op.Thread, Input: input{op: op}, Call: op.From, Return: op.To})
	}
	for _, op := range pending {
		list = append(list, porcupine.Operation{ClientId: op.Thread, Input: input{op: op, pending: true}, Call: op.From, Return: math.MaxInt64})
	}
	return list
}

// porcupine describes the model to Porcupine. A step must not change the state, so it
// works on a copy.
func (h History) porcupine() porcupine.Model {
	return porcupine.Model{
		Init: func() any {
			m, err := h.begin()
			if err != nil {
				panic(err) // Judge has checked this
			}
			return m
		},
		Step: func(state, in, _ any) (bool, any) {
			m := state.(model.Branching).Copy()
			call := in.(input)
			if call.part != nil {
				return call.part(m.(*model.Event)), m
			}
			value, err := m.Call(call.op.Call.Op, call.op.Call.Args)
			return call.pending || h.returned(call.op, value, err), m
		},
		Equal: func(a, b any) bool { return a.(model.Branching).Same(b.(model.Branching)) },
	}
}

// returned reports whether the call returned what the model returns.
func (h History) returned(op Op, value any, err error) bool {
	want := Op{Value: value, Error: corpus.KindOf(err)}
	op.Value = h.operation(op).Comparable(op.Value, want.Value)
	return op.sameResult(want)
}

func (h History) operation(op Op) surface.Operation {
	operation, _ := surface.FindOperation(h.System, op.Call.Op)
	return operation
}

func (o Op) sameResult(other Op) bool {
	return o.Error == other.Error && (o.Error != "" || wire.Equal(o.Value, other.Value))
}

// isKind reports whether a case can expect the error. Any other error is a mistake in the
// script.
func isKind(err error) bool { return slices.Contains(surface.Kinds, corpus.KindOf(err)) }
