package file

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// The journal of a benchmark has this many members and records.
const replayedMembers, replayedRecords = 16, 2000

func BenchmarkReplay_ByKey(b *testing.B) { benchmarkReplayOfServices(b, event.ByKey) }

func BenchmarkReplay_ByPartition(b *testing.B) { benchmarkReplayOfServices(b, event.ByPartition) }

func benchmarkReplayOfServices(b *testing.B, order event.Order) {
	events, c := connect(b, tempPath(b), Options{NoSync: true}, longJournal())
	must(events.Create("orders", replayedMembers))
	for range replayedMembers {
		must(events.Serve("orders", "billing", succeed, event.ServeOptions{Workers: 1, Order: order}))
	}
	for i := range replayedRecords {
		o := event.SendOptions{Key: "customer-" + strconv.Itoa(i), Timeout: event.Forever}
		must(events.Send(b.Context(), "orders", strings.Repeat("x", 100), o))
		require.NoError(b, events.WaitIdle(b.Context(), "orders", "billing"))
	}
	benchmarkReplay(b, c)
}

func BenchmarkReplay_Poll(b *testing.B) {
	events, c := connect(b, tempPath(b), Options{NoSync: true}, longJournal())
	must(events.Create("orders", replayedMembers))
	member := func(i int) string { return "worker-" + strconv.Itoa(100+i%replayedMembers) }
	for i := range replayedMembers {
		must(events.Join("orders", "billing", member(i)))
	}
	for i := range replayedRecords {
		must(events.Publish("orders", i%replayedMembers, strings.Repeat("x", 100)))
		r := must(events.Poll("orders", "billing", member(i), 1))[0]
		must(events.Ack("orders", "billing", member(i), r.Partition, r.Offset))
	}
	benchmarkReplay(b, c)
}

func BenchmarkReplay_Send(b *testing.B) {
	events, c := connect(b, tempPath(b), Options{NoSync: true}, longJournal())
	must(events.Create("orders", 1))
	must(events.Join("orders", "billing", "worker"))
	for range replayedRecords {
		must(events.Send(b.Context(), "orders", strings.Repeat("x", 100), event.SendOptions{}))
	}
	benchmarkReplay(b, c)
}

// benchmarkReplay measures what the connection's journal costs another process, which catches up after each 75 entries.
// If that process shares its core with many others, it finds the processor's caches cold each time.
func benchmarkReplay(b *testing.B, c *client) {
	ep, end := c.shared.position()
	var stops []int64
	entries := 0
	j := newJournal(c.store, ep)
	for data := must(j.read(end)); len(data) > 0; {
		data = j.skip(data)
		if entries++; entries%75 == 0 || len(data) == 0 {
			stops = append(stops, j.at)
		}
	}
	run := func(b *testing.B, otherMemory []byte) {
		var spent time.Duration
		b.ReportAllocs()
		for b.Loop() {
			local := must(loadLocalState(&cache{store: c.store}, ep))
			for _, stop := range stops {
				for i := 0; i < len(otherMemory); i += 64 {
					otherMemory[i]++
				}
				began := time.Now()
				err := local.follow(stop)
				spent += time.Since(began)
				require.NoError(b, err)
			}
		}
		b.ReportMetric(float64(entries), "entries/op")
		b.ReportMetric(float64(spent.Nanoseconds())/float64(b.N*entries), "ns/entry")
	}
	b.Run("warm", func(b *testing.B) { run(b, nil) })
	b.Run("cold", func(b *testing.B) { run(b, make([]byte, 4<<20)) })
}
