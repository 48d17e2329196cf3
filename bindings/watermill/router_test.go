package ebwatermill_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ThreeDotsLabs/watermill/components/cqrs"
	"github.com/ThreeDotsLabs/watermill/components/requestreply"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/message/router/middleware"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A plant has a router, whose handlers share a publisher and publish to the topic invoices.
type plant struct {
	shop
	router *message.Router
}

// inPlant runs a test with a fake clock.
func inPlant(t *testing.T, test func(plant)) {
	synctest.Test(t, func(t *testing.T) {
		p := plant{shop{T: t, broker: open(t, "memory:")}, message.NewDefaultRouter(nil)}
		p.publisher = newPublisher(t, p.broker, ebwatermill.PublisherConfig{})
		config := ebwatermill.SubscriberConfig{Group: "billing", Serve: event.ServeOptions{Workers: 3}}
		p.subscriber = newSubscriber(t, p.broker, config)
		for _, topic := range []string{"orders", "invoices", "poison"} {
			require.NoError(t, p.subscriber.SubscribeInitialize(topic))
		}
		defer p.close()
		test(p)
	})
}

func (p plant) handle(topic string, handler message.HandlerFunc) {
	p.router.AddHandler(topic, topic, p.subscriber, "invoices", p.publisher, handler)
}

func (p plant) poisonQueue() message.HandlerMiddleware {
	queue, err := middleware.PoisonQueue(p.publisher, "poison")
	require.NoError(p, err)
	return queue
}

func (p plant) start() {
	go func() { assert.NoError(p, p.router.Run(context.Background())) }()
	synctest.Wait()
}

func (p plant) close() { assert.NoError(p, p.router.Close()) }

func (s shop) group(topic string) event.GroupStatus {
	synctest.Wait()
	status, err := s.broker.Inspect(topic)
	require.NoError(s, err)
	return status.Groups[0]
}

func failWhenCancelled(m *message.Message) ([]*message.Message, error) {
	<-m.Context().Done()
	return nil, m.Context().Err()
}

func succeedWhenCancelled(m *message.Message) ([]*message.Message, error) {
	<-m.Context().Done()
	return []*message.Message{m}, nil
}

func TestRouter_PublishesAfterAnotherHandlerHasEnded(t *testing.T) {
	inPlant(t, func(p plant) {
		p.handle("orders", message.PassthroughHandler)
		p.handle("returns", message.PassthroughHandler)
		p.start()
		_, err := p.broker.DeleteGroup("returns", "billing")
		require.NoError(p, err)
		synctest.Wait()
		p.publish("a")
		assert.Equal(p, 1, p.group("invoices").Lag)
	})
}

func TestRouter_ShutdownLetsHandlersPublishAndAcknowledge(t *testing.T) {
	inPlant(t, func(p plant) {
		p.router.AddMiddleware(p.poisonQueue(), middleware.Timeout(time.Hour))
		p.handle("orders", func(m *message.Message) ([]*message.Message, error) {
			assert.NoError(p, p.publisher.Close()) // as the router does for an idle handler
			return succeedWhenCancelled(m)
		})
		p.handle("poison", succeedWhenCancelled)
		poisoned := message.NewMessage("b", nil)
		poisoned.Metadata.Set(middleware.PoisonedTopicKey, "orders")
		require.NoError(p, p.publisher.Publish("poison", poisoned))
		p.publish("a")
		p.start()
		p.close()
		assert.Equal(p, 2, p.group("invoices").Lag)
		assert.Zero(p, p.group("orders").Lag)
		assert.Zero(p, p.group("poison").Lag)
	})
}

func TestRouter_ShutdownPoisonsNothing(t *testing.T) {
	inPlant(t, func(p plant) {
		p.router.AddMiddleware(p.poisonQueue(), middleware.Timeout(time.Hour))
		p.handle("orders", failWhenCancelled)
		p.publish("a", "b", "c")
		p.start()
		require.Equal(p, 3, p.group("orders").InFlight)
		p.close()
		assert.Zero(p, p.group("poison").Lag)
		assert.Equal(p, 3, p.group("orders").Lag)
		assert.Zero(p, p.group("orders").Failed)
	})
}

