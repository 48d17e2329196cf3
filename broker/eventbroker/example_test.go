package eventbroker_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A sender and a worker share a file. They are usually two processes.
func ExampleAt() {
	ctx := context.Background()
	folder, _ := os.MkdirTemp("", "shop")
	defer os.RemoveAll(folder)
	address := filepath.Join(folder, "orders.db") // or a cluster: "nats://HOST:4222/orders"

	sender, err := eventbroker.At(ctx, address, eventbroker.Options{})
	if err != nil {
		panic(err)
	}
	sender.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}})
	sender.Send(ctx, "orders", "book", event.SendOptions{Key: "ann", ID: "order-1"})
	sender.Close()

	worker, err := eventbroker.At(ctx, address, eventbroker.Options{})
	if err != nil {
		panic(err)
	}
	defer worker.Close()
	bill := func(_ context.Context, record *event.HeldRecord) error {
		fmt.Println("billed", record.Key(), record.Payload)
		return nil
	}
	billing, _ := worker.Serve("orders", "billing", bill, event.ServeOptions{})
	defer billing.Close()
	billing.WaitIdle(ctx) // a real worker calls event.Run
	// Output: billed ann book
}
