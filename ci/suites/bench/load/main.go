// Command load is the client of ../experiment/replica.go. It moves numbered records of 1,000 bytes, and fails unless
// the records of each key arrive once, intact and in order.
//
// Its arguments are ADDRESS TASK COUNT. The tasks are:
//
//	send      sends COUNT records
//	drain     takes and acknowledges them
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
	timeout      = 2 * time.Minute
)

var (
	ctx     = context.Background()
	padding = strings.Repeat("x", 990)
	began   = time.Now()
	longest time.Duration
)

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: load ADDRESS TASK COUNT")
	}
	count := must(strconv.Atoi(os.Args[3]))
	b := openBroker(os.Args[1])
	records := run(b, os.Args[2], count)
	check(b.Close())
	fmt.Println(records, time.Since(began).Nanoseconds(), longest.Nanoseconds())
}

func run(b *event.Broker, task string, count int) (records int) {
	l := ledger{member: &member{broker: b, group: group, order: event.ByKey}}
	switch task {
	case "send":
		l.fill(count)
	case "drain":
		l.drain(count)
		l.member.take(0)
	case "spread":
		return spread(b, count)
	case "lag":
		return lag(b, count)
	default:
		log.Fatalf("there is no task %q", task)
	}
	return count
}

// A ledger numbers and checks the records of a member. The key of a record is its number modulo keys.
type ledger struct {
	member *member
	taken  [keys]int
}

func (l *ledger) fill(count int) {
	for first := 0; first < count; first += sendBatch {
		l.member.send(first, min(first+sendBatch, count))
	}
}

func (l *ledger) drain(count int) {
	for count > 0 {
		for _, got := range l.member.take(min(count, takeBatch)) {
			key := numberOf(got) % keys
			expect(got, l.taken[key]*keys+key)
			l.taken[key]++
			count--
		}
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
