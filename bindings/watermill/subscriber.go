package ebwatermill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/ThreeDotsLabs/watermill/message"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// Each reply of Watermill's package requestreply has this metadata.
const replyKey = "_watermill_requestreply_has_error"

// SubscriberConfig has the options of [NewSubscriber].
type SubscriberConfig struct {
	// Group is required. Each group gets every message of a topic, and its subscriptions share them.
	Group string
	// Serve has the options of each subscription. Its Workers is how many messages may be unacknowledged at a time.
	// A Nack is a failed attempt, so by default the message is retried for an hour, and then becomes a dead letter.
	Serve event.ServeOptions
	// CloseTimeout is how long an ending subscription waits for the Ack or Nack of the messages that it has delivered.
	// After that, they go back to the group. The default is 30 seconds.
	CloseTimeout time.Duration
}

// A Subscriber is a [message.Subscriber]. Any number of goroutines may use it.
type Subscriber struct {
	broker  *event.Broker
	config  SubscriberConfig
	open    context.Context // ends with Close
	close   context.CancelFunc
	mu      sync.Mutex // guards failure, and keeps Subscribe from adding to running after Close
	running sync.WaitGroup
	failure error

	headerWarning sync.Once
	replyWarning  sync.Once
}

// NewSubscriber returns a Subscriber. Subscribe validates the group's name and the options in Serve.
func NewSubscriber(b *event.Broker, config SubscriberConfig) (*Subscriber, error) {
	switch {
	case b == nil:
		return nil, fmt.Errorf("%w: the broker is nil", broker.ErrInvalidArgument)
	case config.Group == "": // a temporary group would outlive a crash, and then keep every message
		return nil, fmt.Errorf("%w: Group is required", broker.ErrInvalidArgument)
	case config.CloseTimeout < 0:
		return nil, fmt.Errorf("%w: CloseTimeout is negative", broker.ErrInvalidArgument)
	}
	s := &Subscriber{broker: b, config: config}
	s.open, s.close = context.WithCancel(context.Background())
	return s, nil
}

// SubscribeInitialize creates the topic and the group if they are missing. A new group begins with the oldest message
// that the topic has, and the topic keeps all later messages for it.
func (s *Subscriber) SubscribeInitialize(topic string) error {
	if _, err := s.broker.CreateWith(topic, event.CreateOptions{}); err != nil {
		return err
	}
	_, err := s.broker.CreateGroup(topic, s.config.Group, event.Oldest, s.config.Serve.Order)
	return err
}

// Subscribe calls SubscribeInitialize, and joins the group. The subscription ends with ctx, the Subscriber or the
// broker, or if its group is deleted. It then cancels the contexts of its messages, waits for their Ack or Nack as
// CloseTimeout allows, and closes the channel.
func (s *Subscriber) Subscribe(ctx context.Context, topic string) (<-chan *message.Message, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open.Err() != nil {
		return nil, fmt.Errorf("subscribe after Close: %w", broker.ErrClosed)
	}
	if err := s.SubscribeInitialize(topic); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	sub := &subscription{
		owner: s, ctx: ctx, end: cancel, serving: make(chan struct{}), out: make(chan *message.Message),
	}
	service, err := s.broker.Serve(topic, s.config.Group, sub.deliver, s.config.Serve)
	if err != nil {
		cancel()
		return nil, err
	}
	sub.service = service
	close(sub.serving)
	s.running.Go(func() {
		defer context.AfterFunc(s.open, cancel)()
		if err := service.Wait(ctx); ctx.Err() == nil {
			s.mu.Lock()
			s.failure = errors.Join(s.failure, err)
			s.mu.Unlock()
		}
		cancel()
		limit, stopTimer := context.WithTimeout(context.Background(), cmp.Or(s.config.CloseTimeout, 30*time.Second))
		defer stopTimer()
		service.Stop(limit)
		sub.sending.Lock()
		defer sub.sending.Unlock()
		close(sub.out)
	})
	return sub.out, nil
}

// Close ends all subscriptions, and returns the errors that have ended any before. The broker stays open.
func (s *Subscriber) Close() error {
	s.mu.Lock()
	s.close()
	s.mu.Unlock()
	s.running.Wait()
	return s.failure
}

// warnOfSharedReplies warns if several requests listen in one group, because each drops the replies of the others.
func (s *Subscriber) warnOfSharedReplies(topic string) {
	status, _ := s.broker.Inspect(topic) // the service reports a broker that fails
	for _, group := range status.Groups {
		if group.Name == s.config.Group && len(group.Members) > 1 {
			s.replyWarning.Do(func() {
				slog.Warn("requests that share a group lose replies", "topic", topic, "group", group.Name,
					"advice", "give each request its own group")
			})
		}
	}
}

type subscription struct {
	owner      *Subscriber
	service    *event.Service
	serving    chan struct{} // closed when service is set, because a handler may begin before Serve returns
	firstCall  sync.Once
	firstReply sync.Once
	ctx        context.Context // ends before out is closed
	end        context.CancelFunc
	out        chan *message.Message
	sending    sync.RWMutex // guards the closing of out, because Stop may leave a handler running
}

// deliver is the service's handler. The context held ends if the service takes the record away.
func (s *subscription) deliver(held context.Context, r *event.HeldRecord) error {
	s.firstCall.Do(func() { // the broker's Close waits for this handler, whose message may never be read or acknowledged
		for _, h := range holder.Find(holder.Of(held)) {
			context.AfterFunc(h.Closing, s.end)
		}
	})
	ctx, cancel := context.WithCancel(s.ctx)
	defer cancel()
	m := s.read(r)
	m.SetContext(context.WithValue(ctx, deliveryKey{}, &delivery{subscription: s.ctx, ctx: ctx, acked: m.Acked()}))
	delay := time.Millisecond // keeps a message that the subscriber has not read from using up a return
	if s.send(held, m) {
		delay = 0
		select {
		case <-m.Acked():
			return nil
		case <-m.Nacked():
			if ctx.Err() == nil { // otherwise the end of the subscription may be the cause
				r.RetryBecause("the subscriber called Nack")
			}
		case <-held.Done():
		}
	}
	if s.ctx.Err() != nil { // stops first, so that no worker takes the record again
		<-s.serving
		s.service.Stop(s.ctx) // does not wait in a handler
	}
	r.Release(delay) // has no effect after a retry
	return nil
}

// read returns the record's message, and warns if headers or replies get lost.
func (s *subscription) read(r *event.HeldRecord) *message.Message {
	m, repeated := toMessage(r)
	if repeated != nil {
		s.owner.headerWarning.Do(func() {
			slog.Warn("metadata keeps only the last value of a header", "record", r.String(), "header", repeated[0])
		})
	}
	if m.Metadata[replyKey] != "" {
		s.firstReply.Do(func() { s.owner.warnOfSharedReplies(r.Topic) })
	}
	return m
}

func (s *subscription) send(held context.Context, m *message.Message) bool {
	s.sending.RLock()
	defer s.sending.RUnlock()
	if s.ctx.Err() == nil {
		select {
		case s.out <- m:
			return true
		case <-s.ctx.Done():
		case <-held.Done():
		}
	}
	return false
}
