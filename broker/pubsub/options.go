package pubsub

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Options of a broker. The zero value has the defaults.
type Options struct {
	// Dispatcher decides which goroutines call the handlers: [Synchronous] (the
	// default), [Lanes] or [Pool].
	Dispatcher Dispatcher

	// Workers is the number of goroutines of a [Pool], from 1 through 1,024. The
	// default, 0, means 4. With another dispatcher it must be 0.
	Workers int

	// HandlerTimeout is how long a call of a handler in a [Pool] may take, from
	// 1 ms through 24 h; after that, the attempt has failed. The default, 0,
	// means no limit. With another dispatcher it must be 0.
	HandlerTimeout time.Duration

	// MaxAttempts is how often a message is offered to a subscription before it
	// becomes a dead letter. The default, 0, means 3. [NoLimit] means forever.
	MaxAttempts int

	// BlockTimeout is how long [Broker.Publish] waits for a subscription with
	// the policy [Block], from 1 ms through 24 h. The default, 0, means 1 s.
	BlockTimeout time.Duration

	// MaxPayload is the maximum length of a payload in bytes, from 1 through
	// 1,048,576. The default, 0, means that maximum.
	MaxPayload int

	// Binary allows payloads of any bytes. By default they must be valid UTF-8, so that
	// programs in every language can read them as text.
	Binary bool

	// Journal keeps the broker's state, so that it survives a restart. Package
	// disk has one that uses a file. The broker closes it. The default is nil:
	// the state is only in memory.
	Journal engine.Journal
}

// NoLimit is the value of Options.MaxAttempts with which a message is offered
// until the handler confirms it.
const NoLimit = engine.NoLimit

// A Dispatcher decides which goroutines call the handlers: [Synchronous],
// [Lanes] or [Pool].
type Dispatcher = engine.Dispatcher

// The dispatchers.
const (
	Synchronous Dispatcher = engine.Synchronous // the goroutine that calls [Broker.Drain]
	Lanes       Dispatcher = engine.Lanes       // one goroutine per subscription
	Pool        Dispatcher = engine.Pool        // Options.Workers goroutines for all subscriptions
)

// A TopicOption is an option of [Broker.CreateTopic].
type TopicOption func(*engine.TopicOptions)

// Retain makes the topic remove a message when it is no longer among the last n, and all subscriptions have passed it.
// For a hard bound, give the subscriptions another [Policy] than [Keep]. By default, and with 0, the topic keeps all.
func Retain(n int) TopicOption { return func(o *engine.TopicOptions) { o.Retain = n } }

// A SubscribeOption is an option of [Broker.Subscribe].
type SubscribeOption func(*engine.SubscribeOptions, *subscriber)

// InGroup adds the subscription to a group. Each message goes to one member of
// the group, in turn. The group has one offset and keeps it even if all members
// leave.
func InGroup(group string) SubscribeOption {
	return func(o *engine.SubscribeOptions, _ *subscriber) { o.Group = &group }
}

// A Filter reports whether the handler should get the message. If it panics, the
// attempt has failed.
type Filter func(Message) bool

// Where makes the subscription skip messages that do not match the filter. It is
// not allowed together with [InGroup].
func Where(filter Filter) SubscribeOption {
	return func(o *engine.SubscribeOptions, s *subscriber) {
		o.Filtered = filter != nil
		s.filter = filter
	}
}

// A Policy decides what happens if a subscription falls more than [Retain] messages behind.
type Policy = engine.Policy

// The policies.
const (
	Keep       Policy = engine.Keep       // the topic keeps the messages until the subscription has them; the default
	Drop       Policy = engine.Drop       // the subscription skips the oldest messages
	Disconnect Policy = engine.Disconnect // the subscription ends
	Block      Policy = engine.Block      // Publish waits for the subscription
)

// WithPolicy sets the policy of the subscription; [Block] needs [Lanes] or
// [Pool]. All members of a group must have the same policy.
func WithPolicy(p Policy) SubscribeOption {
	return func(o *engine.SubscribeOptions, _ *subscriber) { o.Policy = p }
}
