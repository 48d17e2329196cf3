package history

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// An Anomaly explains why a history is not linearizable.
type Anomaly struct {
	Name  string
	Words string // the call that shows it, and the expected result
	State string // of the model before that call; may be ""
	Cause string // a mistake that would explain the history; may be ""

	Order    []Op // the calls, in an order that explains the other results; nil if none was found
	Wrong    int  // the number in Order, from 1, of the call that shows the anomaly
	Conflict int  // the number of the call that contradicts it; may be 0
	Expected *Op  // the result of the model for the wrong call; nil if it is unknown
}

func (a Anomaly) String() string { return a.Name + ": " + a.Words }

// Names of anomalies.
const (
	UnexpectedError   = "unexpected error"
	OffsetReused      = "offset reused"
	OffsetSkipped     = "offset skipped"
	CapacityFreedLate = "capacity freed late"
	CapacityExceeded  = "capacity exceeded"
	DeliveredTwice    = "delivered twice"
	NotAvailable      = "delivered although not available"
	Lost              = "lost"
	WrongAttempt      = "wrong attempt"
	TwoOwners         = "two owners"
	NoOwner           = "no owner"
	NotInFlight       = "settled although not in flight"
	DifferentInstants = "partitions read at different instants"
	HalfRebalanced    = "rebalance seen halfway"
	HalfDone          = "batch seen half done"
	GaveUpEarly       = "gave up early"
	SentTwice         = "id sent twice"
	WrongDeliveries   = "deliveries contradict the results of publish"
	NoOrder           = "no order of the calls"
)

// explain compares the last call of an illegal prefix with what it should have
// returned.
func (h History) explain(prefix, pending []Op, limit time.Duration) Anomaly {
	last := prefix[len(prefix)-1]
	a := Anomaly{Name: NoOrder, Words: fmt.Sprintf("%s is the last call", last)}
	name, cause := h.torn(prefix, pending, limit)
	if order, wrong := h.bestOrder(prefix, pending, limit); order != nil {
		answers, state := h.answers(order, wrong)
		a = Anomaly{Name: nameOf(prefix, last, answers[wrong]), State: state, Order: order, Wrong: wrong + 1, Expected: &answers[wrong]}
		a.Words = fmt.Sprintf("%s, but after the calls before it, the model returns %s", last, a.Expected.outcome())
		if a.Name == DeliveredTwice {
			// If both deliveries ran at the same time, their race is a simpler cause than a torn call.
			if other := otherDelivery(order, wrong, answers[wrong]); other > 0 && (name == "" || order[other-1].overlaps(last)) {
				a.Conflict, a.Cause = other, cause
				return a
			}
		}
		if a.Name != UnexpectedError {
			a.Conflict = conflict(order, wrong, answers, name != "")
		}
		if a.Conflict > 0 && a.Name == CapacityExceeded && last.Call.Op == "publish" && order[a.Conflict-1].sameResult(last) {
			a.Name = OffsetReused // the partition is full, but two calls got the same place
		}
	}
	if name != "" {
		a.Name, a.Cause, a.State = name, cause, ""
		a.Words = fmt.Sprintf("%s; the results until then can be explained if %s", last, cause)
	}
	return a
}

// gaveUpEarly reports whether a call of next returned no record after less than half of its
// timeout. The model has no clock, so it accepts such a call whenever there is no record. This
// is only right for histories in which no member leaves and no topic is deleted.
func (o Op) gaveUpEarly() bool {
	if o.Call.Op != "next" || o.Error != "" || len(records(o.Value)) > 0 || o.Call.Args[4] == int64(0) {
		return false
	}
	timeout, _ := o.Call.Args[5].(int64)
	return time.Duration(o.To-o.From) < time.Duration(timeout)*time.Millisecond/2
}

// same reports whether o and other are the same call. The thread and the times identify a call.
func (o Op) same(other Op) bool {
	return o.Thread == other.Thread && o.From == other.From && o.To == other.To
}

// nameOf names the difference between what a call returned and what was expected.
func nameOf(prefix []Op, got, expected Op) string {
	switch {
	case got.Error != "" && !slices.Contains(surface.Kinds, got.Error):
		return UnexpectedError
	case got.Error != "" || expected.Error != "":
		return NoOrder
	case got.isBatch():
		return nameOfBatch(prefix, got, expected)
	}
	switch got.Call.Op {
	case "publish":
		return nameOfPublish(got.Value, expected.Value)
	case "send":
		if isDuplicate(expected.Value) && !isDuplicate(got.Value) {
			return SentTwice
		}
	case "poll":
		return nameOfPoll(prefix, got, expected)
	case "next_at", "next":
		return nameOfNext(prefix, got, expected)
	case "join", "join_with":
		return nameOfJoin(got.Value, expected.Value)
	case "ack", "retry", "nack":
		if got.Value == true {
			return NotInFlight
		}
		return Lost
	}
	return NoOrder
}

