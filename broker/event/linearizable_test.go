package event

import (
	"reflect"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
)

// Several goroutines make calls at the same time. The results must equal the reference model's results for some order
// of the calls that respects their times: a call that ended before another began comes first (EB-15). `conform check`
// does the same on every surface.
func TestConcurrentCallsAreLinearizable(t *testing.T) {
	overlapping := 0
	seeds := uint64(400)
	if testing.Short() {
		seeds = 100
	}
	for seed := uint64(0); seed < seeds || overlapping == 0; seed++ { // a busy machine may run the threads in turn
		require.Less(t, seed, 20*seeds, "no calls overlapped, so the test proves nothing")
		script, err := history.Generate("event", seed, 4, 10)
		require.NoError(t, err)
		h := runScript(t, script)
		for i, op := range h.Ops {
			if i > 0 && op.Thread != h.Ops[i-1].Thread && op.From < h.Ops[i-1].To {
				overlapping++
			}
		}
		j, err := history.Judge(h, time.Minute)
		require.NoError(t, err)
		require.Equal(t, history.Linearizable, j.Verdict, "seed %d: %s\n%s", seed, j.Anomaly, j.Text())
	}
}

func runScript(t *testing.T, script history.Script) history.History {
	b := newBroker(t, int(script.New[0].(int64)))
	methods := gocall.Methods("event", b)
	now := newClock()
	// prepare converts the arguments now, so that the calls follow each other directly.
	prepare := func(thread int, list []corpus.Call) func() []history.Op {
		calls := make([]func() (reflect.Value, error), len(list))
		for i, call := range list {
			calls[i] = gocall.Prepare(methods[call.Op], call.Args)
		}
		ops := make([]history.Op, len(list))
		return func() []history.Op {
			for i, call := range calls {
				ops[i] = history.Op{Thread: thread, Call: list[i], From: now()}
				value, err := call()
				ops[i].To = now()
				ops[i].Error = gocall.KindOf(err)
				if err == nil {
					ops[i].Value = gocall.FromGo(value)
				}
			}
			return ops
		}
	}
	h := history.History{System: "event", New: script.New, Ops: prepare(0, script.Before)()}
	threads := make([][]history.Op, len(script.Threads))
	var wg sync.WaitGroup
	start := make(chan struct{})
	for i, list := range script.Threads {
		run := prepare(i+1, list)
		wg.Go(func() {
			<-start
			threads[i] = run()
		})
	}
	done := make(chan struct{})
	go func() {
		wg.Wait()
		close(done)
	}()
	close(start)
	contend(b, done)
	for _, ops := range threads {
		h.Ops = append(h.Ops, ops...)
	}
	require.NoError(t, b.check())
	return h
}

// contend locks and unlocks the topic until done. A call that wrongly releases
// the lock halfway is then likely to be interrupted there.
func contend(b *Broker, done chan struct{}) {
	for {
		select {
		case <-done:
			return
		default:
			if view, err := b.local.View("t"); err == nil {
				runtime.Gosched()
				view.Close()
			}
		}
	}
}
