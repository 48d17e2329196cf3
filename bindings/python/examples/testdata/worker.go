// Command worker pays the orders of the FastAPI example, as a further member of its group.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func pay(ctx context.Context, record *event.HeldRecord) error {
	url := os.Getenv("PAYMENTS") + "/" + record.ID()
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
	ctx := context.Background()
	b, err := eventbroker.At(ctx, os.Getenv("BROKER"), eventbroker.Options{})
	if err != nil {
		log.Fatal(err)
	}
	if _, err := b.CreateWith("orders", event.CreateOptions{Groups: []string{"billing"}}); err != nil {
		log.Fatal(err)
	}
	service, err := b.Serve("orders", "billing", pay, event.ServeOptions{Workers: 20})
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(service.Wait(ctx))
}
