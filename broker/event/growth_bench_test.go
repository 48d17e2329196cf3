package event

import (
	"fmt"
	"sync"
	"testing"
	"time"
)

// Measures calls that must take the same time beside many members or dead letters.
func BenchmarkBesideMany(b *testing.B) {
	sizes := []int{10_000, 100_000}
	curve(b, "join", sizes, func(b *testing.B, n int) {
		events := benchBroker(b, MaxPartitions)
		members := make([]string, n)
		for i := range members {
			members[i] = fmt.Sprint("m", i)
			_, _ = events.Join("t", "g", members[i])
		}
		for i := 0; b.Loop(); i++ {
			_, _ = events.Leave("t", "g", members[i*7919%n])
			_, _ = events.Join("t", "g", members[i*7919%n])
		}
	})
	curve(b, "discard", sizes, func(b *testing.B, n int) {
		events, c, deadLetters := withDeadLetters(n)
		for i := 0; b.Loop(); i++ {
			_, _ = events.Discard("t", "g", deadLetters[i*7919%n:][:1])
			_, _ = events.Publish("t", 0, payload100)
			deadLetters[i*7919%n] = rejectNext(c)
		}
	})
	curve(b, "redeliver", sizes, func(b *testing.B, n int) {
		events, c, deadLetters := withDeadLetters(n)
		for i := 0; b.Loop(); i++ {
			_, _ = events.Redeliver("t", "g", deadLetters[i*7919%n:][:1])
			deadLetters[i*7919%n] = rejectNext(c)
		}
	})
}

func withDeadLetters(n int) (b *Broker, c *Consumer, deliveries []int64) {
	b, _ = New(n, Options{KafkaLimits: true})
	_, _ = b.Create("t", 1)
	topic, _ := b.Topic("t")
	c, _ = topic.Join("g", "m")
	for range n {
		_, _ = topic.Publish(0, payload100)
		deliveries = append(deliveries, rejectNext(c))
	}
	return b, c, deliveries
}

func rejectNext(c *Consumer) (delivery int64) {
	taken, _ := c.NextAt(nil, 1, time.Unix(1, 0))
	_, _ = c.NextAt([]Settlement{taken.Records[0].Settle(Reject)}, 0, time.Unix(1, 0))
	return taken.Records[0].Delivery
}

func curve(b *testing.B, what string, points []int, run func(b *testing.B, n int)) {
	for _, n := range points {
		b.Run(fmt.Sprintf("%s=%d", what, n), func(b *testing.B) { run(b, n) })
	}
}

// Measures W, which work_bench_test.go defines, with several threads. Each has its own partition, in one topic
// (together) or in a topic per thread (apart). Topics should not slow each other down.
func BenchmarkThreads(b *testing.B) {
	for _, apart := range []bool{false, true} {
		name := map[bool]string{false: "together", true: "apart"}[apart]
		curve(b, name, []int{1, 2, 4, 8}, func(b *testing.B, n int) {
			topics, consumers := threadConsumers(n, apart)
			b.ResetTimer()
			var work sync.WaitGroup
			for i, c := range consumers {
				work.Go(func() { workMany(b, topics[i], c, i, b.N/n) })
			}
			work.Wait()
		})
	}
}

// threadConsumers joins n members; member i owns partition i.
func threadConsumers(n int, apart bool) ([]*Topic, []*Consumer) {
	broker, _ := New(MaxCapacity, Options{})
	topics := make([]*Topic, n)
	consumers := make([]*Consumer, n)
	for i := range consumers {
		name := "t"
		if apart {
			name = fmt.Sprint("t", i)
		}
		_, _ = broker.Create(name, n)
		topics[i], _ = broker.Topic(name)
		consumers[i], _ = topics[i].Join("g", fmt.Sprint("m", i))
	}
	return topics, consumers
}

func workMany(b *testing.B, topic *Topic, c *Consumer, partition, rounds int) {
	for range rounds {
		_, _ = topic.Publish(partition, payload100)
		records, _ := c.Poll(1)
		if acked, _ := c.Ack(partition, records[0].Offset); !acked {
			b.Fail()
			return
		}
	}
}
