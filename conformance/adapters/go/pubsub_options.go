package main

import (
	"context"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/pubsub"
)

type pubsubOptions struct {
	Dispatcher          *string
	Workers, MaxPayload int
	BlockTimeout        time.Duration
	MaxAttempts         *int // 0 for no limit
	Binary              bool
}

type topicOptions struct{ Retain int }

type subscribeOptions struct {
	Group, Policy *string
	Filter        *filter
}

func (o pubsubOptions) native() pubsub.Options {
	options := pubsub.Options{
		Workers: o.Workers, MaxPayload: o.MaxPayload, BlockTimeout: o.BlockTimeout, Binary: o.Binary,
	}
	options.Dispatcher = choose(o.Dispatcher, []string{"synchronous", "lanes", "pool"}, pubsub.Synchronous, pubsub.Lanes, pubsub.Pool)
	if o.MaxAttempts != nil {
		options.MaxAttempts = *o.MaxAttempts
		if *o.MaxAttempts == 0 {
			options.MaxAttempts = pubsub.NoLimit
		}
	}
	return options
}

// native returns the options. Their filter first passes each message to observe, and lets all pass once the case is over.
func (o subscribeOptions) native(over context.Context, observe func(pubsub.Message)) (with []pubsub.SubscribeOption) {
	if o.Group != nil {
		with = append(with, pubsub.InGroup(*o.Group))
	}
	if o.Filter != nil {
		with = append(with, pubsub.Where(func(m pubsub.Message) bool {
			observe(m)
			return over.Err() != nil || o.Filter.lets(m)
		}))
	}
	if o.Policy != nil {
		words := []string{"keep", "drop", "disconnect", "block"}
		with = append(with, pubsub.WithPolicy(choose(o.Policy, words, pubsub.Keep, pubsub.Drop, pubsub.Disconnect, pubsub.Block)))
	}
	return with
}

// choose returns the value at the index of the word. For nil it returns the zero value, and
// for an unknown word -1, which the broker must refuse.
func choose[T ~int](word *string, words []string, values ...T) T {
	if word == nil {
		return 0
	}
	if i := slices.Index(words, *word); i >= 0 {
		return values[i]
	}
	return -1
}

// A filter accepts the payloads in Pass, and panics for those in Throw.
type filter struct{ Pass, Throw []string }

func (f *filter) lets(m pubsub.Message) bool {
	if slices.Contains(f.Throw, m.Payload) {
		panic("the filter throws")
	}
	return slices.Contains(f.Pass, m.Payload)
}
