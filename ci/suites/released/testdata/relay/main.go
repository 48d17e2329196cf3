// Command relay shares a topic and a group of a cluster with other processes. The tests build it with the last release,
// and with this version. It prints each record that it has sent or handled, and stops at SIGTERM.
//
//	relay URL NAME  sends the records NAME-0, NAME-1 and so on, and handles records
//	relay URL       only handles records
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
)

func main() {
	ctx := context.Background()
	stopping, stop := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer stop()
	options := natscluster.Options{Binary: true, Timeout: 2 * time.Minute, Lease: time.Hour}
	b := must(natscluster.Connect(ctx, os.Args[1], "shop", 100, options))
	must(b.Create("shared", 2))
	rules := event.ServeOptions{Order: event.ByKey, Workers: 2, Backoff: 10 * time.Millisecond, MaxAttempts: 100}
	service := must(b.Serve("shared", "g", handle, rules))
	for n := 0; len(os.Args) > 2 && stopping.Err() == nil; n++ {
		payload := fmt.Sprint(os.Args[2], "-", n)
		o := event.SendOptions{Key: fmt.Sprint(n % 7), ID: payload, Timeout: event.Forever}
		if n%5 == 0 {
			o.Delay = 20 * time.Millisecond
		}
		must(b.Send(ctx, "shared", payload, o))
		must(b.Send(ctx, "shared", payload, o)) // a duplicate
		fmt.Println("sent", payload)
	}
	<-stopping.Done()
	service.Stop(ctx)
	_ = b.Close()
}

// handle fails the first attempt of every tenth record.
func handle(_ context.Context, r *event.HeldRecord) error {
	if r.Attempt == 1 && strings.HasSuffix(r.Payload, "3") {
		return errors.New("try again")
	}
	fmt.Println("handled", r.Payload)
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
