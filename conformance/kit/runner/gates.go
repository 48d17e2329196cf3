package runner

import (
	"context"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// usesGates reports whether the case runs on pub-sub's threads, where a wrong broker makes the adapter wait.
func usesGates(c *corpus.Case) bool { return slices.Contains(c.Needs, surface.PubSubThreads) }

// A Handled has the calls that a subscription's handler had got when a step reached ended.
type Handled struct {
	Query corpus.Call // of calls_of
	Calls any         // its result
}

// maxWatched limits the subscriptions that are queried after a step reached. A case may have 70.
const maxWatched = 4

// doAndWatch sends a sequential case, with calls_of after each step reached. The response has only the results of the
// case's steps; the others are in the map, by the index of that step. Repeating the case only after a failure would
// wait again, and a race might end differently.
func (s *Session) doAndWatch(
	ctx context.Context, c *corpus.Case, r adapter.Request,
) (adapter.Response, map[int][]Handled, error) {
	if !usesGates(c) || len(r.Threads) == 0 {
		response, err := s.adapter.Do(ctx, r)
		return response, nil, err
	}
	steps, handled := r.Threads[0], map[int][]Handled{}
	var calls []corpus.Call
	for i, step := range steps {
		calls = append(calls, step)
		if step.Op != "reached" {
			continue
		}
		for _, query := range queriesFor(step.Args[0], steps[:i]) {
			calls = append(calls, query)
			handled[i] = append(handled[i], Handled{Query: query})
		}
	}
	r.Threads = [][]corpus.Call{calls}
	response, err := s.adapter.Do(ctx, r)
	if err != nil || response.New != nil {
		return response, nil, err
	}
	rest, results := response.Results[0], make([]adapter.Result, len(steps))
	for i := range steps {
		results[i] = rest[0]
		for j := range handled[i] {
			handled[i][j].Calls = s.surface.Profiles.Comparable(corpus.CallsOf, rest[1+j].Value)
		}
		rest = rest[1+len(handled[i]):]
	}
	response.Results[0] = results
	return response, handled, nil
}

// queriesFor returns calls_of for the subscriptions that the steps create. Those whose rules have the gate come first.
func queriesFor(gate any, steps []corpus.Call) []corpus.Call {
	var withGate, others []corpus.Call
	for _, step := range steps {
		if step.Op != "subscribe" {
			continue
		}
		query := corpus.Call{Op: corpus.CallsOf, Args: step.Args[:2]}
		if slices.Contains(gatesIn("gate", step.Args), gate) {
			withGate = append(withGate, query)
		} else {
			others = append(others, query)
		}
	}
	var queries []corpus.Call
	for _, query := range append(withGate, others...) {
		isSame := func(other corpus.Call) bool { return wire.Equal(other.Args, query.Args) }
		if len(queries) < maxWatched && !slices.ContainsFunc(queries, isSame) {
			queries = append(queries, query)
		}
	}
	return queries
}

// gatesIn returns the gates for which the rules in a value call the operation.
func gatesIn(op string, value any) (gates []any) {
	switch value := value.(type) {
	case map[string]any:
		return gatesIn(op, value["do"])
	case []any:
		for _, item := range value {
			if call, _ := item.([]any); len(call) == 2 && call[0] == op {
				gates = append(gates, call[1])
			}
			gates = append(gates, gatesIn(op, item)...)
		}
	}
	return gates
}

// withOpenGates returns the steps, followed by open for each gate of a handler that they leave closed.
func withOpenGates(steps []corpus.Step) []corpus.Step {
	var calls []any
	for _, step := range steps {
		calls = append(calls, step.Call.Value())
	}
	steps, opened := slices.Clone(steps), gatesIn("open", calls)
	for _, gate := range gatesIn("gate", calls) {
		if !slices.Contains(opened, gate) {
			opened = append(opened, gate)
			steps = append(steps, corpus.Step{Call: corpus.Call{Op: "open", Args: []any{gate}}})
		}
	}
	return steps
}
