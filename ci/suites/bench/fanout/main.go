// Command fanout publishes messages to subscribers in Go. ../experiment/fanout.go starts it, and describes its
// arguments, input and output. If CPUPROFILE names a file, it writes a profile there.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/gochannel"

	"github.com/eventbroker/eventbroker/broker/pubsub"
)

const (
	topic  = "orders"
	retain = 1000
)

var (
	ctx     = context.Background()
	payload = strings.Repeat("x", 100)
)

// A counter has the deliveries to one subscriber. It fills a cache line, so that subscribers do not slow each other.
type counter struct {
	n int
	_ [56]byte
}

// A publisher publishes this many messages, and returns when all subscribers have handled them.
type publisher func(messages int)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: fanout QUEUE SUBSCRIBERS")
	}
	if path := os.Getenv("CPUPROFILE"); path != "" {
		check(pprof.StartCPUProfile(must(os.Create(path))))
		defer pprof.StopCPUProfile()
	}
	counters := make([]counter, must(strconv.Atoi(os.Args[2])))
	publish := open(os.Args[1], counters)
	for due := 0; ; {
		var messages int
		var pause, duration time.Duration
		_, err := fmt.Scanln(&messages, &pause, &duration)
		if errors.Is(err, io.EOF) {
			return
		}
		check(err)
		for began, more := time.Now(), true; more; more = time.Since(began) < duration {
			publish(messages)
			due += messages * len(counters)
		}
		counted := 0
		for _, c := range counters {
			counted += c.n
		}
		fmt.Println(due, counted, 0)
	}
}

// open subscribes a handler for each counter.
func open(queue string, counters []counter) publisher {
	switch queue {
	case "drain":
		return ours(pubsub.Synchronous, counters)
	case "lanes":
		return ours(pubsub.Lanes, counters)
	case "pool":
		return ours(pubsub.Pool, counters)
	case "plain":
		return plain(counters)
	case "watermill":
		return watermill(counters)
	}
	log.Fatalf("there is no queue %q", queue)
	return nil
}

func ours(dispatcher pubsub.Dispatcher, counters []counter) publisher {
	b := must(pubsub.New(pubsub.Options{Dispatcher: dispatcher}))
	must(b.CreateTopic(topic, pubsub.Retain(retain)))
	for i := range counters {
		check(b.Subscribe(topic, fmt.Sprint("s", i), func(context.Context, pubsub.Message) error {
			counters[i].n++
			return nil
		}))
	}
	return func(messages int) {
		for range messages {
			must(b.Publish(topic, payload))
		}
		if dispatcher == pubsub.Synchronous {
			must(b.Drain())
		} else {
			check(b.WaitIdle(ctx))
		}
	}
}

func plain(counters []counter) publisher {
	t := &plainTopic{name: topic}
	for i := range counters {
		s := &plainSubscription{handler: func(string, plainMessage) bool {
			counters[i].n++
			return true
		}}
		s.active.Store(true)
		t.subscriptions = append(t.subscriptions, s)
	}
	b := &plainBroker{topics: map[string]*plainTopic{topic: t}}
	return func(messages int) {
		for range messages {
			b.publish(topic, payload)
		}
		b.drain()
	}
}

// watermill uses gochannel with a buffer, which does not keep the order. Messages have no UUID, because creating one
// takes long and programs can do without.
func watermill(counters []counter) publisher {
	channel := gochannel.NewGoChannel(gochannel.Config{OutputChannelBuffer: retain}, nil)
	var owed sync.WaitGroup
	for i := range counters {
		received := must(channel.Subscribe(ctx, topic))
		go func() {
			for m := range received {
				counters[i].n++
				m.Ack()
				owed.Done()
			}
		}()
	}
	bytes := []byte(payload)
	return func(messages int) {
		owed.Add(messages * len(counters))
		for range messages {
			check(channel.Publish(topic, message.NewMessage("", bytes)))
		}
		owed.Wait()
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
