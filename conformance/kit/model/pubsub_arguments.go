package model

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Values of the options dispatcher and policy.
const (
	Synchronous = "synchronous"
	Keep        = "keep"
	Drop        = "drop"
	Disconnect  = "disconnect"
	Block       = "block"

	lanes = "lanes"
	pool  = "pool"
)

// DefaultMaxAttempts is the default of the option max_attempts (PS-07).
const DefaultMaxAttempts = 3

// A pubsubCall has the validated arguments of one call. Those that the operation does
// not take are zero. The last fields are what the names refer to, or nil.
type pubsubCall struct {
	topic, name, payload string
	offset, retain       int64
	handler              []*PubSubRule
	group, policy        string
	filter               *PubSubFilter

	at *PubSubTopic
	of *PubSubSubscription
}

// validateNew checks the options (PS-07, PS-11, PS-16).
func (p *PubSub) validateNew(args []any, options map[string]any) error {
	if _, err := named(pubsubSystem.New, args); err != nil {
		return fmt.Errorf("new: %w", err)
	}
	p.Dispatcher, p.MaxAttempts = Synchronous, DefaultMaxAttempts
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if err := p.validateOption(name, options[name]); err != nil {
			return err
		}
	}
	p.MaxPayload = cmp.Or(p.MaxPayload, DefaultMaxPayload)
	if workers, given := options["workers"]; given && workers != int64(0) && p.Dispatcher != pool {
		return &InvalidArgument{"workers", "is an option of the pool only"}
	}
	return nil
}

func (p *PubSub) validateOption(name string, value any) (err error) {
	switch name {
	case "dispatcher":
		p.Dispatcher, err = choice(name, value, Synchronous, lanes, pool)
	case "workers":
		_, err = integer(name, value, p.Rules.Workers)
	case "max_attempts":
		p.MaxAttempts, err = integer(name, value, p.Rules.MaxAttempts)
	case "block_timeout":
		_, err = integer(name, value, p.Rules.Timeout)
	default:
		err = p.validateLimit(name, value, p.Rules.MaxPayload)
	}
	return err
}

// validate checks each argument and option, and then what they refer to (PS-16).
func (p *PubSub) validate(op string, args []any) (pubsubCall, error) {
	c := pubsubCall{policy: Keep}
	args, options := split(op, args)
	if err := p.validateArguments(op, &c, args); err != nil {
		return c, err
	}
	if err := p.validateOptions(op, &c, options); err != nil {
		return c, err
	}
	c.at = p.Topic(c.topic)
	c.of = c.at.Subscription(c.name)
	return c, p.validatePlace(op, c)
}

func (p *PubSub) validateArguments(op string, c *pubsubCall, args []any) error {
	values, params, err := arguments(pubsubSystem, op, args)
	if err != nil {
		return err
	}
	for _, param := range params {
		if err := p.validateArgument(op, c, param.Name, values[param.Name]); err != nil {
			return err
		}
	}
	return nil
}

func (p *PubSub) validateOptions(op string, c *pubsubCall, options map[string]any) error {
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if err := p.validateCallOption(op, c, name, options[name]); err != nil {
			return err
		}
	}
	return p.validateTogether(*c)
}

// split separates the map of options from the arguments before it.
func split(op string, args []any) ([]any, map[string]any) {
	operation, _ := pubsubSystem.Find(op)
	last := len(operation.Params)
	if len(args) != last+1 {
		return args, nil
	}
	options, is := args[last].(map[string]any)
	if !is {
		return args, nil
	}
	return args[:last], options
}

func (p *PubSub) validateArgument(op string, c *pubsubCall, name string, value any) (err error) {
	is := p.Rules.Identifier
	if op == "calls_of" { // which the adapter implements, not the broker
		is = func(string) bool { return true }
	}
	switch name {
	case "topic":
		c.topic, err = p.identifier(name, value, is)
	case "name":
		c.name, err = p.identifier(name, value, is)
	case "payload":
		c.payload, err = p.payload(name, value, p.Rules.Payload)
	case "offset":
		c.offset, err = integer(name, value, p.Rules.Offset)
	case "rules":
		c.handler, err = readHandler(value)
	}
	return err
}

func (p *PubSub) validateCallOption(op string, c *pubsubCall, name string, value any) (err error) {
	switch op + " " + name {
	case "create_topic retain":
		c.retain, err = integer(name, value, p.Rules.Retain)
	case "subscribe group":
		c.group, err = p.identifier(name, value, p.Rules.Identifier)
	case "subscribe policy":
		c.policy, err = choice(name, value, Keep, Drop, Disconnect, Block)
	case "subscribe filter":
		c.filter, err = readFilter(value)
	default:
		err = fmt.Errorf("%s: there is no option %q", op, name)
	}
	return err
}

// validateTogether refuses combinations of options (PS-13, PS-14).
func (p *PubSub) validateTogether(c pubsubCall) error {
	if c.group != "" && c.filter != nil && !p.Rules.FilterInGroup {
		return &InvalidArgument{"filter", "is not allowed in a group"}
	}
	if c.policy == Block && p.Dispatcher == Synchronous && !p.Rules.BlockSynchronous {
		return &InvalidArgument{"policy", "block needs the dispatcher lanes or pool"}
	}
	return nil
}

// validatePlace checks what depends on the state. Only subscribe refuses an unknown topic
// (PS-02, PS-09, PS-14, PS-16). A call that must wait times out, because everything that
// can be delivered has been (PS-13, PS-18).
func (p *PubSub) validatePlace(op string, c pubsubCall) error {
	switch {
	case op == "subscribe":
		return p.validateSubscription(c)
	case op == "publish" && c.at != nil && p.Rules.HoldsUp(c.at):
		return &TimedOut{strconv.Quote(c.topic) + " is full"}
	case op == "wait_idle" && p.hasBacklog():
		return &TimedOut{"messages are left"}
	case op == "seek" && c.of != nil:
		_, err := integer("offset", c.offset, p.Rules.SeekTo(p, c.at, c.of.Cursor))
		return err
	}
	return nil
}

// hasBacklog reports whether a subscription will get a message, or is handling one.
func (p *PubSub) hasBacklog() bool {
	return slices.ContainsFunc(p.Topics, func(t *PubSubTopic) bool {
		return slices.ContainsFunc(t.Subscriptions, func(s *PubSubSubscription) bool { return s.Cursor.Busy || waits(t, s.Cursor) })
	})
}

func (p *PubSub) validateSubscription(c pubsubCall) error {
	if c.at == nil {
		return &InvalidArgument{"topic", strconv.Quote(c.topic) + " does not exist"}
	}
	if c.of != nil {
		return &InvalidArgument{"name", strconv.Quote(c.name) + " is in use"}
	}
	group := c.at.Groups[c.group]
	if group != nil && len(group.Members) > 0 && !p.Rules.MayJoin(group, c.policy) {
		return &InvalidArgument{"policy", "the group has " + group.Policy}
	}
	return nil
}

// choice validates one of a few words.
func choice(name string, value any, words ...string) (string, error) {
	word, err := text(name, value)
	if err == nil && !slices.Contains(words, word) {
		err = &InvalidArgument{name, strconv.Quote(word) + " is none of " + fmt.Sprint(words)}
	}
	return word, err
}

var pubsubSystem, _ = surface.FindSystem("pubsub")
