// Command fileclient uses the group "work" of the topic "orders" in a file. The tests build it with two versions.
//
//	fileclient PATH look          makes calls without an effect, writes PATH.backup, and prints the state
//	fileclient PATH wait          prints "waiting", and waits until the group is idle
//	fileclient PATH die           makes a dead letter, takes a record, and ends without closing the file
//	fileclient PATH publish SIZE  publishes a record of this size, and ends without closing the file
//	fileclient PATH drain         waits until the group has no members, and prints its records
//	fileclient PATH work ORDER    creates the file, prints "waiting", each payload, and the error that ends its service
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
	b := must(file.Open(os.Args[1], file.Options{NoCreate: os.Args[2] != "work", Timeout: time.Minute}))
	switch os.Args[2] {
	case "look":
		look(b)
	case "wait":
		wait(b)
	case "die":
		must(b.JoinWith("orders", "work", "worker", event.Rules{}))
		first := must(b.NextAt("orders", "work", "worker", nil, 1, time.Now())).Records[0]
		must(b.NextAt("orders", "work", "worker", []event.Settlement{first.Settle(event.Reject)}, 1, time.Now()))
		return
	case "publish":
		must(b.Publish("orders", 0, strings.Repeat("x", must(strconv.Atoi(os.Args[3])))))
		return
	case "drain":
		drain(b)
	case "work":
		work(b, map[string]event.Order{"partition": event.ByPartition, "key": event.ByKey}[os.Args[3]])
	}
	check(b.Close())
}

func look(b *event.Broker) {
	must(b.Create("orders", 1))
	must(b.Poll("orders", "work", "nobody", 1))
	check(b.Backup(os.Args[1] + ".backup"))
	g := must(b.Describe("orders")).Groups[0]
	var dead []event.ConsumerRecord
	for _, failure := range must(b.Failures("orders", "work")) {
		dead = append(dead, failure.Record)
	}
	fmt.Println("members", g.Members, "committed", g.Partitions[0].Committed, "lag", g.Partitions[0].Lag, "attempts", g.Partitions[0].Attempts,
		"dead", dead)
}

func wait(b *event.Broker) {
	short, cancel := context.WithTimeout(context.Background(), time.Millisecond)
	defer cancel()
	if err := b.WaitIdle(short, "orders", "work"); !errors.Is(err, broker.ErrTimedOut) {
		log.Fatal("the group is not busy: ", err)
	}
	fmt.Println("waiting")
	check(b.WaitIdle(context.Background(), "orders", "work"))
}

func drain(b *event.Broker) {
	for len(must(b.Describe("orders")).Groups[0].Members) > 0 {
		time.Sleep(10 * time.Millisecond)
	}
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

func work(b *event.Broker, order event.Order) {
	must(b.Create("orders", 1))
	s := must(b.Serve("orders", "work", func(_ context.Context, r *event.HeldRecord) error {
		fmt.Println(r.Payload)
		return nil
	}, event.ServeOptions{Order: order}))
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
