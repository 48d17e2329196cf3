package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// work handles orders and reminders until the context ends. It then waits for the running handlers.
func work(ctx context.Context, b *event.Broker) error {
	options := event.ServeOptions{Workers: 10, HandlerTimeout: 20 * time.Second}
	billing, err := b.Serve("orders", "billing", bill(b), options)
	if err != nil {
		return err
	}
	mail, err := b.Serve("reminders", "mail", remind, options)
	if err != nil {
		return errors.Join(err, billing.Close())
	}
	return event.Run(ctx, billing, mail)
}

// bill returns the handler for orders. If the handler returns an error, the order is retried for an hour.
func bill(b *event.Broker) event.Handler {
	// Pass the context to real calls, because it ends at the HandlerTimeout. SIGTERM does not end it.
	return func(_ context.Context, record *event.HeldRecord) error {
		var ordered cart
		if err := json.Unmarshal([]byte(record.Payload), &ordered); err != nil {
			return fmt.Errorf("%w: %w", event.ErrReject, err) // a dead letter at once, because no retry can help
		}
		price, err := priceOf(ordered.Item)
		if err != nil {
			return err
		}
		if err := charge(record.Key(), price, record.ID()); err != nil {
			return err
		}
		_, err = b.CancelKeepingID("reminders", record.ID()) // a repeated checkout then sends no new reminder
		return err
	}
}

func remind(_ context.Context, reminder *event.HeldRecord) error {
	fmt.Printf("mailed %s: %s %s\n", reminder.Key(), reminder.Payload, reminder.ID())
	return nil
}

func priceOf(item string) (int, error) {
	text, err := os.ReadFile("prices.json")
	if err != nil {
		return 0, err
	}
	var prices map[string]int
	if err := json.Unmarshal(text, &prices); err != nil {
		return 0, err
	}
	price, found := prices[item]
	if !found {
		return 0, fmt.Errorf("no price for %s", item)
	}
	return price, nil
}

// charge stands for your payment provider, which charges each reference only once.
func charge(customer string, price int, reference string) error {
	if _, err := os.Stat("bank-is-down"); err == nil {
		return errors.New("the bank does not answer")
	}
	fmt.Printf("billed %s %d EUR for %s\n", customer, price, reference)
	return nil
}
