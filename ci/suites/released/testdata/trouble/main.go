// Command trouble leaves failing records and dead letters among settled records, so that the blocks are sparse. The
// tests build it with the last release, too, because a newer client would raise the level of a cluster.
//
//	trouble ADDRESS RECORDS
//
// With 0 records, it only adds a few entries to the log.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

const capacity = 400

func main() {
	b := must(open(os.Args[1]))
	must(b.Create("t", 1))
	if records := must(strconv.Atoi(os.Args[2])); records > 0 {
		must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey, Backoff: time.Hour, MaxBackoff: time.Hour}))
		send(b, records)
		settle(b)
	}
	must(0, b.Close())
}

func open(address string) (*event.Broker, error) {
	if !strings.HasPrefix(address, "nats://") {
		return file.Open(address, file.Options{Timeout: 2 * time.Minute})
	}
	slash, o := strings.LastIndex(address, "/"), natscluster.Options{Timeout: 2 * time.Minute, Lease: time.Hour}
	return natscluster.Connect(context.Background(), address[:slash], address[slash+1:], capacity, o)
}

func send(b *event.Broker, count int) {
	records := make([]event.ProducerRecord, count)
	for n := range records {
		kind := "settled"
		if n%4 == 0 {
			kind = "troubled"
		}
		payload := fmt.Sprintf("%-900s", fmt.Sprint(kind, n))
		records[n] = event.ProducerRecord{Payload: payload, Key: fmt.Sprint(n), ID: fmt.Sprint(n)}
	}
	must(b.SendMany(context.Background(), "t", records, event.SendManyOptions{}))
}

func settle(b *event.Broker) {
	for settlements := []event.Settlement(nil); ; {
		next := must(b.NextAt("t", "g", "m", settlements, 32, time.Now()))
		if len(next.Records)+len(settlements) == 0 {
			return
		}
		settlements = nil
		for _, r := range next.Records {
			outcome, isTroubled := map[int64]event.Outcome{0: event.Fail, 4: event.Reject}[r.Offset%8]
			if !isTroubled {
				outcome = event.Ack
			}
			settlements = append(settlements, r.Settle(outcome))
		}
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
