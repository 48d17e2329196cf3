package event_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func Example() {
	b, err := event.New(1000, event.Options{}) // at most 1,000 records a partition
	if err != nil {
		panic(err)
	}
	defer b.Close()

	b.Create("orders", 1)
	b.CreateGroup("orders", "billing") // the topic keeps every record for this group
	offset, _ := b.Publish("orders", 0, "a book")
	fmt.Println("published at", offset)

	owned, _ := b.Join("orders", "billing", "m1")
	fmt.Println("m1 owns", owned)
	records, _ := b.Poll("orders", "billing", "m1", event.MaxRecords)
	fmt.Println(records)
	acked, _ := b.Ack("orders", "billing", "m1", records[0].Partition, records[0].Offset)
	fmt.Println(acked)
	// Output:
	// published at 0
	// m1 owns [0]
	// [{orders 0 0 a book}]
	// true
}

// The loop waits for records and acknowledges each when the body has finished.
func ExampleBroker_Consume() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 1)
	b.CreateGroup("orders", "billing")
	b.Publish("orders", 0, "a book")
	b.Publish("orders", 0, "a pen")

	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	for record, err := range b.Consume(ctx, "orders", "billing", event.ConsumeOptions{}) {
		if err != nil {
			panic(err)
		}
		fmt.Println(record.Payload, record.Attempt)
		switch {
		case record.Attempt == 1:
			record.Retry() // the attempt has failed: deliver the record again
		case record.Payload == "a pen":
			stop() // ends the loop after this record
		}
	}
	// Output:
	// a book 1
	// a book 2
	// a pen 1
	// a pen 2
}

// Workers call the handler with each record. An error means that the attempt has failed.
func ExampleBroker_Serve() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 6)

	bill := func(_ context.Context, order *event.HeldRecord) error {
		if order.Payload == "a yacht" {
			return errors.New("no credit")
		}
		return nil
	}
	billing, err := b.Serve("orders", "billing", bill, event.ServeOptions{Workers: 3, MaxAttempts: 2})
	if err != nil {
		panic(err)
	}
	b.Publish("orders", 0, "a book")
	fmt.Println(billing.WaitIdle(context.Background()))
	b.Publish("orders", 1, "a yacht")
	fmt.Println(billing.WaitIdle(context.Background())) // returns at once when a handler fails

	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	fmt.Println(billing.Stop(ctx)) // the records whose handlers are late
	// Output:
	// <nil>
	// orders/1/0: attempt 1: no credit
	// []
}

// A dead letter says why its last attempt has failed, and can be delivered again.
func ExampleBroker_Failures() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 1)
	b.CreateGroup("orders", "billing")
	b.Publish("orders", 0, "a yacht")
	for record := range b.Consume(context.Background(), "orders", "billing", event.ConsumeOptions{Member: "m1"}) {
		record.RejectBecause("no credit")
		break
	}

	failures, _ := b.Failures("orders", "billing")
	for _, f := range failures {
		fmt.Printf("%s gave up %s: %s\n", f.Member, f.Record.Payload, f.Reason)
	}
	fmt.Println(b.Redeliver("orders", "billing", event.Deliveries(failures)))
	// Output:
	// m1 gave up a yacht: no credit
	// 1 <nil>
}

// A worker settles the records that it has handled and takes the next ones in one call.
func ExampleConsumer_Next() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 1)
	orders, _ := b.Topic("orders")
	orders.Publish(0, "a book")
	worker, _ := orders.Join("billing", "m1")

	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	var done []event.Settlement
	for {
		taken, err := worker.Next(ctx, done, 1)
		if err != nil { // the context has ended, and the last record is settled
			break
		}
		done = done[:0]
		for _, r := range taken.Records {
			fmt.Println(r.Payload, r.Attempt)
			if r.Attempt < 3 {
				done = append(done, r.Settle(event.Retry))
			} else {
				done = append(done, r.Settle(event.Ack))
				stop()
			}
		}
	}
	// Output:
	// a book 1
	// a book 2
	// a book 3
}

