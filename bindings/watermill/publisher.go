package ebwatermill

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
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
	created sync.Map // topic that was created => whether it is known to exist
}

// NewPublisher returns a Publisher. For payloads that are not UTF-8, the broker needs the option Binary.
func NewPublisher(b *event.Broker, config PublisherConfig) (*Publisher, error) {
	if b == nil {
		return nil, fmt.Errorf("%w: the broker is nil", broker.ErrInvalidArgument)
	}
	return &Publisher{broker: b, config: config}, nil
}

// Publish creates the topic if it is missing, and sends the messages in batches of up to [event.MaxBatch] messages and
// [event.MaxBatchBytes]. A batch is stored whole or not at all. Publish fails like [event.Broker.SendMany], and warns
// once if the topic has no group.
//
// A batch waits for room for up to 30 seconds, or until the context of one of its messages ends. If there is room, it
// is sent even after that, so that a handler can finish during a shutdown. But if a [Subscriber] has cancelled a
// handler, Publish refuses its message from the middleware PoisonQueue, because the message will come again.
//
// The metadata of Watermill's package delay delays a message. A batch with such a message does not wait for room.
func (p *Publisher) Publish(topic string, messages ...*message.Message) error {
	if i := slices.Index(messages, nil); i >= 0 {
		return fmt.Errorf("%w: message %d is nil", broker.ErrInvalidArgument, i)
	}
	if slices.ContainsFunc(messages, isFalsePoison) {
		return fmt.Errorf("the message goes back to its group, not to %s: %w", topic, context.Canceled)
	}
	if err := p.create(topic); err != nil {
		return err
	}
	for sent := 0; sent < len(messages); {
		records, err := p.firstBatch(topic, messages[sent:])
		if err == nil {
			err = p.send(topic, records, messages[sent:][:len(records)])
		}
		if err != nil {
			p.created.Store(topic, false) // it may have been deleted
			return fmt.Errorf("publish to %s, after %d of %d messages: %w", topic, sent, len(messages), err)
		}
		sent += len(records)
	}
	return nil
}

func (p *Publisher) create(topic string) error {
	if exists, _ := p.created.Load(topic); exists == true {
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
	if _, wasCreated := p.created.Swap(topic, true); !wasCreated {
		p.warnOfMissingGroup(topic)
	}
	return nil
}

func (p *Publisher) warnOfMissingGroup(topic string) {
	if groups, err := p.broker.Groups(topic); err == nil && len(groups) == 0 {
		slog.Warn("a topic without a group keeps all messages", "topic", topic,
			"advice", "subscribe to it, or it will fill the broker")
	}
}

// headerOverhead is more than the broker counts for a header or a key beside its texts.
const headerOverhead = 32

// firstBatch converts the first messages, until another record might exceed a limit of a batch.
func (p *Publisher) firstBatch(topic string, messages []*message.Message) ([]event.ProducerRecord, error) {
	records := make([]event.ProducerRecord, 0, min(len(messages), event.MaxBatch))
	for size := 0; len(records) < cap(records) && size+broker.MaxMaxPayload <= event.MaxBatchBytes; {
		m := messages[len(records)]
		r, err := toRecord(m)
		if err != nil {
			return nil, err
		}
		if p.config.Key != nil {
			r.Key = p.config.Key(topic, m)
		}
		records = append(records, r)
		size += len(r.Payload) + len(r.Key) + headerOverhead
		for _, h := range r.Headers {
			size += len(h.Name) + len(h.Value) + headerOverhead
		}
	}
	return records, nil
}

func (p *Publisher) send(topic string, records []event.ProducerRecord, batch []*message.Message) error {
	sender, err := p.broker.StartSendMany(topic, records, roomTimeout)
	if err != nil {
		return err
	}
	ended := waitForRoom(sender, batch)
	_, err = sender.Stop()
	if ended != nil && errors.Is(err, broker.ErrFull) {
		return fmt.Errorf("%w: %w", ended, err)
	}
	return err
}

// waitForRoom returns the error of the message's context that has ended the wait, or nil.
func waitForRoom(sender *event.Sender, batch []*message.Message) error {
	all, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	for _, m := range batch {
		if ctx := roomContext(m); ctx.Done() != nil {
			defer context.AfterFunc(ctx, func() { cancel(ctx.Err()) })()
		}
	}
	limit, stopTimer := context.WithTimeout(all, roomTimeout)
	defer stopTimer()
	_ = sender.Wait(limit)
	return context.Cause(all)
}

// Close does nothing, because a router calls it as soon as one of the handlers that share the Publisher ends.
// Publish works until the broker is closed.
func (*Publisher) Close() error { return nil }
