// Command load is the client of ../experiment/replica.go. It moves numbered records of 1,000 bytes, and fails unless
// the records of each key arrive once, intact and in order.
//
// Its arguments are ADDRESS TASK COUNT. With jetstream+ before a server's URL, it uses a plain stream. The tasks are:
//
//	send      sends COUNT records
//	drain     takes and acknowledges them
//	single    sends and takes COUNT records one at a time, behind a small backlog
//	batches   the same with batches
//	spread    creates COUNT groups, at equal distances in the records of send
//	lag       lets these groups take turns, until each has reached the place of the next
//
// At the end it prints the number of records, and the nanoseconds of the task and of its longest call.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

const (
	topic, group = "orders", "billing"
	partitions   = 64
	keys         = 16 * partitions
	sendBatch    = 256
	takeBatch    = 64
	// standing is the backlog of single and batches. It fits a replica's cache, and nearly causes a checkpoint.
	standing = 14_000
	timeout  = 2 * time.Minute
)

var (
	ctx     = context.Background()
	padding = strings.Repeat("x", 990)
	began   = time.Now()
	longest time.Duration
)

// A queue is a broker or a stream.
type queue interface {
	// send sends the records from first up to end, and waits until they are stored.
	send(first, end int)
	// take acknowledges the records that it has last returned, and returns at most count payloads.
	take(count int) []string
}

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: load ADDRESS TASK COUNT")
	}
	records := run(os.Args[1], os.Args[2], must(strconv.Atoi(os.Args[3])))
	fmt.Println(records, time.Since(began).Nanoseconds(), longest.Nanoseconds())
}

func run(address, task string, count int) (records int) {
	if url, found := strings.CutPrefix(address, "jetstream+"); found {
		return move(openStream(url), task, count)
	}
	b := openBroker(address)
	defer func() { check(b.Close()) }()
	switch task {
	case "spread":
		return spread(b, count)
	case "lag":
		return lag(b, count)
	}
	return move(&member{broker: b, group: group, order: event.ByKey}, task, count)
}

func move(q queue, task string, count int) (records int) {
	l := ledger{queue: q}
	switch task {
	case "send":
		l.fill(count)
	case "drain":
		l.drain(count)
		q.take(0)
	case "single":
		l.flow(count, 1)
	case "batches":
		l.flow(count, sendBatch)
	default:
		log.Fatalf("there is no task %q", task)
	}
	return count
}

// A ledger numbers and checks the records of a queue. The key of a record is its number modulo keys.
type ledger struct {
	queue queue
	sent  int
	taken [keys]int
}

func (l *ledger) fill(count int) {
	for end := l.sent + count; l.sent < end; {
		next := min(l.sent+sendBatch, end)
		l.queue.send(l.sent, next)
		l.sent = next
	}
}

func (l *ledger) drain(count int) {
	for count > 0 {
		for _, got := range l.queue.take(min(count, takeBatch)) {
			key := numberOf(got) % keys
			expect(got, l.taken[key]*keys+key)
			l.taken[key]++
			count--
		}
	}
}

func (l *ledger) flow(count, step int) {
	l.fill(min(standing, count))
	began = time.Now()
	longest = 0
	for ; count > 0; count -= step {
		l.fill(min(step, count))
		l.drain(min(step, count))
	}
}

func payloadOf(number int) string { return fmt.Sprintf("%010d%s", number, padding) }

func numberOf(payload string) int { return must(strconv.Atoi(strings.TrimSuffix(payload, padding))) }

func expect(payload string, number int) {
	if got := numberOf(payload); got != number {
		log.Fatalf("record %d came instead of record %d", got, number)
	}
}

// timeCall is deferred with the time at which a call begins.
func timeCall(start time.Time) { longest = max(longest, time.Since(start)) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
