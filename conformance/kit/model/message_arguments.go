package model

import (
	"fmt"
	"strconv"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A messageCall has the validated arguments of one call. Those that the operation does
// not take are zero.
type messageCall struct {
	topic, group, payload string
	offset, attempt       int64
}

// validateNew checks max_attempts (MB-01) and max_payload.
func (m *Message) validateNew(args []any, options map[string]any) error {
	values, err := named(messageSystem.New, args)
	if err != nil {
		return fmt.Errorf("new: %w", err)
	}
	m.MaxAttempts, err = integer("max_attempts", values["max_attempts"], m.Rules.MaxAttempts)
	if err != nil {
		return err
	}
	return m.validateLimits(options, m.Rules.MaxPayload, DefaultMaxPayload)
}

// validate checks each argument, then that the topic exists (MB-02).
func (m *Message) validate(op string, args []any) (messageCall, error) {
	var c messageCall
	values, params, err := arguments(messageSystem, op, args)
	if err != nil {
		return c, err
	}
	for _, param := range params {
		if err := m.validateArgument(&c, param.Name, values[param.Name]); err != nil {
			return c, err
		}
	}
	if op != "create_topic" && m.Topics[c.topic] == nil {
		return c, &InvalidArgument{"topic", strconv.Quote(c.topic) + " does not exist"}
	}
	return c, nil
}

func (m *Message) validateArgument(c *messageCall, name string, value any) (err error) {
	switch name {
	case "topic":
		c.topic, err = m.identifier(name, value, m.Rules.Identifier)
	case "group":
		c.group, err = m.identifier(name, value, m.Rules.Identifier)
	case "payload":
		c.payload, err = m.payload(name, value, m.Rules.Payload)
	case "offset":
		c.offset, err = integer(name, value, m.Rules.Offset)
	case "attempt":
		c.attempt, err = integer(name, value, m.Rules.Attempt)
	}
	return err
}

var messageSystem, _ = surface.FindSystem("message")
