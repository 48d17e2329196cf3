// Command client uses a cluster. The tests build it with each release, so it uses only calls that all releases have.
// They add either dead_letters.go or failures.go, whichever fits the release.
//
//	client URL fill        makes records, groups and dead letters in both brokers
//	client URL dump        prints the state that fill has made
//	client URL load TOPIC  sends and handles numbered records until SIGTERM; fails if one is lost or repeated
//	client URL stock       sends a backlog
//	client URL drain       takes that backlog; fails unless each record comes once, intact and in order
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/message"
)

var ctx = context.Background()

func main() {
	options := natscluster.Options{Binary: true, Timeout: 2 * time.Minute, Lease: time.Hour}
	b := must(natscluster.Connect(ctx, os.Args[1], "shop", 100, options))
	m := must(natscluster.ConnectMessage(ctx, os.Args[1], "shop", 1, options))
	switch os.Args[2] {
	case "fill":
		fill(b, m) // the brokers stay open, so that members and deliveries remain
		return
	case "dump":
		dump(b, m)
	case "load":
		load(b, os.Args[3])
	case "stock":
		stock(b)
	case "drain":
		drain(b)
	}
	_, _ = b.Close(), m.Close()
}

func fill(b *event.Broker, m *message.Broker) {
	must(b.Create("orders", 3))
	billing := must(must(b.Topic("orders")).Join("billing", "a"))
	must(b.Join("orders", "audit", "b"))
	must(m.CreateTopic("mails"))
	for n := range 60 {
		headers := []event.Header{{Name: "n", Value: strconv.Itoa(n)}}
		must(b.Send(ctx, "orders", fmt.Sprint("order\xff", n), event.SendOptions{Key: strconv.Itoa(n % 7), Headers: headers}))
		must(m.Publish("mails", fmt.Sprint("mail", n)))
	}
	for n := range 30 {
		r := must(billing.Next(ctx, nil, 1)).Records[0]
		must(billing.Next(ctx, []event.Settlement{r.Settle([]event.Outcome{event.Ack, event.Reject, event.Retry}[n%3])}, 0))
		d, _, err := m.Poll("mails", "post")
		must(d, err)
		must(m.Nack("mails", "post", d.Offset, d.Attempt))
	}
	must(billing.Next(ctx, nil, 1))
}

// dump names every field, so that a new field does not change its output.
func dump(b *event.Broker, m *message.Broker) {
	description := must(b.Describe("orders"))
	for _, g := range description.Groups {
		for i, p := range g.Partitions {
			fmt.Println(g.Name, g.Members, *p.Owner, p.Committed, p.Lag, p.Attempts, p.DeadLetters, p.InFlight, p.Since.UnixMilli(),
				description.Partitions[i].Earliest, description.Partitions[i].Next)
		}
	}
	for _, r := range deadLetters(b, "orders", "billing") {
		fmt.Printf("%d %d %q %q %d %d\n", r.Partition, r.Offset, r.Payload, r.Attributes, r.Attempt, r.Delivery)
	}
	for _, letter := range must(m.DeadLetters("mails", "post")) {
		fmt.Printf("%d %q %d\n", letter.Offset, letter.Payload, letter.Attempts)
	}
	// A new group reads every record, and is deleted so that the state stays as it was.
	must(b.Join("orders", "reader", "c"))
	for i, p := range description.Partitions {
		must(b.Seek("orders", "reader", i, p.Earliest))
	}
	for records := must(b.Poll("orders", "reader", "c", 3)); len(records) > 0; records = must(b.Poll("orders", "reader", "c", 3)) {
		for _, r := range records {
			fmt.Printf("%d %d %q\n", r.Partition, r.Offset, r.Payload)
			must(b.Ack("orders", "reader", "c", r.Partition, r.Offset))
		}
	}
	must(b.DeleteGroup("orders", "reader"))
}

// load prints the number of handled records from time to time.
func load(b *event.Broker, topic string) {
	stopping, stop := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer stop()
	must(b.Create(topic, 1))
	var sent, handled int64
	service := must(b.Serve(topic, "g", func(_ context.Context, r *event.HeldRecord) error {
		if r.Payload != fmt.Sprint(handled) {
			log.Fatalf("record %d was delivered as %q", handled, r.Payload)
		}
		if handled++; handled%20 == 0 {
			fmt.Println(handled)
		}
		return nil
	}, event.ServeOptions{}))
	for ; stopping.Err() == nil; sent++ {
		if at := must(b.Send(ctx, topic, fmt.Sprint(sent), event.SendOptions{Timeout: event.Forever})); at.Offset != sent {
			log.Fatalf("record %d got the offset %d", sent, at.Offset)
		}
	}
	if service.Drain(ctx); handled != sent {
		log.Fatalf("%d records were sent, but %d handled", sent, handled)
	}
}

const stockPartitions, stockOffsets = 8, 100

func stockPayload(partition int, offset int64) string {
	return strings.Repeat(fmt.Sprintf("stock%d-%02d ", partition, offset), 50)
}

func stock(b *event.Broker) {
	must(b.Create("stock", stockPartitions))
	must(b.Join("stock", "g", "m"))
	for offset := range int64(stockOffsets) {
		var messages []event.Message
		for p := range stockPartitions {
			messages = append(messages, event.Message{Partition: p, Payload: stockPayload(p, offset)})
		}
		must(b.PublishMany("stock", messages))
	}
}

func drain(b *event.Broker) {
	c := must(must(b.Topic("stock")).Join("g", "m"))
	for offset := range int64(stockOffsets) {
		var taken []event.Position
		for _, r := range must(c.Poll(stockPartitions)) {
			if r.Offset != offset || r.Payload != stockPayload(r.Partition, offset) {
				log.Fatalf("offset %d was delivered as %+v", offset, r)
			}
			taken = append(taken, event.Position{Partition: r.Partition, Offset: offset})
		}
		if len(taken) != stockPartitions {
			log.Fatalf("offset %d is in only %d partitions", offset, len(taken))
		}
		must(b.AckMany("stock", "g", "m", taken))
	}
	if extra := must(c.Poll(1)); len(extra) > 0 {
		log.Fatalf("a record was repeated: %+v", extra)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
