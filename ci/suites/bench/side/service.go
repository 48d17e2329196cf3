package main

import (
	"context"
	"fmt"
	"log"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// prefetch is the most records that all workers of a queue with batches take in advance.
const prefetch = 1000

// openService starts a service, and returns its sender. The queue is a home and its ways, with + between them.
func openService(queue string, workers int, place string) sender {
	home, _, _ := strings.Cut(queue, "+")
	if !slices.Contains([]string{"memory", "file", "cluster"}, home) {
		log.Fatalf("there is no queue %q", queue)
	}
	ways := strings.Split(queue, "+")[1:]
	o := event.ServeOptions{Workers: workers, Order: event.ByPartition}
	nextKey := func() string { return "" }
	newSender := singly
	for _, way := range ways {
		switch way {
		case "keys":
			nextKey = customers()
		case "bykey":
			nextKey = customers()
			o.Order = event.ByKey
		case "many":
			newSender = inBatches
		case "batches":
			newSender = inBatches
			o.Prefetch = prefetch
		case "ids":
			newSender = withIDs
		}
	}
	b := openBroker(queue, place)
	must(b.Create(topic, partitions))
	must(b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
		handle(r.Payload)
		return nil
	}, o))
	if slices.Contains(ways, "retain") {
		must(b.Retain(topic, event.Retention{MaxBytes: 4_000_000}))
	}
	return newSender(b, nextKey)
}

// openBroker opens the place with the defaults, except for the capacity and the way nosync.
func openBroker(queue, place string) *event.Broker {
	o := eventbroker.Options{Capacity: capacity}
	// With --against, this program is also built with commits that lack the field. Their sync is off by default.
	if noSync := reflect.ValueOf(&o).Elem().FieldByName("NoSync"); noSync.IsValid() {
		noSync.SetBool(strings.Contains(queue, "+nosync"))
	}
	return must(eventbroker.At(ctx, place, o))
}

// customers returns a function that returns 1,000 keys in turn.
func customers() func() string {
	keys := make([]string, 1000)
	for i := range keys {
		keys[i] = fmt.Sprint("customer-", i)
	}
	sent := 0
	return func() string {
		sent++
		return keys[sent%len(keys)]
	}
}

func inBatches(b *event.Broker, nextKey func() string) sender {
	var records []event.ProducerRecord
	return func(payload string, count int) {
		records = records[:0]
		for range count {
			records = append(records, event.ProducerRecord{Key: nextKey(), Payload: payload})
		}
		must(b.SendMany(ctx, topic, records, event.SendManyOptions{Timeout: event.Forever}))
	}
}

func singly(b *event.Broker, nextKey func() string) sender {
	return func(payload string, count int) {
		for range count {
			must(b.Send(ctx, topic, payload, event.SendOptions{Key: nextKey(), Timeout: event.Forever}))
		}
	}
}

// withIDs reuses its buffer, so that making the ids costs little. The broker copies them.
func withIDs(b *event.Broker, nextKey func() string) sender {
	id := []byte("order-000000000000")
	return func(payload string, count int) {
		for range count {
			i := len(id) - 1
			for ; id[i] == '9'; i-- {
				id[i] = '0'
			}
			id[i]++
			o := event.SendOptions{Key: nextKey(), ID: unsafe.String(&id[0], len(id)), Timeout: event.Forever}
			must(b.Send(ctx, topic, payload, o))
		}
	}
}
