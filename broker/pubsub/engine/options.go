package engine

import (
	"cmp"
	"math"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// Limits and defaults of the options.
const (
	DefaultMaxAttempts  = 3              // attempts per message
	NoLimit             = math.MaxInt32  // a message is offered until it is confirmed; also the maximum of MaxAttempts
	DefaultWorkers      = 4              // threads of a pool
	MaxWorkers          = 1024           // threads of a pool
	DefaultBlockTimeout = time.Second    // how long a publish waits for subscriptions with the policy Block
	MaxTimeout          = 24 * time.Hour // timeout of a handler or a publisher
	MaxRetain           = math.MaxInt32  // messages of a topic
)

// A Dispatcher decides which threads run the handlers.
type Dispatcher int

// The dispatchers.
const (
	Synchronous Dispatcher = iota // the thread that drains
	Lanes                         // one worker per subscription
	Pool                          // a fixed number of workers for all subscriptions
)

// A Policy decides what happens if a subscription's next message is no longer among the last messages that its topic
// retains.
type Policy int

// The policies.
const (
	Keep       Policy = iota // the topic keeps the messages until the subscription has processed them
	Drop                     // the subscription skips and counts the oldest messages
	Disconnect               // the subscription ends, and its Status has the reason
	Block                    // publishers wait for the subscription
)

// An Outcome is the result of a handler.
type Outcome int

// The outcomes.
const (
	Confirmed Outcome = iota // the handler processed the message
	Failed                   // the handler failed; the message is offered again or becomes a dead letter
	Filtered                 // the filter of the subscription skipped the message

	// NotCalled says that the host has not called the handler, usually because the subscription has ended since the
	// delivery was taken. No attempt counts, and a group's next member gets the message. If the subscription still
	// exists, it gets the message again as after a failure.
	NotCalled
)

// Options of an engine. The zero value has the defaults. Options of package
// pubsub has the same fields and describes them.
type Options struct {
	Dispatcher     Dispatcher
	Workers        int
	HandlerTimeout time.Duration
	MaxAttempts    int
	BlockTimeout   time.Duration
	MaxPayload     int
	Binary         bool
	Journal        Journal
}

// TopicOptions are the options of a topic. The zero value has the defaults.
type TopicOptions struct {
	Retain int // keep the last n messages, and those that a subscription holds; 0 keeps all
}

// SubscribeOptions are the options of a subscription. The zero value has the
// defaults.
type SubscribeOptions struct {
	Group    *string // name of the group that the subscription joins; nil for none
	Filtered bool    // whether the host has a filter for it; not allowed in a group
	Policy   Policy  // must be the same for all members of a group
}

// Check validates the options as [New] does, for example before opening a
// journal.
func (o Options) Check() error { return o.check() }

// check validates the options and sets the defaults.
func (o *Options) check() error {
	if err := checkChoice("dispatcher", int(o.Dispatcher), "synchronous", "lanes", "pool"); err != nil {
		return err
	}
	if err := o.checkPool(); err != nil {
		return err
	}
	if err := broker.CheckRange("max_attempts", o.MaxAttempts, 0, NoLimit); err != nil {
		return err
	}
	if err := checkTimeout("block_timeout", o.BlockTimeout); err != nil {
		return err
	}
	o.MaxAttempts = cmp.Or(o.MaxAttempts, DefaultMaxAttempts)
	o.BlockTimeout = cmp.Or(o.BlockTimeout, DefaultBlockTimeout)
	_, err := o.limits()
	return err
}

func (o *Options) limits() (broker.Limits, error) {
	return broker.NewLimits(broker.Options{MaxPayload: o.MaxPayload, Binary: o.Binary}.Widened())
}

func (o *Options) checkPool() error {
	if o.Dispatcher != Pool {
		return o.checkNoPool()
	}
	if err := broker.CheckRange("workers", o.Workers, 0, MaxWorkers); err != nil {
		return err
	}
	o.Workers = cmp.Or(o.Workers, DefaultWorkers)
	return checkTimeout("handler_timeout", o.HandlerTimeout)
}

func (o *Options) checkNoPool() error {
	const reason = "is an option of the pool only"
	if o.Workers != 0 {
		return &broker.ArgumentError{Argument: "workers", Reason: reason}
	}
	if o.HandlerTimeout != 0 {
		return &broker.ArgumentError{Argument: "handler_timeout", Reason: reason}
	}
	return nil
}

func (o SubscribeOptions) check(dispatcher Dispatcher, limits broker.Limits) error {
	if o.Group != nil {
		if err := limits.CheckName("group", *o.Group); err != nil {
			return err
		}
	}
	if err := checkChoice("policy", int(o.Policy), "keep", "drop", "disconnect", "block"); err != nil {
		return err
	}
	if o.Group != nil && o.Filtered {
		return &broker.ArgumentError{Argument: "filter", Reason: "is not allowed in a group"}
	}
	if o.Policy == Block && dispatcher == Synchronous {
		return &broker.ArgumentError{Argument: "policy", Reason: "block needs the dispatcher lanes or pool"}
	}
	return nil
}

func checkChoice(argument string, value int, names ...string) error {
	if 0 <= value && value < len(names) {
		return nil
	}
	return &broker.ArgumentError{Argument: argument, Reason: "is none of " + strings.Join(names, ", ")}
}

func checkTimeout(argument string, value time.Duration) error {
	if value == 0 || (time.Millisecond <= value && value <= MaxTimeout) {
		return nil
	}
	return &broker.ArgumentError{
		Argument: argument,
		Reason:   value.String() + " is neither 0 nor from 1ms through " + MaxTimeout.String(),
	}
}
