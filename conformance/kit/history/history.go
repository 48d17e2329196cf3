// Package history decides whether a history of concurrent calls is linearizable: there
// must be an order of the calls in which the reference model returns the same results,
// and a call that returned before another began must come first (EB-15, MB-11, PS-21).
//
// [Generate] makes scripts. [Script.Request] asks an adapter to run one, and
// [Script.History] reads the answer. [Judge] searches for an order. [Encode] and
// [Decode] store a history as JSON.
package history

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Bounds of a history. The search for an order takes longer with more calls.
const (
	MaxThreads = 8
	MaxCalls   = 200 // of all threads together
)

// Systems lists the systems that have random histories. The others have none, because calls of
// assign share no state, and handlers of pubsub run between the recorded calls.
var Systems = []string{"event", "message"}

// Clauses maps each of the Systems to the clause that demands linearizable calls.
var Clauses = map[string]string{"event": "EB-15", "message": "MB-11"}

// A Script says which calls to make on one broker.
type Script struct {
	System  string
	New     []any
	Options map[string]any
	Before  []corpus.Call   // made first, one after the other
	Threads [][]corpus.Call // then made at the same time, a thread each
}

// A History is a script with the results. The calls of a thread are in order.
type History struct {
	System  string
	New     []any
	Options map[string]any
	Ops     []Op
}

// An Op is one call and its result.
type Op struct {
	Thread   int // from 1; 0 for the calls before the threads
	Call     corpus.Call
	From, To int64  // times of the call and of its return, in nanoseconds
	Value    any    // a value of package wire
	Error    string // the kind of error, or the native type if it has no kind; "" if the call succeeded
}

// ErrUntimed says that the adapter did not record the times of calls.
var ErrUntimed = errors.New(`the adapter returns no times of calls: it must record them, or declare "serial": true`)

// Check returns an error unless [Judge] can judge the histories of the script.
func (s Script) Check() error { return checkCalls(s.System, slices.Concat(s.lists()...)...) }

// checkCalls returns an error unless the system has histories that allow these calls.
func checkCalls(system string, calls ...corpus.Call) error {
	if slices.Contains(Systems, system) {
		return nil
	}
	if system != "pubsub" {
		return errors.New("there are no histories of " + system)
	}
	return checkPubSub(calls)
}

// Request returns the request that runs the script.
func (s Script) Request(id int64) adapter.Request {
	return adapter.Request{ID: id, System: s.System, New: corpus.Constructor(s.New, s.Options).Args, Record: true, Before: s.Before, Threads: s.Threads}
}

// Profile returns the profile that the calls belong to.
func (s Script) Profile() profile.Profile {
	c := corpus.Case{System: s.System, New: s.New, Options: s.Options, Threads: s.lists()}
	return c.FindProfile()
}

// Profile returns the profile that the calls belong to.
func (h History) Profile() profile.Profile {
	s := Script{System: h.System, New: h.New, Options: h.Options}
	for _, op := range h.Ops {
		s.Before = append(s.Before, op.Call)
	}
	return s.Profile()
}

// For returns the script without the calls and options of calls that need other features.
func (s Script) For(features []string) Script {
	lists := s.lists()
	for i, calls := range lists {
		var possible []corpus.Call
		for _, call := range calls {
			op, _ := surface.FindOperation(s.System, call.Op)
			call = withoutOptions(op, call, features)
			if containsAll(features, op.Features(call.Args)) {
				possible = append(possible, call)
			}
		}
		lists[i] = possible
	}
	s.Before, s.Threads = lists[0], lists[1:]
	return s
}

// withoutOptions removes the options and the last argument of a call if they need other features.
func withoutOptions(op surface.Operation, call corpus.Call, features []string) corpus.Call {
	var args []any
	for i, p := range op.Given(call.Args) {
		isExtra := i >= surface.Required(op.Params)
		if !isExtra || !p.IsFeature() || slices.Contains(features, p.Name) {
			args = append(args, onlyWith(features, p.Type, call.Args[i]))
		}
	}
	return corpus.Call{Op: call.Op, Args: args}
}

