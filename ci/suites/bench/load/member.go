package main

import (
	"context"
	"fmt"
	"log/slog"
	"strconv"
	"time"

	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// lagTime ends the task lag early, because a cache that is too small could make it last for hours.
const lagTime = time.Minute

func openBroker(address string) *event.Broker {
	b := must(eventbroker.At(ctx, address, eventbroker.Options{MaxBytes: 1 << 40, Timeout: timeout, Lease: time.Hour}))
	must(b.CreateWith(topic, event.CreateOptions{Partitions: partitions, Groups: []string{group}}))
	return b
}

// A member sends records, and takes them for its group.
type member struct {
	broker   *event.Broker
	group    string
	order    event.Order
	consumer *event.Consumer // nil until the first take
	acks     []event.Settlement
}

// send sends the records from first up to end, and waits until they are stored.
func (m *member) send(first, end int) {
	var records []event.ProducerRecord
	for n := first; n < end; n++ {
		partition := n % partitions
		r := event.ProducerRecord{Payload: payloadOf(n), Key: strconv.Itoa(n % keys), Partition: &partition}
		records = append(records, r)
	}
	defer timeCall(time.Now())
	must(m.broker.SendMany(ctx, topic, records, event.SendManyOptions{}))
}

// take acknowledges the records that it has last returned, and returns at most count payloads.
func (m *member) take(count int) (payloads []string) {
	if m.consumer == nil {
		must(m.broker.JoinWith(topic, m.group, "m1", event.Rules{Order: m.order}))
		m.consumer = must(must(m.broker.Topic(topic)).Consumer(m.group, "m1"))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	defer timeCall(time.Now())
	taken := must(m.consumer.Next(ctx, m.acks, count))
	m.acks = m.acks[:0]
	for _, r := range taken.Records {
		m.acks = append(m.acks, r.Settle(event.Ack))
		payloads = append(payloads, r.Payload)
	}
	return payloads
}

// distance returns the number of records between two groups in each partition.
func distance(b *event.Broker, groups int) int {
	return must(b.Describe(topic)).Partitions[partitions-1].Retained / groups
}

// spread orders its groups by partition, so that each call needs a page of every partition.
func spread(b *event.Broker, groups int) (records int) {
	defer slog.SetLogLoggerLevel(slog.SetLogLoggerLevel(slog.LevelError)) // each seek would warn
	step := distance(b, groups)
	for g := range groups {
		name := fmt.Sprint(group, g)
		must(b.CreateGroup(topic, name, event.ByPartition))
		for p := range partitions {
			must(b.Seek(topic, name, p, int64(g*step)))
		}
	}
	return groups * step * partitions
}

func lag(b *event.Broker, groups int) (records int) {
	step := distance(b, groups)
	var members []*member
	for g := range groups {
		members = append(members, &member{broker: b, group: fmt.Sprint(group, g), order: event.ByPartition})
	}
	for turn := 0; turn < step && time.Since(began) < lagTime; turn++ {
		for g, m := range members {
			for _, got := range m.take(partitions) {
				expect(got, (g*step+turn)*partitions+numberOf(got)%partitions)
				records++
			}
		}
	}
	return records
}
