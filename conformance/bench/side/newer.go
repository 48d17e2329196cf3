//go:build !earlier

package main

import (
	"fmt"
	"strings"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// openNewer opens a queue of another library, or a queue that needs calls which a release lacks.
func openNewer(queue string, workers int, place string) sender {
	home, way, _ := strings.Cut(queue, "+")
	var b *event.Broker
	switch home {
	case "watermill":
		return watermillRouter()
	case "jetstream":
		return jetStream(place, workers, way == "prefetch")
	case "file", "synced":
		b = must(file.Open(place, file.Options{Capacity: capacity, Sync: home == "synced"}))
	default:
		b = openHome(home, place)
	}
	o := event.ServeOptions{Workers: workers}
	if way == "bykey" {
		o.Order = event.ByKey
	}
	send := serve(b, o)
	switch way {
	case "keys", "bykey":
		return withKeys(b)
	case "many":
		return inBatches(b)
	case "ids":
		return withIDs(b)
	case "retain":
		must(b.Retain(topic, event.Retention{MaxBytes: 4_000_000}))
	}
	return send
}

func inBatches(b *event.Broker) sender {
	var records []event.ProducerRecord
	return func(payload string, count int) {
		records = records[:0]
		for range count {
			records = append(records, event.ProducerRecord{Payload: payload})
		}
		must(b.SendMany(ctx, topic, records, event.SendManyOptions{Timeout: event.Forever}))
	}
}

func withKeys(b *event.Broker) sender {
	keys := make([]string, 1000)
	for i := range keys {
		keys[i] = fmt.Sprint("customer-", i)
	}
	sent := 0
	return func(payload string, count int) {
		for range count {
			sent++
			must(b.Send(ctx, topic, payload, event.SendOptions{Key: keys[sent%len(keys)], Timeout: event.Forever}))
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