// onlyWith returns the value without the options that need other features, also in the records of a batch.
func onlyWith(features []string, t surface.Type, value any) any {
	switch t := t.(type) {
	case surface.List:
		list := slices.Clone(value.([]any))
		for i := range list {
			list[i] = onlyWith(features, t.Of, list[i])
		}
		return list
	case *surface.Options:
		given := maps.Clone(value.(map[string]any))
		maps.DeleteFunc(given, func(name string, option any) bool {
			return !containsAll(features, t.Features(map[string]any{"time": given["time"], name: option}))
		})
		return given
	}
	return value
}

func containsAll(features, needed []string) bool {
	return !slices.ContainsFunc(needed, func(feature string) bool { return !slices.Contains(features, feature) })
}

func (s Script) lists() [][]corpus.Call { return append([][]corpus.Call{s.Before}, s.Threads...) }

// History reads the answer to a Request. natives maps a kind of error to the native
// type. The only error is [ErrUntimed].
func (s Script) History(r adapter.Response, natives map[string]string) (History, error) {
	h := History{System: s.System, New: s.New, Options: s.Options}
	results := r.Results
	if len(s.Before) == 0 { // then the request has no "before", so the answer has no results for it
		results = append([][]adapter.Result{nil}, results...)
	}
	for thread, calls := range s.lists() {
		for i, call := range calls {
			op := Op{Thread: thread, Call: call}
			op.take(results[thread][i], natives)
			if at := results[thread][i].At; at != nil {
				op.From, op.To = at.Call, at.Return
			} else if thread > 0 {
				return h, ErrUntimed
			}
			h.Ops = append(h.Ops, op)
		}
	}
	h.order(len(s.Before))
	return h, nil
}

// take sets the result of the call.
func (o *Op) take(r adapter.Result, natives map[string]string) {
	o.Value, o.Error = r.Value, r.Error
	if odd, is := r.Value.(adapter.Unreadable); is && r.Error == "" {
		o.Value, o.Error = nil, "a value that no call returns: "+string(odd)
	}
	for kind, name := range natives {
		if r.Error != "" && r.Error == name {
			o.Error = kind
		}
	}
}

// order gives times to the calls before the threads, which were made one after the other.
func (h *History) order(before int) {
	first := int64(0)
	for i, op := range h.Ops[before:] {
		if i == 0 || op.From < first {
			first = op.From
		}
	}
	for i := range before {
		at := first - 2*int64(before-i)
		h.Ops[i].From, h.Ops[i].To = at, at+1
	}
}

// Overlapping returns the number of calls that were running while another thread made one.
func (h History) Overlapping() (n int) {
	for _, op := range h.Ops {
		if slices.ContainsFunc(h.Ops, op.overlaps) {
			n++
		}
	}
	return n
}

func (o Op) overlaps(other Op) bool {
	return o.Thread != other.Thread && o.From < other.To && other.From < o.To
}

// String returns the call and its result on one line.
func (o Op) String() string { return o.Call.String() + " → " + o.outcome() }

func (o Op) outcome() string {
	if o.Error != "" {
		return o.Error
	}
	return wire.Format(o.Value)
}

// topic returns the topic of the call.
func (o Op) topic() string {
	if len(o.Call.Args) == 0 {
		return ""
	}
	return wire.Format(o.Call.Args[0])
}

// begin makes a broker of the reference model.
func (h History) begin() (model.Branching, error) {
	m, err := model.New(h.System, h.New, h.Options)
	if err != nil {
		return nil, err
	}
	branching, ok := m.(model.Branching)
	if !ok {
		return nil, fmt.Errorf("there are no histories of the system %q", h.System)
	}
	return branching, nil
}