func TestRouter_PoisonsRealFailures(t *testing.T) {
	for _, inner := range []message.HandlerMiddleware{middleware.Timeout(time.Second), middleware.InstantAck} {
		inPlant(t, func(p plant) {
			p.router.AddMiddleware(p.poisonQueue(), inner)
			p.handle("orders", failWhenCancelled)
			p.handle("returns", func(*message.Message) ([]*message.Message, error) { return nil, errors.New("late") })
			p.start()
			p.publish("a")
			require.NoError(p, p.publisher.Publish("returns", message.NewMessage("b", nil)))
			time.Sleep(time.Second)
			assert.Equal(p, 2, p.group("poison").Lag)
			assert.Zero(p, p.group("orders").Lag)
		})
	}
}

func TestRouter_ShutdownStopsTheServiceBeforeItsHandlersEnd(t *testing.T) {
	inPlant(t, func(p plant) {
		finish := make(chan struct{})
		defer close(finish)
		p.handle("orders", func(*message.Message) ([]*message.Message, error) {
			<-finish
			return nil, nil
		})
		p.publish("a")
		p.start()
		go p.close()
		synctest.Wait()
		p.publish("b")
		assert.Equal(p, 1, p.group("orders").InFlight)
	})
}

type question struct{ Number int }

// ask makes 20 requests at once, and returns how many have got their reply.
func (p plant) ask(config requestreply.PubSubBackendConfig) int {
	config.ListenForReplyTimeout = new(time.Minute)
	backend, err := requestreply.NewPubSubBackend(config, requestreply.BackendPubsubJSONMarshaler[int]{})
	require.NoError(p, err)
	bus, err := cqrs.NewCommandBusWithConfig(p.publisher, cqrs.CommandBusConfig{
		GeneratePublishTopic: func(cqrs.CommandBusGeneratePublishTopicParams) (string, error) { return "orders", nil },
		Marshaler:            cqrs.JSONMarshaler{},
	})
	require.NoError(p, err)
	p.router.AddConsumerHandler("answer", "orders", p.subscriber, func(m *message.Message) error {
		var q question
		assert.NoError(p, cqrs.JSONMarshaler{}.Unmarshal(m, &q))
		result := requestreply.BackendOnCommandProcessedParams[int]{CommandMessage: m, HandlerResult: q.Number}
		return backend.OnCommandProcessed(m.Context(), result)
	})
	answered := make(chan int, 20)
	var requests sync.WaitGroup
	for number := range cap(answered) {
		requests.Go(func() {
			reply, err := requestreply.SendWithReply[int](p.Context(), bus, backend, &question{number})
			if assert.NoError(p, err) && reply.Error == nil && reply.HandlerResult == number {
				answered <- number
			}
		})
	}
	synctest.Wait()
	p.start()
	requests.Wait()
	synctest.Wait()
	return len(answered)
}

func TestRequestReply_AnswersAllAndLeavesNoGroup(t *testing.T) {
	logged := captureLog(t)
	inPlant(t, func(p plant) {
		assert.Equal(p, 20, p.ask(replyConfig(p.broker, p.publisher)))
		groups, err := p.broker.Groups("replies")
		require.NoError(p, err)
		assert.Empty(p, groups)
	})
	assert.Equal(t, logged("unhandled records were given up by=delete_group topic=replies"), logged(""),
		"a request's group gives up only the replies to other requests")
}

func TestRequestReply_WarnsOfASharedGroup(t *testing.T) {
	logged := captureLog(t)
	inPlant(t, func(p plant) {
		config := replyConfig(p.broker, p.publisher)
		config.SubscriberConstructor = func(requestreply.PubSubBackendSubscribeParams) (message.Subscriber, error) {
			return p.subscriber, nil
		}
		config.OnListenForReplyFinished = nil
		p.ask(config)
	})
	assert.Len(t, logged("lose replies topic=replies group=billing"), 1)
}
