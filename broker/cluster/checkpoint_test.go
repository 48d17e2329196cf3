package cluster

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/stretchr/testify/require"
)

// pagedSums applies the entries with checkpoints between them, and returns the sum of each checkpoint at the index of
// its entry. One replica keeps all pages. Another starts from each snapshot, has no cache, and answers queries. They
// must agree after every entry.
func pagedSums(t *testing.T, steps []step) []uint64 {
	stored := map[string][]byte{}
	cache := pages.NewCache(0, func(name string) ([]byte, error) { return stored[name], nil })
	running, started := newState(), newState()
	sums := make([]uint64, len(steps))
	for i, next := range steps {
		e := decoded(next.Entry)
		require.Equal(t, running.apply(e), started.apply(e), "entry %d", i+1)
		if m := started.paged(); m != nil {
			limits := started.Settings["event"].Limits
			must(event.NewRemote(machineQuerier{machine: m, now: next.Time}, limits).InspectAll())
		}
		isDue := i%17 == 0 && running.level >= protocol.PagesLevel
		if isDue {
			running.checkpoint(64 << (i % 7))
			started.checkpoint(64 << (i % 7))
		}
		require.True(t, bytes.Equal(written(t, running.snapshot()), written(t, started.snapshot())), "entry %d", i+1)
		if isDue {
			sums[i] = running.Pages.Sum
			for id, data := range started.reader.Pinned() {
				stored[id.String()] = data
			}
			started = must(readState(codec.Latest, bytes.NewReader(written(t, *started.unstored))))
			started.reader.Cache = cache
		}
	}
	return sums
}

// BenchmarkCheckpoint imitates large brokers with a block for each record. 4,000 full blocks have 1 GB.
func BenchmarkCheckpoint(b *testing.B) {
	for _, gigabytes := range []int{1, 10, 100} {
		b.Run(fmt.Sprint(gigabytes, "GB"), func(b *testing.B) {
			s := stateWithBlocks(b, 4000*gigabytes)
			for b.Loop() {
				s.checkpoint(pages.MinBlock)
			}
			b.ReportMetric(float64(s.pagedSize), "snapshot-bytes")
			runtime.GC()
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.HeapAlloc), "heap-bytes")
			runtime.KeepAlive(s)
		})
	}
}

func stateWithBlocks(b *testing.B, blocks int) *state {
	s := newState()
	s.level = protocol.PagesLevel
	s.reader.Cache = pages.NewCache(0, nil)
	limits := broker.Limits{MaxPayload: 100, KafkaLimits: true}
	require.NoError(b, s.ensureMachine("event", protocol.Settings{blocks, limits}))
	client := event.NewRemote(machineCaller{machineQuerier{machine: s.paged()}}, limits)
	must(client.Create("t", 1))
	for range blocks / 1000 {
		must(client.PublishMany("t", slices.Repeat([]event.Message{{Payload: numbered(0)}}, 1000)))
	}
	s.checkpoint(pages.MinBlock)
	s.reader.Unpin(s.Pages)
	return s
}

// A machineCaller is a client without a log.
type machineCaller struct{ machineQuerier }

func (c machineCaller) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result := c.machine.Apply(1, c.now, codec.Latest, call)
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}