func isDuplicate(sent any) bool {
	fields, _ := sent.(map[string]any)
	return fields["duplicate"] == true
}

// nameOfBatch names the first difference.
func nameOfBatch(prefix []Op, got, expected Op) string {
	expected.Call = got.Call
	singles := expected.singles()
	for i, one := range got.singles() {
		if i < len(singles) && one.Value != singles[i].Value {
			return nameOf(prefix, one, singles[i])
		}
	}
	return NoOrder
}

func nameOfPublish(got, expected any) string {
	g, ok := got.(int64)
	e, _ := expected.(int64)
	switch {
	case !ok:
		return NoOrder
	case g == model.Full:
		return CapacityFreedLate
	case e == model.Full:
		return CapacityExceeded
	case g < e:
		return OffsetReused
	}
	return OffsetSkipped
}

// alsoGot reports whether another call o delivered an extra record of got to the same group. A record
// is extra if got has it, but expected does not.
func (o Op) alsoGot(got, expected Op) bool {
	if !o.delivers() || !got.delivers() || o.same(got) || !wire.Equal(o.Call.Args[1], got.Call.Args[1]) {
		return false
	}
	extra := without(records(got.Value), records(expected.Value))
	return len(without(extra, records(o.Value))) < len(extra)
}

func (o Op) delivers() bool { return slices.Contains([]string{"poll", "next_at", "next"}, o.Call.Op) }

func nameOfPoll(prefix []Op, got, expected Op) string {
	if slices.ContainsFunc(prefix, func(op Op) bool { return op.alsoGot(got, expected) }) {
		return DeliveredTwice
	}
	if differsOnlyInAttempt(got.Value, expected.Value) {
		return WrongAttempt
	}
	if len(without(records(expected.Value), records(got.Value))) > 0 {
		return Lost
	}
	return NotAvailable
}

// differsOnlyInAttempt reports whether two deliveries of the message broker have the same message.
func differsOnlyInAttempt(got, expected any) bool {
	g, _ := got.(map[string]any)
	e, _ := expected.(map[string]any)
	return e["attempt"] != nil && !slices.ContainsFunc([]string{"topic", "offset", "payload"}, func(key string) bool { return !wire.Equal(g[key], e[key]) })
}

// nameOfNext names the first wrong settlement. If all are right, it names what is wrong with the
// records.
func nameOfNext(prefix []Op, got, expected Op) string {
	results := settled(expected.Value)
	for i, result := range settled(got.Value) {
		switch {
		case i >= len(results) || result == results[i]:
		case result == int64(0):
			return Lost
		case results[i] == int64(0):
			return NotInFlight
		case result == int64(-1):
			return CapacityFreedLate
		default:
			return CapacityExceeded
		}
	}
	if wire.Equal(records(got.Value), records(expected.Value)) {
		return NoOrder
	}
	return nameOfPoll(prefix, got, expected)
}

func settled(taken any) []any {
	fields, _ := taken.(map[string]any)
	results, _ := fields["settled"].([]any)
	return results
}

func nameOfJoin(got, expected any) string {
	g, _ := got.([]any)
	e, _ := expected.([]any)
	switch {
	case len(without(g, e)) > 0:
		return TwoOwners
	case len(without(e, g)) > 0:
		return NoOwner
	}
	return NoOrder
}

// records returns the records of a result as a list. It leaves out the fields that poll does not
// return.
func records(value any) []any {
	switch value := value.(type) {
	case []any:
		return value
	case nil:
		return nil
	case map[string]any:
		if taken, is := value["records"].([]any); is {
			list := make([]any, len(taken))
			for i, record := range taken {
				fields, _ := record.(map[string]any)
				fields = maps.Clone(fields)
				delete(fields, "attempt")
				delete(fields, "delivery")
				delete(fields, "attributes")
				list[i] = fields
			}
			return list
		}
	}
	return []any{value}
}

// without returns the elements of a that b lacks.
func without(a, b []any) []any {
	return slices.DeleteFunc(slices.Clone(a), func(v any) bool {
		return slices.ContainsFunc(b, func(other any) bool { return wire.Equal(v, other) })
	})
}
