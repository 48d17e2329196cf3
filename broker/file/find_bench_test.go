//go:build unix

package file

import (
	"fmt"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// Measures Find in a file whose records all wait. Ten million need about 1 GB of disk.
func BenchmarkFind_Backlog(b *testing.B) {
	for _, n := range []int{1_000_000, 10_000_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			benchmarkFind(b, n, event.StateWaiting, func(*event.Broker) {})
		})
	}
}

// Measures Find among dead letters whose ids the topic has forgotten.
func BenchmarkFind_DeadLetters(b *testing.B) {
	for _, n := range []int{20_000, 200_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			benchmarkFind(b, n, event.StateDeadLetter, func(events *event.Broker) {
				must(events.SetIDWindow("orders", 0))
				var rejected []event.Settlement
				for isFirst := true; isFirst || len(rejected) > 0; isFirst = false {
					taken := must(events.NextAt("orders", "billing", "m", rejected, event.MaxRecords, time.Now()))
					rejected = nil
					for _, r := range taken.Records {
						rejected = append(rejected, r.Settle(event.Reject))
					}
				}
			})
		})
	}
}

// benchmarkFind sends n records with ids, and calls prepare. It then finds scattered ids with one connection (warm),
// and each with a new connection (first). Only ns/op includes the opening.
func benchmarkFind(b *testing.B, n int, want event.RecordState, prepare func(*event.Broker)) {
	id := func(i int) string { return fmt.Sprint("order-", i) }
	path := tempPath(b)
	options := Options{Capacity: 1_000_000, KafkaLimits: new(true), NoSync: true}
	events := openTuned(b, path, options, newTuning())
	must(events.Create("orders", 16))
	must(events.JoinWith("orders", "billing", "m", event.Rules{Order: event.ByKey}))
	batch := make([]event.ProducerRecord, 1000)
	for first := 0; first < n; first += len(batch) {
		for i := range batch {
			batch[i] = event.ProducerRecord{Payload: "payload", ID: id(first + i)}
		}
		must(events.SendMany(b.Context(), "orders", batch, event.SendManyOptions{}))
	}
	prepare(events)
	require.NoError(b, events.Close())

	var reads int
	tuned := newTuning()
	tuned.wrap = func(d device) device { return countingDevice{d, &reads} }
	var next int
	var spent time.Duration
	var readsOfFinds int
	find := func(events *event.Broker, count int) {
		readsBefore, before := reads, cpuTime()
		for range count {
			next = (next + 1_000_003) % n
			if state := must(events.Find("orders", id(next))).State; state != want {
				b.Fatal(state)
			}
		}
		spent += cpuTime() - before
		readsOfFinds += reads - readsBefore
	}
	measure := func(b *testing.B, finds int, do func()) {
		spent, readsOfFinds = 0, 0
		for b.Loop() {
			do()
		}
		b.ReportMetric(float64(spent)/float64(finds*b.N), "cpu-ns/find")
		b.ReportMetric(float64(readsOfFinds)/float64(finds*b.N), "reads/find")
	}
	b.Run("warm", func(b *testing.B) {
		events := openTuned(b, path, options, tuned)
		find(events, 5000)
		measure(b, 1000, func() { find(events, 1000) })
	})
	b.Run("first", func(b *testing.B) {
		measure(b, 1, func() {
			events := must(open(path, options, tuned)).broker()
			find(events, 1)
			require.NoError(b, events.Close())
		})
	})
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

type countingDevice struct {
	device
	reads *int
}

func (d countingDevice) ReadAt(data []byte, offset int64) (int, error) {
	*d.reads++
	return d.device.ReadAt(data, offset)
}
