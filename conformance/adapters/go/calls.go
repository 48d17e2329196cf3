package main

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/cabi/overlap"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// inTurn makes all calls one after the other.
func inTurn(s system, threads []any) []any {
	results := make([]any, len(threads))
	for i, calls := range threads {
		results[i] = s.perform(calls.([]any))
	}
	return results
}

func (s system) perform(calls []any) []any {
	results := make([]any, len(calls))
	for i, call := range s.prepareAll(calls) {
		value, err := call()
		results[i] = result(value, err)
		if value.Kind() == reflect.Slice && slices.Contains(ownedLists, calls[i].([]any)[0]) {
			value.Clear()
		}
	}
	return results
}

// ownedLists are the operations of the cores whose results belong to the caller (EB-16, MB-10).
var ownedLists = []any{"join", "poll", "dead_letters"}

// atOnce makes the calls of each thread in a goroutine, and counts calls that overlap.
func atOnce(s system, threads []any) (results []any, met int64, _ error) {
	if s.elsewhere != nil {
		return s.elsewhere(threads)
	}
	results = make([]any, len(threads))
	var meter overlap.Meter
	var wg sync.WaitGroup
	start := make(chan struct{})
	for i, calls := range threads {
		calls := s.prepareAll(calls.([]any)) // before the start, so that the thread then only makes calls
		wg.Go(func() { <-start; results[i] = timed(&meter, processClock, calls) })
	}
	close(start)
	wg.Wait()
	return results, meter.Met(), nil
}

func (s system) prepareAll(calls []any) []func() (reflect.Value, error) {
	list := make([]func() (reflect.Value, error), len(calls))
	for i, c := range calls {
		opAndArgs := c.([]any)
		list[i] = s.prepare(opAndArgs[0].(string), opAndArgs[1:])
	}
	return list
}

// timed makes calls and records their times.
func timed(meter *overlap.Meter, clock func() int64, calls []func() (reflect.Value, error)) []any {
	results := make([]any, len(calls))
	for i, call := range calls {
		from := clock()
		meter.Enter()
		value, err := call()
		meter.Leave()
		to := clock()
		result := result(value, err)
		result["at"] = []any{from, to}
		results[i] = result
		runtime.Gosched() // otherwise a thread may finish before the next one begins
	}
	return results
}

// result returns the result of a call for the response.
func result(value reflect.Value, err error) map[string]any {
	if err != nil {
		return failure(err)
	}
	return map[string]any{"ok": gocall.FromGo(value)}
}

var sentinels = map[string]error{
	"broker.ErrInvalidArgument": broker.ErrInvalidArgument, "broker.ErrClosed": broker.ErrClosed, "broker.ErrTimedOut": broker.ErrTimedOut, "broker.ErrFull": broker.ErrFull,
}

func failure(err error) map[string]any {
	name := fmt.Sprintf("%T", err)
	for is, sentinel := range sentinels {
		if errors.Is(err, sentinel) {
			name = is
		}
	}
	return map[string]any{"error": name, "message": err.Error()}
}
