// Command returning makes a file with a record that keeps ending its worker. The tests build it with the last
// release, too.
//
//	returning PATH
package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func main() {
	time.AfterFunc(2*time.Minute, func() { log.Fatal("timed out") })
	for range 3 {
		b := must(file.Open(os.Args[1], file.Options{Timeout: 2 * time.Minute}))
		must(b.Create("orders", 1))
		must(b.Send(context.Background(), "orders", "a book", event.SendOptions{ID: "a"})) // later a duplicate
		running := make(chan struct{})
		billing := must(b.Serve("orders", "billing", func(context.Context, *event.HeldRecord) error {
			close(running)
			select {}
		}, event.ServeOptions{}))
		<-running
		ended, cancel := context.WithCancel(context.Background())
		cancel()
		billing.Stop(ended) // gives up on the handler
		check(b.Close())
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
