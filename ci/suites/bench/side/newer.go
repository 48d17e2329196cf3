//go:build !earlier

package main

import (
	"context"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// prefetch is the most records that all workers of a queue with batches take in advance.
const prefetch = 1000

// otherTopic is the second topic of the queues with +pipeline or +backlog.
const otherTopic = "carts"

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
	connect := func() *event.Broker { return must(eventbroker.At(ctx, place, o)) }
	return serveInWays(connect, words[1:], workers)
}

func serveInWays(connect func() *event.Broker, ways []string, workers int) sender {
	b := connect()
	o := event.ServeOptions{Workers: workers, Order: event.ByPartition}
	nextKey := func() string { return "" }
	newSender := singlyTo(topic)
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
		case "senders":
			newSender = concurrently
		case "backlog":
			newSender = besideBacklog
		case "behind":
			newSender = behindBacklog
		case "pipeline":
			newSender = singlyTo(otherTopic)
			forward(b, workers)
		}
	}
	serve(b, o)
	if slices.Contains(ways, "retain") {
		must(b.Retain(topic, event.Retention{MaxBytes: 4_000_000}))
	}
	if slices.Contains(ways, "apart") {
		b = connect()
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

func singlyTo(topic string) func(b *event.Broker, nextKey func() string) sender {
	return func(b *event.Broker, nextKey func() string) sender {
		return func(payload string, count int) {
			for range count {
				must(b.Send(ctx, topic, payload, event.SendOptions{Key: nextKey(), Timeout: event.Forever}))
			}
		}
	}
}

// concurrently shares each step among 16 goroutines.
func concurrently(b *event.Broker, nextKey func() string) sender {
	return func(payload string, count int) {
		keys := make(chan string, count)
		for range count {
			keys <- nextKey()
		}
		close(keys)
		var senders sync.WaitGroup
		for range 16 {
			senders.Go(func() {
				for key := range keys {
					must(b.Send(ctx, topic, payload, event.SendOptions{Key: key, Timeout: event.Forever}))
				}
			})
		}
		senders.Wait()
	}
}

// forward starts a service whose handler sends the records of the other topic on.
func forward(b *event.Broker, workers int) {
	must(b.Create(otherTopic, partitions))
	must(b.Serve(otherTopic, group, func(ctx context.Context, r *event.HeldRecord) error {
		must(b.Send(ctx, topic, r.Payload, event.SendOptions{Key: r.Key(), Timeout: event.Forever}))
		return nil
	}, event.ServeOptions{Workers: workers}))
}

// besideBacklog sends a whole step at once. Until the workers have handled it, it sends to the other topic, which has no workers.
func besideBacklog(b *event.Broker, nextKey func() string) sender {
	must(b.CreateWith(otherTopic, event.CreateOptions{Partitions: 64, Groups: []string{group}}))
	fill := inBatches(b, nextKey)
	var others uint64
	counter = func() uint64 { return others }
	return func(payload string, count int) {
		end := handled.Load() + int64(count)
		fill(payload, count)
		for ; handled.Load() < end; others++ {
			must(b.Send(ctx, otherTopic, payload, event.SendOptions{Key: nextKey(), Timeout: event.Forever}))
		}
	}
}

// behindBacklog keeps the workers behind, while it sends single records to their topic.
func behindBacklog(b *event.Broker, nextKey func() string) sender {
	const least = 20
	fill := inBatches(b, nextKey)
	sendSingly := singlyTo(topic)(b, nextKey)
	sent := 0
	return func(payload string, count int) {
		for end := sent + count; sent < end; {
			if sent-int(handled.Load()) < least {
				batch := min(least, end-sent)
				fill(payload, batch)
				sent += batch
			} else {
				sendSingly(payload, 1)
				sent++
			}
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
