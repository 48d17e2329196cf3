package event_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A worker runs until its context ends. The other examples leave out most checks of errors.
func Example() {
	ctx, stop := context.WithCancel(context.Background()) // in a program: signal.NotifyContext
	defer stop()
	b, err := eventbroker.At(ctx, "memory:", eventbroker.Options{}) // or a file, such as "orders.db"
	if err != nil {
		panic(err)
	}
	defer b.Close()
	if _, err := b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}}); err != nil {
		panic(err)
	}
	if _, err := b.Send(ctx, "orders", "book", event.SendOptions{Key: "ann", ID: "order-1"}); err != nil {
		panic(err)
	}

	bill := func(_ context.Context, record *event.HeldRecord) error {
		stop() // like Ctrl-C; Run lets the handler finish
		fmt.Println("billed", record.Key(), record.Payload)
		return nil // an error is retried for an hour
	}
	billing, err := b.Serve("orders", "billing", bill, event.ServeOptions{Workers: 10})
	if err != nil {
		panic(err)
	}
	if err := event.Run(ctx, billing); err != nil {
		panic(err)
	}
	// Output: billed ann book
}

// A record can have a key, an ID and headers.
func ExampleBroker_Send() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})

	b.Send(ctx, "orders", `{"item": "book"}`, event.SendOptions{
		Key:     "ann",
		ID:      "order-1",
		Headers: []event.Header{{Name: "currency", Value: "EUR"}},
	})

	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println(record.Key(), record.ID(), record.Header("currency"), record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	billing.WaitIdle(ctx)
	// Output: ann order-1 EUR {"item": "book"}
}

// Send waits for room only if it has a Timeout.
func ExampleBroker_Send_backPressure() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{Capacity: 1})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "book", event.SendOptions{})

	_, err := b.Send(ctx, "orders", "pen", event.SendOptions{})
	fmt.Println("full:", errors.Is(err, broker.ErrFull))

	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println("billed", record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	b.Send(ctx, "orders", "pen", event.SendOptions{Timeout: event.Forever}) // until ctx ends
	billing.WaitIdle(ctx)
	// Output:
	// full: true
	// billed book
	// billed pen
}

// A delayed record can be replaced or cancelled by its ID.
func ExampleBroker_Send_delay() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})

	b.Send(ctx, "orders", "one book", event.SendOptions{ID: "cart-1", Delay: time.Hour, Latest: true})
	b.Send(ctx, "orders", "two books", event.SendOptions{ID: "cart-1", Delay: time.Hour, Latest: true})
	b.Send(ctx, "orders", "pen", event.SendOptions{ID: "cart-2", Delay: time.Hour})
	b.Cancel("orders", "cart-2")

	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println("billed", record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	b.EndDelays("orders") // skips the hour
	billing.WaitIdle(ctx)
	// Output: billed two books
}

// An ID makes it safe to repeat a send.
func ExampleBroker_Send_duplicate() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})

	for range 2 {
		receipt, _ := b.Send(ctx, "orders", "book", event.SendOptions{ID: "order-1"})
		fmt.Println("duplicate:", receipt.Duplicate)
	}
	// Output:
	// duplicate: false
	// duplicate: true
}

// A batch is stored whole or not at all.
func ExampleBroker_SendMany() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})

	positions, err := b.SendMany(ctx, "orders", []event.ProducerRecord{
		{Payload: "book", Key: "ann", ID: "order-1"},
		{Payload: "pen", Key: "bob", ID: "order-2"},
	}, event.SendManyOptions{})
	fmt.Println(len(positions), err)
	// Output: 2 <nil>
}

// A failing record is retried. The later records of its key wait for it, and other keys go on.
func ExampleBroker_Serve() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "yacht", event.SendOptions{Key: "bob"})
	b.Send(ctx, "orders", "anchor", event.SendOptions{Key: "bob"})
	b.Send(ctx, "orders", "book", event.SendOptions{Key: "ann"})

	var hasCredit atomic.Bool
	billed := make(chan string)
	bill := func(_ context.Context, record *event.HeldRecord) error {
		if record.Payload == "yacht" && !hasCredit.Load() {
			return errors.New("no credit")
		}
		billed <- record.Payload
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{Workers: 10, HandlerTimeout: time.Minute})
	defer billing.Close()
	fmt.Println(<-billed)
	hasCredit.Store(true)
	fmt.Println(<-billed, <-billed)
	// Output:
	// book
	// yacht anchor
}

