// Command orders makes the files that the command lines of the manual name, in the current folder. The tests build
// it with the last release.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

var ctx = context.Background()

func main() {
	orders := must(eventbroker.At(ctx, "orders.db", eventbroker.Options{}))
	must(orders.Create("orders", 1))
	must(orders.CreateGroup("orders", "shipping"))
	fill(orders, "orders", "billing")
	must(orders.Create("reminders", 1))
	must(orders.Send(ctx, "reminders", "please pay", event.SendOptions{ID: "call-17", Delay: 24 * time.Hour}))
	check(orders.Backup("orders.backup"))
	check(orders.Close())

	tasks := must(eventbroker.At(ctx, "tasks.db", eventbroker.Options{}))
	must(tasks.Create("default", 1))
	fill(tasks, "default", "dramatiq")
	check(tasks.Close())

	check(os.WriteFile("orders.jsonl", []byte(`{"id": "order-17"}`+"\n"+`{"id": "order-18"}`+"\n"), 0o600))
}

// fill makes 17 dead letters, and lets the record with the id order-17 wait for its next attempt.
func fill(b *event.Broker, topic, group string) {
	must(b.JoinWith(topic, group, "worker", event.Rules{Order: event.ByKey, MaxAttempts: 3, Backoff: time.Hour, MaxBackoff: time.Hour}))
	for n := range 18 {
		must(b.Send(ctx, topic, "a book", event.SendOptions{ID: fmt.Sprint("order-", n), Key: fmt.Sprint(n)}))
		outcome := event.Reject
		if n == 17 {
			outcome = event.Fail
		}
		r := must(b.NextAt(topic, group, "worker", nil, 1, time.Now())).Records[0]
		must(b.SettleWith(topic, group, "worker", r.Settle(outcome), "timed out", time.Now()))
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
