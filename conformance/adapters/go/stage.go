package main

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// A stage has the services, loops, gates and notes of one case.
type stage struct {
	broker   func() *event.Broker // returns the connection for a step
	plain    map[string]any       // the other operations of the system
	gates    map[string]any       // the operations of gates
	threads  sync.WaitGroup
	handlers atomic.Int64    // how many are running; Stop does not wait for overdue ones
	over     context.Context // ends with the case
	end      context.CancelFunc

	mu       sync.Mutex // guards everything below
	services map[string]*event.Service
	loops    map[string]context.CancelFunc
	handled  map[string][]*event.HeldRecord
	notes    map[string][]any
}

// A scope says where a step runs: in a handler, in a callback, or outside.
type scope struct {
	ctx      context.Context
	record   *event.HeldRecord
	batch    event.Batch // of the record, in a handler of batches
	argument any

	returnsError bool // the rule runs as the handler of a service
}

// withServices returns the system event with the given operations and the operations of services.
func withServices(b func() *event.Broker, operations map[string]any) system {
	s := &stage{broker: b, plain: operations, services: map[string]*event.Service{}, loops: map[string]context.CancelFunc{},
		handled: map[string][]*event.HeldRecord{}, notes: map[string][]any{}}
	s.over, s.end = context.WithCancel(context.Background())
	s.gates = gateOperations(s.over)
	return system{operations: s.operations(scope{ctx: context.Background()}), close: s.close}
}

// close opens all gates and ends all loops and services, so that nothing is logged into the next case.
func (s *stage) close() error {
	s.end()
	s.mu.Lock()
	services := maps.Clone(s.services)
	s.mu.Unlock()
	for _, service := range services {
		service.Stop(context.Background())
	}
	s.threads.Wait()
	if err := eventually(&s.mu, func() bool { return s.handlers.Load() == 0 }); err != nil {
		return err
	}
	failed := 0
	for _, service := range services {
		if service.Wait(context.Background()) != nil {
			failed++
		}
	}
	return logged.await("service ended", failed) // it may come after Stop and Wait have returned
}

func (s *stage) operations(in scope) map[string]any {
	operations := s.serviceOperations(in)
	maps.Copy(operations, s.plain)
	maps.Copy(operations, s.gates)
	maps.Copy(operations, map[string]any{
		"argument": func() (any, error) { return in.argument, nil },
		"progress": s.progress,
		"causes":   s.causes,
		"handled":  s.handledBy,
		"until": func(step []any, value *bool) error {
			return eventually(new(sync.Mutex), func() bool {
				got, ok := s.perform(in, step)["ok"]
				if value == nil {
					return ok && got == nil
				}
				return ok && got == *value
			})
		},
		"start": func(step []any) error {
			s.threads.Go(func() { s.perform(scope{ctx: context.Background()}, step) })
			return nil
		},
		"note": func(list string, step []any) error {
			note := []any{step[0], s.perform(in, step)}
			s.mu.Lock()
			defer s.mu.Unlock()
			s.notes[list] = append(s.notes[list], note)
			return nil
		},
		"notes": func(list string, count int) (notes []any, _ error) {
			_ = eventually(&s.mu, func() bool { notes = slices.Clone(s.notes[list]); return len(notes) >= count })
			return notes, nil
		},
		"log": logged.atLeast,
	})
	return operations
}

// perform makes a step, and returns its result for the response.
func (s *stage) perform(in scope, step []any) map[string]any {
	return result(gocall.Prepare(s.operations(in)[step[0].(string)], step[1:])())
}

func (s *stage) handledBy(name string) (calls [][]any, _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	byPartition := func(a, b *event.HeldRecord) int { return cmp.Compare(a.Partition, b.Partition) }
	for _, r := range slices.SortedStableFunc(slices.Values(s.handled[name]), byPartition) {
		calls = append(calls, []any{r.Partition, r.Offset, r.Payload, r.Attempt})
	}
	return calls, nil
}

type progress struct {
	Members    int
	Partitions [][]any
}

func (s *stage) progress(topic, group string) (p progress, _ error) {
	description, err := s.broker().Describe(topic)
	for _, g := range description.Groups {
		if g.Name != group {
			continue
		}
		p.Members = len(g.Members)
		for _, partition := range g.Partitions {
			p.Partitions = append(p.Partitions, []any{partition.Committed, partition.Attempts, partition.DeadLetters})
		}
	}
	return p, err
}

func (s *stage) causes(topic, group string) (list [][]any, _ error) {
	failures, err := s.broker().Failures(topic, group)
	for _, f := range failures {
		if f.Reason == thrownBy(f.Record.Payload, f.Record.Attempt).Error() {
			f.Reason = "threw " + f.Reason
		}
		list = append(list, []any{f.Record.Partition, f.Record.Offset, f.Reason, f.Member})
	}
	return list, err
}

// waitTimeout is how long the adapter waits for something that a case expects.
const waitTimeout = 8 * time.Second

// eventually waits until the condition holds. It calls it with the lock.
func eventually(lock sync.Locker, condition func() bool) error {
	for began := time.Now(); time.Since(began) < waitTimeout; time.Sleep(time.Millisecond) {
		lock.Lock()
		holds := condition()
		lock.Unlock()
		if holds {
			return nil
		}
	}
	return gocall.Misuse("the adapter has waited in vain")
}
