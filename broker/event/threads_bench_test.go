package event

import (
	"fmt"
	"sync"
	"testing"
)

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
