package event

import (
	"fmt"
	"testing"
	"time"
)

// An ack must cost the same with any number of groups. Only the acks are timed.
func BenchmarkAck(b *testing.B) {
	for _, groups := range []int{1, 128} {
		b.Run(fmt.Sprintf("groups=%d", groups), func(b *testing.B) {
			events := benchBroker(b, MaxPartitions)
			topic, _ := events.Topic("t")
			consumers := make([]*Consumer, groups)
			for g := range consumers {
				consumers[g], _ = topic.Join(fmt.Sprint("g", g), "m")
			}
			w := newBatch()
			turn := 0
			spent := time.Duration(0)
			for b.Loop() {
				if turn%groups == 0 {
					w.offsets, _ = events.PublishMany("t", w.messages)
				}
				spent += w.ack(b, consumers[turn%groups])
				turn++
			}
			b.ReportMetric(float64(spent.Nanoseconds())/float64(b.N*MaxPartitions), "ns/op")
		})
	}
}

// ack polls, acknowledges the records and returns how long the acks took.
func (w *batch) ack(b *testing.B, c *Consumer) time.Duration {
	w.records, _ = c.Poll(MaxPartitions)
	began := time.Now()
	for _, r := range w.records {
		if acked, _ := c.Ack(r.Partition, r.Offset); !acked {
			b.Fatal("not acknowledged")
		}
	}
	return time.Since(began)
}

// An empty poll must cost the same with any number of partitions.
func BenchmarkEmptyPoll(b *testing.B) {
	for _, partitions := range []int{1, 64} {
		b.Run(fmt.Sprintf("partitions=%d", partitions), func(b *testing.B) {
			broker := benchBroker(b, partitions)
			join(b, broker, "g")
			for b.Loop() {
				_, _ = broker.Poll("t", "g", "m", 64)
			}
		})
	}
}

func benchBroker(b *testing.B, partitions int) *Broker {
	broker, err := New(MaxCapacity, Options{})
	if err != nil {
		b.Fatal(err)
	}
	if _, err := broker.Create("t", partitions); err != nil {
		b.Fatal(err)
	}
	return broker
}

func join(b *testing.B, broker *Broker, group string) {
	if _, err := broker.Join("t", group, "m"); err != nil {
		b.Fatal(err)
	}
}
