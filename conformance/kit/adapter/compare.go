package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// requestOf returns the request for a check, which is written as JSON.
func requestOf(id int64, system, text string) Request {
	value, err := wire.Decode([]byte(text))
	if err != nil {
		panic(fmt.Sprintf("%v: %.200s", err, text))
	}
	list := value.([]any)
	r := Request{ID: id, System: system, New: list[0].([]any), Threads: [][]corpus.Call{{}}}
	for _, call := range list[1:] {
		nameAndArgs := call.([]any)
		r.Threads[0] = append(r.Threads[0], corpus.Call{Op: nameAndArgs[0].(string), Args: nameAndArgs[1:]})
	}
	return r
}

// requests returns the calls for each system of the adapter that has something to check.
func (c check) requests(hello Hello, number int) (requests []Request) {
	for _, system := range hello.Systems {
		if c.calls[system] != "" && (c.feature == "" || hello.Has(c.feature)) {
			requests = append(requests, requestOf(cmp.Or(c.id, int64(number)), system, c.calls[system]))
		}
	}
	return requests
}

// constructor returns the arguments and the options in New.
func (r Request) constructor() ([]any, map[string]any) {
	if n := len(r.New) - 1; n >= 0 {
		if options, ok := r.New[n].(map[string]any); ok {
			return r.New[:n], options
		}
	}
	return r.New, nil
}

// profile returns the profile of the calls, as if one thread made them.
func (r Request) profile() profile.Profile {
	args, options := r.constructor()
	tracker := profile.NewTracker(r.System, args, options, nil)
	for _, call := range slices.Concat(r.lists()...) {
		tracker.Add(call.Op, call.Args)
	}
	return tracker.Profile()
}

// another stands for the expected error if the model does not know the call. The adapter may
// return any type of error, except the one that it declares for invalid arguments.
const another = "an error of the adapter"

// compare sends a request, and returns an error for the first result that differs from the
// model's.
func (a *Adapter) compare(ctx context.Context, r Request, profiles profile.Selection) (Response, error) {
	response, err := a.Do(ctx, r)
	if err != nil {
		return response, err
	}
	native := a.hello.Errors[surface.InvalidArgument]
	args, options := r.constructor()
	m, err := model.New(r.System, args, options)
	made := Result{}
	if response.New != nil {
		made = *response.New
	}
	if err := differ("the constructor", resultOf(nil, err, native), made, native); err != nil || response.New != nil {
		return response, err
	}
	for thread, calls := range r.lists() {
		for i, call := range calls {
			value, err := m.Call(call.Op, call.Args)
			got := response.Results[thread][i]
			value, got.Value = profiles.Comparable(call.Op, value), profiles.Comparable(call.Op, got.Value)
			want := resultOf(value, err, native)
			if err := differ(r.System+": "+call.Op, want, got, native); err != nil {
				if agreeInCore(call.Op, want, got) {
					err = fmt.Errorf("%w; %w", err, errInExtension)
				}
				return response, err
			}
		}
	}
	return response, nil
}

var errInExtension = errors.New("the core's part of this result is right")

// agreeInCore reports whether two results differ only in the parts that an extension adds.
func agreeInCore(op string, want, got Result) bool {
	core := profile.Selection{profile.Core}
	return want.Error == got.Error && wire.Equal(core.Comparable(op, want.Value), core.Comparable(op, got.Value))
}

func resultOf(value any, err error, native string) Result {
	var invalid *model.InvalidArgument
	switch {
	case err == nil:
		return Result{Value: value}
	case errors.As(err, &invalid):
		return Result{Error: native}
	}
	return Result{Error: another}
}

// differ returns an error if the results differ. native is the declared type of error.
func differ(what string, want, got Result, native string) error {
	same := want.Error == got.Error && (want.Error != "" || wire.Equal(want.Value, got.Value))
	if want.Error == another {
		same = got.Error != "" && got.Error != native
	}
	if same {
		return nil
	}
	return fmt.Errorf("%s returned %.200s instead of %.200s", what, got.text(), want.text())
}

func (r Result) text() string {
	switch {
	case r.Message != "":
		return r.Error + ": " + r.Message
	case r.Error != "":
		return r.Error
	}
	return wire.Format(r.Value)
}

// compareThreads makes the same call in two threads at the same time, after it has been
// made once.
func (a *Adapter) compareThreads(ctx context.Context) error {
	system := a.hello.Systems[0]
	if a.hello.Has("event") { // its core has threads
		system = "event"
	} else if a.hello.Has("pubsub") && a.hello.Has(surface.PubSubThreads) {
		system = "pubsub"
	}
	r := requestOf(200, system, first[system])
	call := r.Threads[0][0]
	r.Record, r.Before = true, []corpus.Call{call}
	r.Threads = [][]corpus.Call{{call, call}, {call, call}}
	response, err := a.compare(ctx, r, nil)
	if err != nil {
		return err
	}
	for _, results := range response.Results[1:] {
		for _, result := range results {
			if result.At == nil {
				return errors.New(`a recorded call has no "at", or not a list of two times`)
			}
		}
		if results[0].At.Call == results[1].At.Return {
			return errors.New("two calls took no time, so the clock does not count nanoseconds")
		}
	}
	return nil
}
