package lanes_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// The limits of the kit and of PROTOCOL.md.
const (
	caseTimeout = 30 * time.Second
	waitTimeout = 8 * time.Second
)

// An inProcess is the adapter for the brokers of one design.
type inProcess struct{ design }

func (inProcess) Hello() adapter.Hello {
	return adapter.Hello{Systems: []string{"pubsub"}, Features: []string{surface.PubSubThreads}}
}

func (inProcess) Probe(context.Context) error { return nil }
func (inProcess) Close(context.Context) error { return nil }
func (inProcess) Stderr() string              { return "" }

func (a inProcess) Do(_ context.Context, r adapter.Request) (adapter.Response, error) {
	s := &stage{broker: newBroker(a.design), began: time.Now(), calls: map[[2]any][]any{}, gates: map[any]*gate{}}
	var threads sync.WaitGroup
	defer s.broker.workers.Wait()
	defer threads.Wait()
	defer close(s.broker.isClosed)
	done := make(chan adapter.Response, 1)
	threads.Go(func() { done <- s.answer(r) })
	select {
	case response := <-done:
		return response, nil
	case <-time.After(caseTimeout):
		return adapter.Response{}, &adapter.Timeout{After: caseTimeout}
	}
}

// A stage has the broker, the gates and the handlers' calls of one request.
type stage struct {
	broker *broker
	began  time.Time

	mu    sync.Mutex // guards the rest, and the rules of handlers
	calls map[[2]any][]any
	gates map[any]*gate
}

type gate struct {
	arrivals int64
	opened   chan struct{}
}

func (s *stage) answer(r adapter.Request) (response adapter.Response) {
	if len(r.Before) > 0 {
		response.Results = append(response.Results, s.performAll(r.Before))
	}
	results := make([][]adapter.Result, len(r.Threads))
	var threads sync.WaitGroup
	for i, calls := range r.Threads {
		threads.Go(func() { results[i] = s.performAll(calls) })
	}
	threads.Wait()
	response.Results = append(response.Results, results...)
	return response
}

func (s *stage) performAll(calls []corpus.Call) (results []adapter.Result) {
	for _, c := range calls {
		time.Sleep(time.Nanosecond) // otherwise the call would overlap the previous call of its thread
		at := &adapter.Span{Call: int64(time.Since(s.began))}
		time.Sleep(instant) // so that the calls of threads overlap
		value := s.perform(c.Op, c.Args)
		at.Return = int64(time.Since(s.began))
		results = append(results, adapter.Result{Value: value, At: at})
	}
	return results
}

func (s *stage) perform(op string, args []any) any {
	b := s.broker
	text := func(i int) string { return args[i].(string) }
	switch op {
	case "create_topic":
		return b.createTopic(text(0))
	case "publish":
		return b.publish(text(0), text(1))
	case "subscribe":
		b.subscribe(text(0), text(1), s.handler([2]any(args), args[2].([]any)))
	case "unsubscribe":
		return b.unsubscribe(text(0), text(1))
	case "seek":
		return b.seek(text(0), text(1), args[2].(int64))
	case "offset":
		return b.offset(text(0), text(1))
	case "drain":
		b.drain()
		return int64(0)
	case "calls_of":
		s.mu.Lock()
		defer s.mu.Unlock()
		return append([]any{}, s.calls[[2]any(args)]...)
	case "gate":
		select {
		case <-s.arrive(args[0], 1).opened:
		case <-b.isClosed:
		}
	case "open":
		close(s.arrive(args[0], 0).opened)
	case "reached":
		return s.reached(args[0], args[1].(int64))
	}
	return nil
}

// arrive adds arrivals to a gate, and returns its state.
func (s *stage) arrive(name any, arrivals int64) gate {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.gates[name] == nil {
		s.gates[name] = &gate{opened: make(chan struct{})}
	}
	s.gates[name].arrivals += arrivals
	return *s.gates[name]
}

func (s *stage) reached(name any, count int64) any {
	for began := time.Now(); s.arrive(name, 0).arrivals < count; time.Sleep(waitTimeout / 20) {
		if time.Since(began) > waitTimeout {
			return "the adapter has waited in vain"
		}
		s.broker.drain()
	}
	return nil
}

func (s *stage) handler(subscription [2]any, given []any) func(int64, string) error {
	var rules []map[string]any
	for _, rule := range given {
		rules = append(rules, maps.Clone(rule.(map[string]any)))
	}
	choose := func(offset int64, payload string) map[string]any {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.calls[subscription] = append(s.calls[subscription], []any{offset, payload})
		i := slices.IndexFunc(rules, func(rule map[string]any) bool {
			return (rule["match"] == nil || rule["match"] == payload) && rule["times"] != int64(0)
		})
		if i < 0 {
			return nil
		}
		if times, is := rules[i]["times"].(int64); is {
			rules[i]["times"] = times - 1
		}
		return maps.Clone(rules[i])
	}
	return func(offset int64, payload string) error {
		rule := choose(offset, payload)
		steps, _ := rule["do"].([]any)
		for _, step := range steps {
			s.perform(step.([]any)[0].(string), step.([]any)[1:])
		}
		return map[any]error{false: errors.New("the handler refuses"), "throw": errThrown}[rule["ret"]]
	}
}
