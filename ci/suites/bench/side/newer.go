//go:build !earlier

package main

import (
	"fmt"
	"log"
	"slices"
	"strings"
	"time"
	"unsafe"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// prefetch is the most records that all workers of a queue with batches take in advance.
const prefetch = 1000

// openNewer opens a queue of another library, or a queue that needs calls which a release lacks.
func openNewer(queue string, workers int, place string) sender {
	queue, durable := strings.CutSuffix(queue, "+durable")
	switch queue {
	case "watermill":
		return watermillRouter()
	case "jetstream":
		return jetStream(place, workers)
	case "jetstream+batches":
		return jetStreamInBatches(place, workers)
	case "redis":
		return redisStream(place, workers)
	case "redis+batches":
		return redisInBatches(place, workers)
	}
	words := strings.Split(queue, "+")
	if !slices.Contains([]string{"memory", "file", "synced", "cluster"}, words[0]) {
		log.Fatalf("there is no queue %q", queue)
	}
	o := eventbroker.Options{Capacity: capacity, Sync: words[0] == "synced", SyncSends: durable}
	return serveInWays(must(eventbroker.At(ctx, place, o)), words[1:], workers)
}

func serveInWays(b *event.Broker, ways []string, workers int) sender {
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
	serve(b, o)
	if slices.Contains(ways, "retain") {
		must(b.Retain(topic, event.Retention{MaxBytes: 4_000_000}))
	}
	return newSender(b, nextKey)
}

// bounded makes the sender of another library wait for room, as a topic does.
func bounded(send sender) sender {
	sent := 0
	return func(payload string, count int) {
		sent += count
		for sent-int(handled.Load()) > backlog {
			time.Sleep(time.Millisecond)
		}
		send(payload, count)
	}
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
