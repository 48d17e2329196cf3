package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

var running, stop = context.WithCancel(context.Background())

func insertAll(_ context.Context, batch event.Batch) error {
	defer stop()
	for _, record := range batch {
		fmt.Print(record.Payload, " ")
	}
	return nil
}

func work(ctx context.Context, b *event.Broker) error {
	// BLOCK
}

func main() {
	b, _ := eventbroker.At(running, "orders.db", eventbroker.Options{})
	defer b.Close()
	b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	b.SendMany(running, "orders", []event.ProducerRecord{{Payload: "book"}, {Payload: "pen"}}, event.SendManyOptions{})
	if err := work(running, b); err != nil {
		log.Fatal(err)
	}
}
