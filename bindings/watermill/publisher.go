package ebwatermill

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ThreeDotsLabs/watermill/message"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

const roomTimeout = 30 * time.Second

// PublisherConfig has the options of [NewPublisher]. The zero value has the defaults.
type PublisherConfig struct {
	// Key returns the key of a message, or "" for none. A group handles the messages of a key one at a time and in
	// order. By default, messages have no key and no order.
	Key func(topic string, m *message.Message) string
	// Retain sets the history of each topic that the Publisher uses. New groups and [event.Broker.SeekTo] replay it.
	// The default leaves a topic as it is; a new topic keeps a message only until its groups have handled it.
	Retain event.Retention
}

// A Publisher is a [message.Publisher]. Any number of goroutines may use it.
type Publisher struct {
	broker  *event.Broker
	config  PublisherConfig
	created sync.Map // its keys are the topics that exist
	closed  atomic.Bool
}

// NewPublisher returns a Publisher. For payloads that are not UTF-8, the broker needs the option Binary.
func NewPublisher(b *event.Broker, config PublisherConfig) (*Publisher, error) {
	if b == nil {
		return nil, fmt.Errorf("%w: the broker is nil", broker.ErrInvalidArgument)
	}
	return &Publisher{broker: b, config: config}, nil
}

// Publish creates the topic if it is missing, and sends the messages in batches of [event.MaxBatch]. A batch is stored
// whole or not at all. It waits for room for up to 30 seconds. Publish fails like [event.Broker.SendMany].
// It ignores the contexts of the messages, because middleware such as Timeout leaves them cancelled.
func (p *Publisher) Publish(topic string, messages ...*message.Message) error {
	if p.closed.Load() {
		return fmt.Errorf("publish after Close: %w", broker.ErrClosed)
	}
	if i := slices.Index(messages, nil); i >= 0 {
		return fmt.Errorf("%w: message %d is nil", broker.ErrInvalidArgument, i)
	}
	if err := p.create(topic); err != nil {
		return err
	}
	sent := 0
	for batch := range slices.Chunk(messages, event.MaxBatch) {
		if err := p.send(topic, batch); err != nil {
			p.created.Delete(topic) // it may have been deleted
			return fmt.Errorf("publish to %s, after %d of %d messages: %w", topic, sent, len(messages), err)
		}
		sent += len(batch)
	}
	return nil
}

func (p *Publisher) create(topic string) error {
	if _, ok := p.created.Load(topic); ok {
		return nil
	}
	if _, err := p.broker.CreateWith(topic, event.CreateOptions{}); err != nil {
		return err
	}
	if p.config.Retain != (event.Retention{}) {
		if _, err := p.broker.Retain(topic, p.config.Retain); err != nil {
			return err
		}
	}
	p.created.Store(topic, nil)
	return nil
}

func (p *Publisher) send(topic string, batch []*message.Message) error {
	records := make([]event.ProducerRecord, len(batch))
	for i, m := range batch {
		records[i] = toRecord(m)
		if p.config.Key != nil {
			records[i].Key = p.config.Key(topic, m)
		}
	}
	_, err := p.broker.SendMany(context.Background(), topic, records, event.SendManyOptions{Timeout: roomTimeout})
	return err
}

// Close makes later calls of Publish fail with [broker.ErrClosed]. The broker stays open.
func (p *Publisher) Close() error {
	p.closed.Store(true)
	return nil
}
