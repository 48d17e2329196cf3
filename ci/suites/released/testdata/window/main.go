// Command window makes a file in which failing records fill a window. Their ids are their offsets. It prints
// "ready", and keeps its member until it is ended. The tests build it with the last release, too.
//
//	window PATH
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

const capacity = 4

func main() {
	b := must(file.Open(os.Args[1], file.Options{Capacity: capacity, Timeout: 2 * time.Minute}))
	must(b.Create("mails", 1))
	must(b.Create("orders", 1))
	must(b.JoinWith("orders", "billing", "worker", event.Rules{Order: event.ByKey, MaxAttempts: 3, Backoff: time.Hour}))
	for n := range capacity + 1 {
		o := event.SendOptions{ID: fmt.Sprint(n), Key: fmt.Sprint(n), Time: time.Now().Add(-time.Hour)}
		must(b.Send(context.Background(), "orders", "a book", o))
		for _, r := range must(b.NextAt("orders", "billing", "worker", nil, 1, time.Now())).Records {
			must(b.SettleWith("orders", "billing", "worker", r.Settle(event.Fail), "bank is closed", time.Now()))
		}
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
