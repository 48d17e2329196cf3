//go:build linux

package outage

import (
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/stretchr/testify/require"
)

// checkHistory records the next history, and requires that it is linearizable. It calls
// meanwhile when the clients are at work. If the judge cannot decide, it returns no calls, so the history counts no hit.
func (r *rig) checkHistory(meanwhile func()) []history.Op {
	r.seed++
	system := []string{"event", "event", "message", "event", "event"}[r.seed%5]
	script, err := history.Generate(system, firstSeed+r.seed, clients, history.MaxCalls/clients)
	require.NoError(r.t, err)
	// Each client has its own connection, so the calls for watching need not be linearizable.
	script = script.For(slices.DeleteFunc(slices.Clone(surface.Features), func(f string) bool { return slices.Contains(surface.Watching, f) }))
	for _, call := range slices.Concat(script.Before, slices.Concat(script.Threads...)) {
		if call.Op == "join_with" { // an outage moves the deadline of a hand-over (CL-06), but the model has no outages
			delete(call.Args[3].(map[string]any), "hand_over")
		}
	}

	require.NoError(r.t, whenAccepted(func() error {
		return natscluster.Reset(r.t.Context(), r.URL(), historyLog, natscluster.Security{})
	}))
	require.NoError(r.t, atOnce(clients, func(i int) error {
		return r.remote(i, "Connect", Connection{i, r.URL(), historyLog, system, int(script.New[0].(int64)), time.Hour}, nil)
	}))
	h := history.History{System: system, New: script.New, Ops: r.record(script, meanwhile)}
	require.NoError(r.t, atOnce(clients, func(i int) error { return r.remote(i, "Close", i, nil) }))

	judgement, err := history.Judge(h, longTimeout)
	require.NoError(r.t, err)
	switch judgement.Verdict {
	case history.Illegal:
		r.t.Log(judgement.Text())
	case history.Unknown: // an outage makes all calls overlap, so about one search in a hundred takes very long
		r.unknown++
		require.LessOrEqual(r.t, r.unknown, 3+r.seed/50, "the judge cannot decide too many of %d histories", r.seed)
		return nil
	}
	require.Equal(r.t, history.Linearizable, judgement.Verdict, "history %d", r.seed)
	return h.Ops
}

func (r *rig) record(script history.Script, meanwhile func()) []history.Op {
	var ops [clients][]history.Op
	for _, call := range script.Before {
		ops[0] = append(ops[0], r.call(0, call))
	}
	var threads sync.WaitGroup
	var begun atomic.Int64
	busy := make(chan struct{})
	for i, calls := range script.Threads {
		threads.Go(func() {
			for _, call := range calls {
				if begun.Add(1) == 2*clients {
					close(busy)
				}
				op := r.call(i, call)
				ops[i] = append(ops[i], op)
				if time.Duration(op.To-op.From) >= longTimeout {
					break // the call has timed out, and the next ones would take as long
				}
			}
		})
	}
	select {
	case <-busy:
	case <-time.After(longTimeout):
		r.t.Fatal("the first calls of the history do not return")
	}
	meanwhile()
	threads.Wait()
	return slices.Concat(ops[:]...)
}

// call makes a call in the process of the client. If the process fails, the result is an error
// that no history may have.
func (r *rig) call(client int, call corpus.Call) history.Op {
	var result Result
	args, encoding := wire.Encode(call.Args)
	calling := r.remote(client, "Call", Call{client, call.Op, args}, &result)
	value, decoding := wire.Decode(result.Value)
	if err := errors.Join(encoding, calling, decoding); err != nil {
		result.Error = err.Error()
	}
	return history.Op{Thread: client + 1, Call: call, From: result.From, To: result.To, Value: value, Error: result.Error}
}

// remote calls a method of Clients in the process of the client.
func (r *rig) remote(client int, method string, args, result any) error {
	return r.remotes[client%processes].Call("Clients."+method, args, result)
}

// atOnce calls do with 0 to n-1, each in a goroutine.
func atOnce(n int, do func(i int) error) error {
	errs := make([]error, n)
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() { errs[i] = do(i) })
	}
	all.Wait()
	return errors.Join(errs...)
}