// Code below the handler can decide that no retry will help.
func Example_reject() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "unicorn", event.SendOptions{ID: "order-1"})

	reserve := func(item string) error { return fmt.Errorf("%w: no such item: %s", event.ErrReject, item) }
	bill := func(_ context.Context, record *event.HeldRecord) error {
		if err := reserve(record.Payload); err != nil {
			return fmt.Errorf("bill %s: %w", record.ID(), err)
		}
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	billing.WaitIdle(ctx)

	failures, _ := b.Failures("orders", "billing")
	fmt.Println(failures[0].Reason)
	// Output: bill order-1: rejected: no such item: unicorn
}

// The loop acknowledges each record when its body has finished, so the body must report a failure.
func ExampleBroker_Consume() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "book", event.SendOptions{})

	ctx, stop := context.WithCancel(ctx)
	defer stop()
	err := b.Consume(ctx, "orders", "billing", func(_ context.Context, record *event.HeldRecord) error {
		if record.Attempt == 1 {
			record.RetryBecause("the bank does not answer") // a returned error would also end the loop
			return nil
		}
		fmt.Println("billed", record.Payload, "in attempt", record.Attempt)
		stop() // ends the loop after this record
		return nil
	}, event.ConsumeOptions{})
	if err != nil {
		panic(err)
	}
	// Output: billed book in attempt 2
}

// A batch suits one transaction of a database. It has at most one record of each key.
func ExampleBroker_ServeBatches() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "book", event.SendOptions{Key: "ann"})
	b.Send(ctx, "orders", "pen", event.SendOptions{Key: "bob"})

	billing, _ := b.ServeBatches("orders", "billing", func(_ context.Context, batch event.Batch) error {
		_, err := fmt.Println("billed", len(batch), "orders")
		return err // after an error, the records come again one by one
	}, event.ServeOptions{}, event.BatchOptions{Size: 500})
	if err := billing.Drain(ctx); err != nil {
		panic(err)
	}
	// Output: billed 2 orders
}

// A test needs no sleep: WaitIdle returns when all records are handled, or at the first error of a handler.
func ExampleService_WaitIdle() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "book", event.SendOptions{})

	bill := func(_ context.Context, record *event.HeldRecord) error {
		if record.Attempt == 1 {
			return errors.New("the bank does not answer")
		}
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	fmt.Println(billing.WaitIdle(ctx))
	b.RetryNow("orders", "billing") // skips the back-off
	fmt.Println(billing.WaitIdle(ctx))
	// Output:
	// orders/0/0: attempt 1: the bank does not answer
	// <nil>
}

// Problems reports dead letters. When their cause is fixed, Redeliver tries them again.
func ExampleBroker_Redeliver() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Send(ctx, "orders", "yacht", event.SendOptions{})

	var hasPrice atomic.Bool
	bill := func(_ context.Context, record *event.HeldRecord) error {
		if !hasPrice.Load() {
			return fmt.Errorf("%w: no price", event.ErrReject)
		}
		fmt.Println("billed", record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	billing.WaitIdle(ctx)
	problems, _ := b.Problems()
	for _, p := range problems {
		fmt.Printf("%s in %s: %s\n", p.Kind, p.Group, p.Reason)
	}

	hasPrice.Store(true)
	failures, _ := b.Failures("orders", "billing")
	b.Redeliver("orders", "billing", event.Deliveries(failures))
	billing.WaitIdle(ctx)
	// Output:
	// dead_letters in billing: rejected: no price
	// billed yacht
}

// A paused group keeps its records, and Find says what has become of each.
func ExampleBroker_Pause() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println("billed", record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()

	b.Pause("orders", "billing")
	b.Send(ctx, "orders", "book", event.SendOptions{ID: "order-1"})
	status, _ := b.Find("orders", "order-1")
	fmt.Println(status.State)
	b.Resume("orders", "billing")
	billing.WaitIdle(ctx)
	// Output:
	// waiting
	// billed book
}

// With a history, a group can replay the records that it has handled.
func ExampleBroker_Retain() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.Retain("orders", event.Retention{Duration: 7 * 24 * time.Hour})
	b.Send(ctx, "orders", "book", event.SendOptions{})

	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println("billed", record.Payload)
		return nil
	}
	billing, _ := b.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	billing.WaitIdle(ctx)
	b.SeekTo("orders", "billing", event.Oldest)
	billing.WaitIdle(ctx)
	// Output:
	// billed book
	// billed book
}

// A backup opens read-only.
func ExampleBroker_Backup() {
	ctx := context.Background()
	b, _ := eventbroker.At(ctx, "memory:", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	folder, _ := os.MkdirTemp("", "shop")
	defer os.RemoveAll(folder)

	path := filepath.Join(folder, "backup.db")
	if err := b.Backup(path); err != nil {
		panic(err)
	}
	restored, _ := eventbroker.At(ctx, path, eventbroker.Options{})
	defer restored.Close()
	fmt.Println(restored.Groups("orders"))
	// Output: [billing] <nil>
}
