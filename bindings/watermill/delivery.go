package ebwatermill

import (
	"context"
	"errors"

	"github.com/ThreeDotsLabs/watermill/message"
)

// The metadata of the middleware PoisonQueue. Its package would add modules to the go.sum of each program.
const (
	poisonedTopicKey   = "topic_poisoned"
	poisonedHandlerKey = "handler_poisoned"
)

// A delivery is a value in the context of each received message. It tells a Publisher why that context has ended.
type delivery struct {
	subscription context.Context
	ctx          context.Context // the message's context before any middleware
	acked        <-chan struct{}
}

type deliveryKey struct{}

func deliveryOf(m *message.Message) *delivery {
	d, _ := m.Context().Value(deliveryKey{}).(*delivery)
	return d
}

// isFalsePoison reports whether PoisonQueue publishes a message whose handler the subscription has cancelled.
func isFalsePoison(m *message.Message) bool {
	d := deliveryOf(m)
	if d == nil || d.ctx.Err() == nil {
		return false
	}
	select {
	case <-d.acked: // as with InstantAck: the message will not come again
		return false
	default:
	}
	// A handler of the poison topic may pass on a message that has the marks of another handler.
	topic, isPoison := m.Metadata[poisonedTopicKey]
	return isPoison && topic == message.SubscribeTopicFromCtx(m.Context()) &&
		m.Metadata[poisonedHandlerKey] == message.HandlerNameFromCtx(m.Context())
}

// roomContext returns the context that ends the message's wait for room.
func roomContext(m *message.Message) context.Context {
	// The middleware Timeout cancels the context of a handler that has succeeded, before the router publishes.
	if d := deliveryOf(m); d != nil && errors.Is(m.Context().Err(), context.Canceled) {
		return d.subscription
	}
	return m.Context()
}
