// Command shop makes a file in which the outputs of eventbroker have all their keys. It prints
// "ready", and keeps its members until it is ended. The tests build it with the last release, too.
//
//	shop PATH
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func main() {
	b := must(file.Open(os.Args[1], file.Options{Capacity: 10, Binary: new(true), Timeout: 2 * time.Minute}))
	must(b.Create("orders", 1))
	must(b.CreateGroup("orders", "billing", event.ByKey))
	must(b.CreateGroup("orders", "audit"))
	now := time.Now()
	before := now.Add(-time.Hour)
	for n := range 10 {
		o := event.SendOptions{Key: fmt.Sprint(n), Headers: []event.Header{{Name: "from", Value: "web"}}, Time: before}
		must(b.Send(context.Background(), "orders", []string{"a book", "\xff"}[n%2], o))
	}
	must(b.Create("mails", 2))
	must(b.Publish("mails", 0, "without a time"))
	must(b.Send(context.Background(), "mails", "later", event.SendOptions{Delay: 24 * time.Hour}))

	// One record stays in flight, one waits for its next attempt, and six are dead letters.
	must(b.JoinWith("orders", "billing", "worker", event.Rules{Order: event.ByKey, MaxAttempts: 3, Backoff: time.Hour}))
	taken := must(b.NextAt("orders", "billing", "worker", nil, 9, before)).Records
	must(b.SettleWith("orders", "billing", "worker", taken[1].Settle(event.Fail), "bank is closed", now))
	must(b.SettleWith("orders", "billing", "worker", taken[2].Settle(event.Ack), "", now))
	for _, r := range taken[3:] {
		must(b.SettleWith("orders", "billing", "worker", r.Settle(event.Reject), "no credit", now))
	}
	fmt.Println("ready")
	time.Sleep(time.Hour)
	_ = b.Close()
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
