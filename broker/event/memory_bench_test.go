package event

import (
	"runtime"
	"testing"
)

// Measures the memory of a retained record beyond its payload, in full partitions. Payloads that
// are published all have the same string; those that are sent have 100 bytes of their own.
func BenchmarkRetained(b *testing.B) {
	trace := Header{Name: "traceparent", Value: "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}
	for _, kind := range []struct {
		name string
		own  int // bytes of the payload
		send *SendOptions
	}{
		{"publish", 0, nil},
		{"send", len(payload100), &SendOptions{}},
		{"send-key", len(payload100), &SendOptions{Key: "customer-17"}},
		{"send-header", len(payload100), &SendOptions{Headers: []Header{trace}}},
	} {
		b.Run(kind.name, func(b *testing.B) {
			const records = MaxPartitions * MaxCapacity
			total := uint64(0)
			for b.Loop() {
				before := heapBytes()
				broker := fullBroker(b, kind.send)
				total += heapBytes() - before
				runtime.KeepAlive(broker)
			}
			b.ReportMetric(float64(total)/float64(b.N*records)-float64(kind.own), "B/record")
		})
	}
}

func fullBroker(b *testing.B, options *SendOptions) *Broker {
	broker := benchBroker(b, MaxPartitions)
	for p := range MaxPartitions {
		for range MaxCapacity {
			if options == nil {
				_, _ = broker.Publish("t", p, payload100)
				continue
			}
			options.Partition = &p
			_, _ = broker.Send(b.Context(), "t", payload100, *options)
		}
	}
	return broker
}

func heapBytes() uint64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}
