package file

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// These benchmarks are for profiles, so the sync is off; ci/bench compares the file with other queues.

func BenchmarkServe(b *testing.B) {
	benchmarkService(b, 1, event.ServeOptions{Workers: 3})
}

func BenchmarkServe_Prefetch(b *testing.B) {
	benchmarkService(b, 100, event.ServeOptions{Workers: 3, Order: event.ByKey, Prefetch: 256})
}

func benchmarkService(b *testing.B, batch int, o event.ServeOptions) {
	events := openTuned(b, tempPath(b), Options{Capacity: 1000, NoSync: true}, newTuning())
	must(events.Create("t", 6))
	s := must(events.Serve("t", "g", succeed, o))
	records := make([]event.ProducerRecord, 1000)
	for i := range records {
		records[i] = event.ProducerRecord{Payload: strings.Repeat("x", 100), Key: strconv.Itoa(i)}
	}
	ctx := context.Background()
	b.ReportAllocs()
	for i := 0; i < b.N; i += batch {
		if batch == 1 {
			must(events.Send(ctx, "t", records[0].Payload, event.SendOptions{Timeout: event.Forever}))
		} else {
			must(events.SendMany(ctx, "t", records[i%1000:][:batch], event.SendManyOptions{Timeout: event.Forever}))
		}
	}
	err := s.Drain(ctx)
	require.NoError(b, err)
}
