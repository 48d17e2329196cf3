package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	topic, group, member = "orders", "billing", "m1"
	partitions, capacity = 6, 1000
	backlog              = partitions * capacity // the most records that are sent and not handled
)

var ctx = context.Background()

// A sender sends the payload count times, and waits for room.
type sender func(payload string, count int)

// open starts the workers of a queue.
func open(queue string, workers int, place string) sender {
	switch strings.TrimSuffix(queue, "+nosync") { // for Redis, that is a setting of the server
	case "calls":
		return calls(workers)
	case "handles":
		return handles()
	case "plain-calls":
		return plainCalls(workers)
	case "plain":
		return channel(workers)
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
	return openService(queue, workers, place)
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

func openMemory() *event.Broker { return must(event.New(capacity, event.Options{})) }

// calls publishes, polls and acknowledges each record on one goroutine. Each goroutine has a member and a partition.
func calls(threads int) sender {
	b, members := openMemory(), nameMembers(threads)
	must(b.Create(topic, threads))
	for _, m := range members {
		must(b.Join(topic, group, m))
	}
	return share(threads, func(p int, payload string, count int) {
		for range count {
			must(b.Publish(topic, p, payload))
			r := must(b.Poll(topic, group, members[p], 1))[0]
			handle(r.Payload)
			must(b.Ack(topic, group, members[p], p, r.Offset))
		}
	})
}

// nameMembers returns names whose first is member. Up to 9 of them are sorted, so the one at index p owns partition p.
func nameMembers(count int) (members []string) {
	for i := range count {
		members = append(members, fmt.Sprint("m", i+1))
	}
	return members
}

// share returns a sender that divides the count among goroutines. The first is the sender's own.
func share(threads int, send func(thread int, payload string, count int)) sender {
	return func(payload string, count int) {
		var others sync.WaitGroup
		for i := 1; i < threads; i++ {
			others.Go(func() { send(i, payload, (count+i)/threads) })
		}
		send(0, payload, count/threads)
		others.Wait()
	}
}

// handles does the same as calls with one thread, without looking up names.
func handles() sender {
	b := openMemory()
	must(b.Create(topic, 1))
	t := must(b.Topic(topic))
	c := must(t.Join(group, member))
	return func(payload string, count int) {
		for range count {
			must(t.Publish(0, payload))
			r := must(c.Poll(1))[0]
			handle(r.Payload)
			must(c.Ack(0, r.Offset))
		}
	}
}

func channel(workers int) sender {
	queue := make(chan string, backlog)
	for range workers {
		go func() {
			for payload := range queue {
				handle(payload)
			}
		}()
	}
	return func(payload string, count int) {
		for range count {
			queue <- payload
		}
	}
}
