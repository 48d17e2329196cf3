package main

import (
	"errors"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// A stream is the queue of plain JetStream. It deletes nothing, and does not wait for its acks.
type stream struct {
	js       jetstream.JetStream
	consumer jetstream.Consumer
	taken    []jetstream.Msg
}

func openStream(url string) *stream {
	js := must(jetstream.New(must(nats.Connect(url)), jetstream.WithDefaultTimeout(timeout),
		jetstream.WithPublishAsyncTimeout(timeout)))
	s := must(js.CreateStream(ctx, jetstream.StreamConfig{Name: topic}))
	config := jetstream.ConsumerConfig{Durable: group, AckWait: time.Hour}
	return &stream{js: js, consumer: must(s.CreateConsumer(ctx, config))}
}

func (s *stream) send(first, end int) {
	defer timeCall(time.Now())
	var answers []jetstream.PubAckFuture
	for n := first; n < end; n++ {
		answers = append(answers, must(s.js.PublishAsync(topic, []byte(payloadOf(n)))))
	}
	for _, answer := range answers {
		select {
		case <-answer.Ok():
		case err := <-answer.Err():
			check(err)
		}
	}
}

func (s *stream) take(count int) (payloads []string) {
	defer timeCall(time.Now())
	for _, m := range s.taken {
		check(m.Ack())
	}
	s.taken = s.taken[:0]
	if count == 0 {
		return nil
	}
	batch := must(s.consumer.Fetch(count, jetstream.FetchMaxWait(timeout)))
	for m := range batch.Messages() {
		s.taken = append(s.taken, m)
		payloads = append(payloads, string(m.Data()))
	}
	check(batch.Error())
	if len(payloads) == 0 {
		check(errors.New("records are missing"))
	}
	return payloads
}
