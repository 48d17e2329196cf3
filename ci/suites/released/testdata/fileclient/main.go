// Command fileclient uses the group "work" of the topic "orders" in a file. The tests build it with two versions.
//
//	fileclient PATH create        creates the file with three records
//	fileclient PATH look          prints the state, as the command's status reads it
//	fileclient PATH open          opens the file, and prints the state
//	fileclient PATH die           makes a dead letter, takes a record, and ends without closing the file
//	fileclient PATH publish TEXT  publishes a record, and ends without closing the file
//	fileclient PATH fill          publishes until the disk is full, prints how often, and ends without closing the file
//	fileclient PATH drain         prints and acknowledges all records
//	fileclient PATH work          prints "waiting", and then each payload
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func main() {
	time.AfterFunc(2*time.Minute, func() { log.Fatal("timed out") })
	open := file.Open
	if os.Args[2] == "look" {
		open = file.View
	}
	b := must(open(os.Args[1], file.Options{NoCreate: os.Args[2] != "create", Timeout: time.Minute}))
	switch os.Args[2] {
	case "create":
		must(b.Create("orders", 1))
		must(b.CreateGroup("orders", "work"))
		for n := range 3 {
			must(b.Publish("orders", 0, strconv.Itoa(n)))
		}
	case "look", "open":
		look(b)
	case "die":
		must(b.JoinWith("orders", "work", "worker", event.Rules{}))
		first := must(b.NextAt("orders", "work", "worker", nil, 1, time.Now())).Records[0]
		must(b.NextAt("orders", "work", "worker", []event.Settlement{first.Settle(event.Reject)}, 1, time.Now()))
		return
	case "publish":
		must(b.Publish("orders", 0, os.Args[3]))
		return
	case "fill":
		fill(b)
		return
	case "drain":
		drain(b)
	case "work":
		work(b)
	}
	check(b.Close())
}

func look(b *event.Broker) {
	g := must(b.Describe("orders")).Groups[0]
	var dead []event.ConsumerRecord
	for _, failure := range must(b.Failures("orders", "work")) {
		dead = append(dead, failure.Record)
	}
	fmt.Println("members", g.Members, "committed", g.Partitions[0].Committed, "lag", g.Partitions[0].Lag,
		"attempts", g.Partitions[0].Attempts, "dead", dead)
}

func fill(b *event.Broker) {
	for n := 0; ; n++ {
		_, err := b.Publish("orders", 0, strings.Repeat("x", 1000))
		if errors.Is(err, broker.ErrDiskFull) {
			fmt.Println(n)
			return
		}
		check(err)
	}
}

func drain(b *event.Broker) {
	must(b.Join("orders", "work", "reader"))
	for acks := []event.Settlement(nil); ; {
		records := must(b.NextAt("orders", "work", "reader", acks, 1, time.Now())).Records
		if len(records) == 0 {
			return
		}
		fmt.Println(records[0].Payload)
		acks = []event.Settlement{records[0].Settle(event.Ack)}
	}
}

func work(b *event.Broker) {
	s := must(b.Serve("orders", "work", func(_ context.Context, r *event.HeldRecord) error {
		fmt.Println(r.Payload)
		return nil
	}, event.ServeOptions{}))
	fmt.Println("waiting")
	fmt.Println(s.Wait(context.Background()))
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
