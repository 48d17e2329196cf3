// Command watermill sends or receives a message with each option of the adapter for Watermill.
//
//	watermill PATH send|work
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/ThreeDotsLabs/watermill/message"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	b := must(eventbroker.At(ctx, os.Args[1], eventbroker.Options{Binary: new(true)}))
	subscriber := must(ebwatermill.NewSubscriber(b, ebwatermill.SubscriberConfig{
		Group: "billing", Serve: event.ServeOptions{MaxAttempts: 1}, CloseTimeout: time.Minute,
	}))
	check(subscriber.SubscribeInitialize("orders"))
	if os.Args[2] == "send" {
		send(b)
	} else {
		work(ctx, b, subscriber)
	}
	check(subscriber.Close())
	check(b.Close())
}

func send(b *event.Broker) {
	var publisher message.Publisher = must(ebwatermill.NewPublisher(b, ebwatermill.PublisherConfig{
		Key:    func(_ string, m *message.Message) string { return m.Metadata.Get("customer") },
		Retain: event.Retention{Duration: time.Hour},
	}))
	order := message.NewMessage("order-1", []byte("a book\xff"))
	order.Metadata.Set("customer", "ann")
	check(publisher.Publish("orders", order))
	check(publisher.Close())
}

func work(ctx context.Context, b *event.Broker, subscriber message.Subscriber) {
	m := <-must(subscriber.Subscribe(ctx, "orders"))
	fmt.Printf("%s %q %v\n", m.UUID, m.Payload, m.Metadata)
	m.Nack()
	check(b.WaitIdle(ctx, "orders", "billing"))
	dead := must(b.Failures("orders", "billing"))[0].Record
	fmt.Println(must(b.Groups("orders")), "key", dead.Key(), "history", must(b.History("orders")).Duration)
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
