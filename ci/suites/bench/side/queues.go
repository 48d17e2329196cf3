package main

import (
	"context"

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
	switch queue {
	case "memory":
		return serve(openMemory(), event.ServeOptions{Workers: workers})
	case "file":
		return serve(openFile(place), event.ServeOptions{Workers: workers})
	case "calls":
		return calls()
	case "handles":
		return handles()
	case "plain-calls":
		return plainCalls()
	case "plain":
		return channel(workers)
	}
	return openNewer(queue, workers, place)
}

func openMemory() *event.Broker { return must(event.New(capacity, event.Options{})) }

// serve starts a service, and returns a sender of records without keys.
func serve(b *event.Broker, o event.ServeOptions) sender {
	must(b.Create(topic, partitions))
	must(b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
		handle(r.Payload)
		return nil
	}, o))
	return func(payload string, count int) {
		for range count {
			must(b.Send(ctx, topic, payload, event.SendOptions{Timeout: event.Forever}))
		}
	}
}

// calls publishes, polls and acknowledges each record on the sender's goroutine.
func calls() sender {
	b := openMemory()
	must(b.Create(topic, 1))
	must(b.Join(topic, group, member))
	return func(payload string, count int) {
		for range count {
			must(b.Publish(topic, 0, payload))
			r := must(b.Poll(topic, group, member, 1))[0]
			handle(r.Payload)
			must(b.Ack(topic, group, member, 0, r.Offset))
		}
	}
}

// handles does the same as calls, without looking up names.
func handles() sender {
	b := openMemory()
	must(b.Create(topic, 1))
	t := must(b.Topic(topic))
	c := must(t.Join(group, member))
	room := make([]event.Record, 0, 1)
	return func(payload string, count int) {
		for range count {
			must(t.Publish(0, payload))
			r := must(c.AppendPoll(room, 1))[0]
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
