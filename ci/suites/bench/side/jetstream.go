package main

import (
	"context"
	"errors"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// jetStream works like send and serve: the sender waits for each answer, and a worker takes one message and waits until
// its ack is stored.
func jetStream(url string, workers int) sender {
	js, consumer := openJetStream(url)
	for range workers {
		go takeSingly(consumer)
	}
	return func(payload string, count int) {
		for range count {
			must(js.Publish(ctx, topic, []byte(payload), jetstream.WithRetryAttempts(100)))
		}
	}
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

// jetStreamInBatches publishes a whole step before it waits for the answers. The workers pull batches in advance, and
// do not wait for their acks.
func jetStreamInBatches(url string, workers int) sender {
	js, consumer := openJetStream(url)
	awaitConsumer(consumer)
	for range workers {
		must(consumer.Consume(func(m jetstream.Msg) {
			handle(string(m.Data()))
			check(m.Ack())
		}, jetstream.PullMaxMessages(prefetch/workers)))
	}
	var answers []jetstream.PubAckFuture
	return bounded(func(payload string, count int) {
		data := []byte(payload)
		answers = answers[:0]
		for range count {
			answers = append(answers, must(js.PublishAsync(topic, data, jetstream.WithRetryAttempts(100))))
		}
		for _, answer := range answers {
			select {
			case <-answer.Ok():
			case err := <-answer.Err():
				check(err)
			}
		}
	})
}

// awaitConsumer waits until the server has heard of the new consumer. Otherwise Consume would pause for many seconds.
func awaitConsumer(consumer jetstream.Consumer) {
	for {
		_, err := consumer.Next(jetstream.FetchMaxWait(10 * time.Millisecond))
		if !errors.Is(err, nats.ErrNoResponders) {
			return
		}
	}
}

// openJetStream creates a stream with three copies, and a pull consumer for all workers.
func openJetStream(url string) (jetstream.JetStream, jetstream.Consumer) {
	js := must(jetstream.New(must(nats.Connect(url))))
	consumer, err := createConsumer(js)
	for end := time.Now().Add(time.Minute); err != nil && time.Now().Before(end); {
		consumer, err = createConsumer(js)
	}
	check(err)
	return js, consumer
}

func createConsumer(js jetstream.JetStream) (jetstream.Consumer, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second) // servers ignore requests during an election
	defer cancel()
	stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: topic, Replicas: 3})
	if err != nil {
		return nil, err
	}
	// Acks that are on their way count as pending, so the default would hold the workers back.
	return stream.CreateConsumer(ctx, jetstream.ConsumerConfig{Durable: group, MaxAckPending: backlog})
}
