package pubsub_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

func Example() {
	b, err := pubsub.New(pubsub.Options{}) // or Dispatcher: pubsub.Lanes, pubsub.Pool
	if err != nil {
		log.Fatal(err)
	}
	defer b.Close()

	b.CreateTopic("orders")
	b.Subscribe("orders", "billing", func(_ context.Context, m pubsub.Message) error {
		fmt.Println(m.Offset, m.Payload)
		return nil // confirms; after an error or a panic, the message is offered again
	})
	b.Publish("orders", "a book")
	confirmed, _ := b.Drain()
	fmt.Println(confirmed, "confirmed")
	// Output:
	// 0 a book
	// 1 confirmed
}

// If a handler fails, the next Drain offers the message again. Other
// subscriptions are not affected.
func ExampleBroker_Drain() {
	b, err := pubsub.New(pubsub.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer b.Close()

	b.CreateTopic("orders")
	b.Subscribe("orders", "billing", func(_ context.Context, m pubsub.Message) error {
		fmt.Println("billing:", m.Payload, "attempt", m.Attempt)
		if m.Offset == 1 && m.Attempt == 1 {
			return errors.New("the bank does not answer")
		}
		return nil // confirms
	})
	b.Subscribe("orders", "email", func(_ context.Context, m pubsub.Message) error {
		fmt.Println("email:", m.Payload)
		return nil
	})
	b.Publish("orders", "order-1")
	b.Publish("orders", "order-2")

	for range 2 {
		confirmed, _ := b.Drain()
		fmt.Println(confirmed, "confirmed")
	}
	// Output:
	// billing: order-1 attempt 1
	// billing: order-2 attempt 1
	// email: order-1
	// email: order-2
	// 3 confirmed
	// billing: order-2 attempt 2
	// 1 confirmed
}

// With a pool, messages are delivered without calling Drain.
func Example_pool() {
	b, err := pubsub.New(pubsub.Options{
		Dispatcher: pubsub.Pool, Workers: 2, HandlerTimeout: 30 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer b.Close() // waits for running handlers

	b.CreateTopic("orders")
	var wg sync.WaitGroup
	wg.Add(3)
	b.Subscribe("orders", "billing", func(_ context.Context, m pubsub.Message) error {
		fmt.Println(m.Offset, m.Payload)
		wg.Done()
		return nil
	})
	for _, payload := range []string{"order-1", "order-2", "order-3"} {
		b.Publish("orders", payload)
	}
	wg.Wait()
	// Output:
	// 0 order-1
	// 1 order-2
	// 2 order-3
}

// After its last attempt, a message becomes a dead letter. It can be offered
// again.
func ExampleBroker_Redeliver() {
	b, _ := pubsub.New(pubsub.Options{MaxAttempts: 1})
	defer b.Close()
	b.CreateTopic("orders")
	bankAnswers := false
	b.Subscribe("orders", "billing", func(context.Context, pubsub.Message) error {
		if !bankAnswers {
			return errors.New("the bank does not answer")
		}
		return nil
	})
	b.Publish("orders", "order-1")
	b.Drain()
	deadLetters, _ := b.DeadLetters("orders", "billing")
	fmt.Printf("%+v\n", deadLetters)

	bankAnswers = true
	count, _ := b.Redeliver("orders", "billing")
	confirmed, _ := b.Drain()
	fmt.Println(count, "offered again,", confirmed, "confirmed")
	// Output:
	// [{Topic:orders Offset:0 Payload:order-1 Attempts:1 Error:the bank does not answer}]
	// 1 offered again, 1 confirmed
}

// Each message goes to one member of the group.
func ExampleInGroup() {
	b, _ := pubsub.New(pubsub.Options{})
	defer b.Close()
	b.CreateTopic("orders")
	for _, name := range []string{"clerk-1", "clerk-2"} {
		b.Subscribe("orders", name, func(_ context.Context, m pubsub.Message) error {
			fmt.Println(name, m.Payload)
			return nil
		}, pubsub.InGroup("clerks"))
	}
	for _, payload := range []string{"order-1", "order-2", "order-3"} {
		b.Publish("orders", payload)
	}
	b.Drain()
	// Output:
	// clerk-1 order-1
	// clerk-2 order-2
	// clerk-1 order-3
}

// A topic removes old messages once its subscriptions have passed them. A subscription with the policy Drop gets only
// the last ones.
func ExampleRetain() {
	b, _ := pubsub.New(pubsub.Options{})
	defer b.Close()
	b.CreateTopic("ticks", pubsub.Retain(2))
	show := func(name string) pubsub.Handler {
		return func(_ context.Context, m pubsub.Message) error {
			fmt.Println(name, m.Payload)
			return nil
		}
	}
	b.Subscribe("ticks", "archive", show("archive"))
	b.Subscribe("ticks", "screen", show("screen"), pubsub.WithPolicy(pubsub.Drop))
	for i := range 3 {
		b.Publish("ticks", fmt.Sprint("tick-", i))
	}
	b.Drain()
	status, _ := b.Status("ticks", "screen")
	fmt.Println(status.Lost, "lost")
	// Output:
	// archive tick-0
	// archive tick-1
	// archive tick-2
	// screen tick-1
	// screen tick-2
	// 1 lost
}

// With a journal, a subscription continues where it was before a restart.
func Example_restart() {
	folder, err := os.MkdirTemp("", "")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(folder)
	open := func() *pubsub.Broker {
		journal, err := disk.Open(filepath.Join(folder, "orders.db"), disk.Options{})
		if err != nil {
			log.Fatal(err)
		}
		b, err := pubsub.New(pubsub.Options{Journal: journal})
		if err != nil {
			log.Fatal(err)
		}
		return b
	}
	show := func(_ context.Context, m pubsub.Message) error {
		fmt.Println(m.Offset, m.Payload)
		return nil
	}

	b := open()
	b.CreateTopic("orders")
	b.Subscribe("orders", "billing", show)
	b.Publish("orders", "order-1")
	b.Drain()
	b.Publish("orders", "order-2")
	b.Close()

	b = open()
	defer b.Close()
	b.Subscribe("orders", "billing", show)
	b.Drain()
	// Output:
	// 0 order-1
	// 1 order-2
}
