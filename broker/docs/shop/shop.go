// Shop is the application of the tutorial. "shop NUMBER CUSTOMER ITEM" takes an order, and "shop work" runs the worker.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster" // for addresses with nats://
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// A cart is the payload of an order.
type cart struct {
	Item string `json:"item"`
}

// connect opens the broker, and creates the topics and groups that are missing.
func connect(ctx context.Context, address string) (*event.Broker, error) {
	b, err := eventbroker.At(ctx, address, eventbroker.Options{})
	if err != nil {
		return nil, err
	}
	for topic, groups := range map[string][]string{"orders": {"billing"}, "reminders": {"mail"}} {
		if _, err := b.CreateWith(topic, event.CreateOptions{Groups: groups}); err != nil {
			return nil, errors.Join(err, b.Close())
		}
	}
	return b, nil
}

// checkout sends an order and its reminder. Because of the id, the caller can repeat it after an error.
func checkout(ctx context.Context, b *event.Broker, number, customer, item string) (duplicate bool, err error) {
	payload, err := json.Marshal(cart{Item: item})
	if err != nil {
		return false, err
	}
	id := "order-" + number
	// The reminder comes first, so that it exists when bill cancels it.
	_, err = b.Send(ctx, "reminders", "please pay", event.SendOptions{Key: customer, ID: id, Delay: 72 * time.Hour})
	if err != nil {
		return false, err
	}
	sent, err := b.Send(ctx, "orders", string(payload), event.SendOptions{Key: customer, ID: id})
	return sent.Duplicate, err
}

func run(ctx context.Context, args []string) (err error) {
	isWorker := len(args) == 1 && args[0] == "work"
	if !isWorker && len(args) != 3 {
		return errors.New("usage: shop NUMBER CUSTOMER ITEM, or shop work")
	}
	b, err := connect(ctx, cmp.Or(os.Getenv("BROKER"), "shop.db"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	if isWorker {
		return work(ctx, b)
	}
	duplicate, err := checkout(ctx, b, args[0], args[1], args[2])
	if err != nil {
		return err
	}
	if duplicate {
		fmt.Println("duplicate")
	} else {
		fmt.Println("accepted")
	}
	return nil
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() { time.AfterFunc(time.Second, stop) }) // a later signal ends the program at once
	if err := run(ctx, os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}
