package event

import (
	"context"
	"fmt"
	"testing"
)

// W, the unit of work: publish a 100-byte payload, poll it in one group, ack it.

var payload100 = fmt.Sprintf("%0100d", 0)

func BenchmarkWork(b *testing.B) {
	b.Run("plain", func(b *testing.B) {
		broker := benchBroker(b, 1)
		join(b, broker, "billing")
		for b.Loop() {
			_, _ = broker.Publish("t", 0, payload100)
			records, _ := broker.Poll("t", "billing", "m", 1)
			_, _ = broker.Ack("t", "billing", "m", 0, records[0].Offset)
		}
	})
	b.Run("handles", func(b *testing.B) {
		topic, _ := benchBroker(b, 1).Topic("t")
		consumer, _ := topic.Join("billing", "m")
		for b.Loop() {
			_, _ = topic.Publish(0, payload100)
			records, _ := consumer.Poll(1)
			_, _ = consumer.Ack(0, records[0].Offset)
		}
	})
	b.Run("next", func(b *testing.B) {
		topic, _ := benchBroker(b, 1).Topic("t")
		consumer, _ := topic.Join("billing", "m")
		done := make([]Settlement, 0, 1)
		for b.Loop() {
			_, _ = topic.Publish(0, payload100)
			taken, _ := consumer.Next(context.Background(), done, 1)
			done = append(done[:0], taken.Records[0].Settle(Ack))
		}
	})
	b.Run("batches", func(b *testing.B) {
		events := benchBroker(b, MaxPartitions)
		_, _ = events.Join("t", "billing", "m")
		w := newBatch()
		for b.Loop() {
			w.work(b, events)
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*MaxPartitions), "ns/op")
	})
}

// A batch does W once in each of MaxPartitions partitions.
type batch struct {
	messages  []Message
	offsets   []int64
	records   []Record
	positions []Position
	acked     []bool
}

func newBatch() *batch {
	w := &batch{}
	for p := range MaxPartitions {
		w.messages = append(w.messages, Message{Partition: p, Payload: payload100})
	}
	return w
}

func (w *batch) work(b *testing.B, events *Broker) {
	w.offsets, _ = events.PublishMany("t", w.messages)
	w.records, _ = events.Poll("t", "billing", "m", MaxPartitions)
	w.positions = w.positions[:0]
	for _, r := range w.records {
		w.positions = append(w.positions, Position{Partition: r.Partition, Offset: r.Offset})
	}
	w.acked, _ = events.AckMany("t", "billing", "m", w.positions)
	if len(w.acked) != MaxPartitions {
		b.Fatal("not acknowledged")
	}
}
