package main

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker/pubsub"
)

// A rule says what a handler does with some messages.
type rule struct {
	Match *string // nil matches every payload
	Times int     // 0 is no limit
	Do    []any   // calls
	Ret   any     // nil for true
}

func (r rule) acts(payload string, used int) bool {
	return (r.Match == nil || *r.Match == payload) && (r.Times == 0 || used < r.Times)
}

var errRefused = errors.New("the handler refuses")

// end returns the result of the handler: nil to confirm the message, or an error. It panics
// if the rule says "throw".
func (r rule) end() error {
	switch r.Ret {
	case false:
		return errRefused
	case "throw":
		panic("the handler throws")
	}
	return nil
}

// A record has the calls of handlers or of filters, by topic and name.
type record struct {
	mu    sync.Mutex // lanes and pool run handlers at the same time
	calls map[[2]string][]received
}

// received is the offset, payload and attempt of a message.
type received = []any

func (r *record) add(m pubsub.Message, name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := [2]string{m.Topic, name}
	r.calls[key] = append(r.calls[key], received{m.Offset, m.Payload, int64(m.Attempt)})
}

func (r *record) of(topic, name string) ([]received, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.calls[[2]string{topic, name}]), nil
}

// handler returns a handler that applies the first rule that matches, and confirms if
// there is none. It ignores errors of the calls in a rule. Once the case is over, it only
// confirms, because Close delivers the messages that wait.
func (r *record) handler(over context.Context, call func(op string, args []any), name string, rules []rule) pubsub.Handler {
	used := make([]int, len(rules)) // needs no lock, because a subscription runs one call at a time (PS-10)
	return func(_ context.Context, m pubsub.Message) error {
		r.add(m, name)
		for i, rule := range rules {
			if over.Err() != nil || !rule.acts(m.Payload, used[i]) {
				continue
			}
			used[i]++
			for _, c := range rule.Do {
				opAndArgs := c.([]any)
				call(opAndArgs[0].(string), opAndArgs[1:])
			}
			if over.Err() == nil { // the end of the case opens the gates
				return rule.end()
			}
		}
		return nil
	}
}
