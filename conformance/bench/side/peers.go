//go:build !earlier

package main

import (
	"context"
	"errors"
	"time"

	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/gochannel"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// watermillRouter uses the only mode of gochannel that keeps the order and bounds the memory. It handles
// one message at a time. Messages have no UUID, because creating one takes long and programs can do without.
func watermillRouter() sender {
	queue := gochannel.NewGoChannel(gochannel.Config{BlockPublishUntilSubscriberAck: true}, watermill.NopLogger{})
	router := must(message.NewRouter(message.RouterConfig{}, watermill.NopLogger{}))
	router.AddConsumerHandler(group, topic, queue, func(m *message.Message) error {
		handle(string(m.Payload))
		return nil
	})
	go func() { check(router.Run(ctx)) }()
	<-router.Running()
	return func(payload string, count int) {
		for range count {
			check(queue.Publish(topic, message.NewMessage("", []byte(payload))))
		}
	}
}

// jetStream has a stream with three copies, and workers that share a pull consumer. Like a service, a worker takes
// one message and waits until its ack is stored. With prefetch, it gets messages in advance and does not wait.
func jetStream(url string, workers int, prefetch bool) sender {
	js := must(jetstream.New(must(nats.Connect(url))))
	consumer, err := createConsumer(js)
	for end := time.Now().Add(time.Minute); err != nil && time.Now().Before(end); {
		consumer, err = createConsumer(js)
	}
	check(err)
	for range workers {
		if prefetch {
			must(consumer.Consume(func(m jetstream.Msg) {
				handle(string(m.Data()))
				check(m.Ack())
			}))
		} else {
			go takeSingly(consumer)
		}
	}
	return func(payload string, count int) {
		for range count {
			must(js.Publish(ctx, "plain", []byte(payload), jetstream.WithRetryAttempts(100)))
		}
	}
}

func createConsumer(js jetstream.JetStream) (jetstream.Consumer, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second) // servers ignore requests during an election
	defer cancel()
	stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "plain", Replicas: 3})
	if err != nil {
		return nil, err
	}
	return stream.CreateConsumer(ctx, jetstream.ConsumerConfig{Durable: group})
}

func takeSingly(consumer jetstream.Consumer) {
	for {
		m, err := consumer.Next()
		if errors.Is(err, nats.ErrNoResponders) || errors.Is(err, nats.ErrTimeout) {
			continue // a server has not yet heard of the consumer, or no message came
		}
		check(err)
		handle(string(m.Data()))
		check(m.DoubleAck(ctx))
	}
}