func ExampleBroker_Join() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 3)

	a, _ := b.Join("orders", "billing", "a")
	fmt.Println("a owns", a)
	other, _ := b.Join("orders", "billing", "b")
	a, _ = b.Join("orders", "billing", "a") // joining again returns the current partitions
	fmt.Println("a owns", a, "and b owns", other)
	// Output:
	// a owns [0 1 2]
	// a owns [0 2] and b owns [1]
}

// If a partition is full, Publish returns Full: the groups are behind.
func ExampleBroker_Publish() {
	b, _ := event.New(1, event.Options{})
	defer b.Close()
	b.Create("orders", 1)

	fmt.Println(b.Publish("orders", 0, "a"))
	offset, _ := b.Publish("orders", 0, "b")
	fmt.Println(offset == event.Full)
	_, err := b.Publish("order", 0, "b")
	fmt.Println(err, errors.Is(err, broker.ErrInvalidArgument))
	// Output:
	// 0 <nil>
	// true
	// invalid argument: topic: "order" does not exist; the topics are: orders true
}

// A member gets one record of a partition at a time: the next one after an ack,
// the same one after a retry.
func ExampleBroker_Retry() {
	b, _ := event.New(2, event.Options{})
	defer b.Close()
	b.Create("orders", 1)
	b.Publish("orders", 0, "a")
	b.Publish("orders", 0, "b")
	b.Join("orders", "billing", "m1")

	fmt.Println(b.Poll("orders", "billing", "m1", 2))
	b.Retry("orders", "billing", "m1", 0, 0) // deliver it again
	fmt.Println(b.Poll("orders", "billing", "m1", 2))
	b.Ack("orders", "billing", "m1", 0, 0)
	fmt.Println(b.Poll("orders", "billing", "m1", 2))
	// Output:
	// [{orders 0 0 a}] <nil>
	// [{orders 0 0 a}] <nil>
	// [{orders 0 1 b}] <nil>
}

// Handles look up names once.
func ExampleBroker_Topic() {
	b, _ := event.New(10, event.Options{})
	defer b.Close()
	b.Create("orders", 1)

	orders, err := b.Topic("orders")
	if err != nil {
		panic(err)
	}
	m1, err := orders.Join("billing", "m1")
	if err != nil {
		panic(err)
	}
	orders.Publish(0, "a book")
	records, _ := m1.Poll(event.MaxRecords)
	for _, r := range records {
		fmt.Println(r.Partition, r.Offset, r.Payload)
		m1.Ack(r.Partition, r.Offset)
	}
	// Output:
	// 0 0 a book
}

// A batch publishes all messages in one atomic call.
func ExampleBroker_PublishMany() {
	b, _ := event.New(2, event.Options{})
	defer b.Close()
	b.Create("orders", 2)

	offsets, _ := b.PublishMany("orders", []event.Message{
		{Partition: 0, Payload: "a"},
		{Partition: 1, Payload: "b"},
		{Partition: 0, Payload: "c"},
		{Partition: 0, Payload: "d"},
	})
	fmt.Println(offsets) // partition 0 was full for the last one
	_, err := b.PublishMany("orders", []event.Message{{Partition: 1, Payload: "e"}, {Partition: 2, Payload: "f"}})
	fmt.Println(err) // and nothing was published
	// Output:
	// [0 0 1 -1]
	// invalid argument: messages: partition of message 1: 2 is outside 0 through 1
}

func ExampleBroker_AckMany() {
	b, _ := event.New(2, event.Options{})
	defer b.Close()
	b.Create("orders", 2)
	b.PublishMany("orders", []event.Message{{Partition: 0, Payload: "a"}, {Partition: 1, Payload: "b"}})
	b.Join("orders", "billing", "m1")
	records, _ := b.Poll("orders", "billing", "m1", event.MaxRecords)

	var done []event.Position
	for _, r := range records {
		done = append(done, event.Position{Partition: r.Partition, Offset: r.Offset})
	}
	fmt.Println(b.AckMany("orders", "billing", "m1", done))
	// Output:
	// [true true] <nil>
}
