// Command worker pays the orders of the FastAPI example, as a further member of its group in orders.db.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func pay(ctx context.Context, record *event.HeldRecord) error {
	var order struct{ ID string }
	if err := json.Unmarshal([]byte(record.Payload), &order); err != nil {
		return err
	}
	url := os.Getenv("PAYMENTS") + "/" + order.ID
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, url, strings.NewReader(record.Payload))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	}
	return nil
}

func main() {
	b, err := file.Open("orders.db", file.Options{})
	if err != nil {
		log.Fatal(err)
	}
	if _, err := b.Create("orders", 64); err != nil {
		log.Fatal(err)
	}
	service, err := b.Serve("orders", "billing", pay, event.ServeOptions{Workers: 20, MaxAttempts: 10})
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(service.Wait(context.Background()))
}
