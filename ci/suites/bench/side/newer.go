//go:build !earlier

package main

import (
	"fmt"
	"strings"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/file"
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
	case "redis+batches":
		return redisStream(place, workers)
	}
	home, way, _ := strings.Cut(queue, "+")
	if way == "at" {
		return serveInWay(must(eventbroker.At(ctx, place, eventbroker.Options{Capacity: capacity})), way, workers)
	}
	if home == "synced" || durable {
		o := file.Options{Capacity: capacity, Sync: home == "synced", SyncSends: durable}
		return serveInWay(must(file.Open(place, o)), way, workers)
	}
	return serveInWay(openHome(home, place), way, workers)
}

func serveInWay(b *event.Broker, way string, workers int) sender {
	o := event.ServeOptions{Workers: workers}
	switch way {
	case "bykey":
		o.Order = event.ByKey
	case "batches":
		o.Order = event.ByKey
		o.Prefetch = prefetch
	}
	send := serve(b, o)
	switch way {
	case "at", "keys", "bykey":
		return withKeys(b, customers())
	case "many":
		return inBatches(b, func() string { return "" })
	case "batches":
		return inBatches(b, customers())
	case "ids":
		return withIDs(b)
	case "retain":
		must(b.Retain(topic, event.Retention{MaxBytes: 4_000_000}))
	}
	return send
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

func withKeys(b *event.Broker, nextKey func() string) sender {
	return func(payload string, count int) {
		for range count {
			must(b.Send(ctx, topic, payload, event.SendOptions{Key: nextKey(), Timeout: event.Forever}))
		}
	}
}

// withIDs reuses its buffer, so that making the ids costs little. The broker copies them.
func withIDs(b *event.Broker) sender {
	id := []byte("order-000000000000")
	return func(payload string, count int) {
		for range count {
			i := len(id) - 1
			for ; id[i] == '9'; i-- {
				id[i] = '0'
			}
			id[i]++
			o := event.SendOptions{ID: unsafe.String(&id[0], len(id)), Timeout: event.Forever}
			must(b.Send(ctx, topic, payload, o))
		}
	}
}
