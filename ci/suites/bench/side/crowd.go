package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/eventbroker/eventbroker/broker/event"
)

// joinCrowd is one process of a crowd. ../experiment/crowd.go describes its arguments, input and output.
func joinCrowd(queue, place, roleAndTopic string) {
	role, topic, _ := strings.Cut(roleAndTopic, ":")
	threads := 1
	if role == "send" {
		threads = 0 // a sender handles no records
	}
	var send func(payload string)
	switch home, _, _ := strings.Cut(queue, "+"); home {
	case "file":
		send = shareFile(place, topic, threads, queue)
	case "redis":
		send = shareRedis(place, topic, threads)
	default:
		log.Fatalf("there is no queue %q", queue)
	}
	socket := os.NewFile(3, "socket")
	fmt.Fprintln(socket, os.Getpid()) // says that this process is ready
	for lines := bufio.NewScanner(socket); lines.Scan(); {
		if role == "send" {
			line := lines.Text()
			go func() { fmt.Fprintln(socket, sendOnTime(send, line)) }() // the input may end meanwhile
			continue
		}
		fmt.Fprintln(socket, takeDelays()...)
	}
}

// sendOnTime sends at least one record, and returns the count. A sender that is late catches up until the end.
func sendOnTime(send func(payload string), line string) (count int) {
	var due, pause, end time.Duration
	must(fmt.Sscan(line, &due, &pause, &end))
	for ; count == 0 || max(due, clock()) < end; count++ {
		time.Sleep(due - clock())
		send(timedPayload())
		due += pause
	}
	return count
}

// shareFile starts a service unless threads is 0, and returns a function that sends a record.
func shareFile(path, topic string, threads int, queue string) func(payload string) {
	b := openBroker(queue, path)
	o := event.ServeOptions{Workers: threads, Order: event.ByPartition}
	if strings.Contains(queue, "+bykey") {
		o.Order = event.ByKey
		must(b.Create(topic, partitions))
	} else {
		must(b.Create(topic, 16))
	}
	if threads > 0 {
		s := must(b.Serve(topic, group, func(_ context.Context, r *event.HeldRecord) error {
			handle(r.Payload)
			return nil
		}, o))
		go func() { log.Fatal("the service has ended: ", s.Wait(ctx)) }()
	}
	return func(payload string) {
		key := fmt.Sprint("customer-", rand.N(1000))
		must(b.Send(ctx, topic, payload, event.SendOptions{Key: key, Timeout: event.Forever}))
	}
}

// shareRedis does the same as shareFile with a stream. Like a service, a thread takes one entry at a time.
func shareRedis(socket, topic string, threads int) func(payload string) {
	client := redis.NewClient(&redis.Options{Network: "unix", Addr: socket, PoolSize: threads + 1})
	if err := client.XGroupCreateMkStream(ctx, topic, group, "0").Err(); !redis.HasErrorPrefix(err, "BUSYGROUP") {
		check(err)
	}
	for i := range threads {
		go readBatches(client, topic, fmt.Sprint(os.Getpid(), "-", i), 1)
	}
	return func(payload string) {
		entry := &redis.XAddArgs{Stream: topic, MaxLen: backlog, Approx: true, Values: []string{"payload", payload}}
		check(client.XAdd(ctx, entry).Err())
	}
}
