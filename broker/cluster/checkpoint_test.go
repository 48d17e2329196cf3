package cluster

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// pagedSums applies the entries with checkpoints between them, and returns the sum of each checkpoint at the index of
// its entry. One replica keeps all pages. Another starts from each snapshot, has no cache, and answers queries. They
// must agree after every entry.
func pagedSums(t *testing.T, steps []step) []uint64 {
	stored := map[string][]byte{}
	cache := pages.NewCache(0, func(name string) ([]byte, error) { return stored[name], nil })
	running, started := state.New(), state.New()
	sums := make([]uint64, len(steps))
	for i, next := range steps {
		e := decoded(next.Entry)
		isDue := i%17 == 0 && max(running.Level, e.Level()) >= codec.Pages
		if isDue {
			e.BlockSize = 64 << (i % 7)
		}
		applied := must(started.Apply(e))
		require.Equal(t, must(running.Apply(e)).Answers, applied.Answers, "entry %d", i+1)
		if m := started.Paged(); m != nil {
			limits := started.Settings["event"].Limits
			must(private.NewRemote(machineQuerier{machine: m, now: next.Time}, limits).InspectAll())
		}
		require.True(t, bytes.Equal(written(t, running.Snapshot()), written(t, started.Snapshot())), "entry %d", i+1)
		if isDue {
			sums[i] = running.Pages.Sum
			for id, data := range started.Reader.Pinned() {
				stored[id.String()] = data
			}
			started = must(state.Read(codec.Latest, bytes.NewReader(written(t, *applied.Checkpoint))))
			started.Reader.Cache = cache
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
				applyBatch(s, protocol.Batch{BlockSize: pages.MinBlock})
			}
			b.ReportMetric(float64(s.PagedSize), "snapshot-bytes")
			runtime.GC()
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.HeapAlloc), "heap-bytes")
			runtime.KeepAlive(s)
		})
	}
}

func stateWithBlocks(b *testing.B, blocks int) *state.State {
	s := state.New()
	s.Reader.Cache = pages.NewCache(0, nil)
	limits := broker.Limits{MaxPayload: 100, KafkaLimits: true}
	hello := protocol.Hello{System: "event", Settings: remote.Settings{Limit: blocks, Limits: limits}}
	opened := applyBatch(s, protocol.Batch{Requests: []protocol.Request{{Data: codec.Latest.Append(nil, hello)}}})
	require.Nil(b, opened.Answers[0].Error)
	client := private.NewRemote(machineCaller{machineQuerier{machine: s.Paged()}}, limits)
	must(client.Create("t", 1))
	for range blocks / 1000 {
		must(client.PublishMany("t", slices.Repeat([]event.Message{{Payload: numbered(0)}}, 1000)))
	}
	applyBatch(s, protocol.Batch{BlockSize: pages.MinBlock})
	s.Reader.Unpin(s.Pages)
	return s
}

// applyBatch applies the batch as the next entry.
func applyBatch(s *state.State, b protocol.Batch) state.Applied {
	return must(s.Apply(protocol.Entry{Position: s.Position + 1, Data: protocol.Encode(codec.Latest, b), Batch: b}))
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

// A machineQuerier is a client that can only make queries.
type machineQuerier struct {
	remote.Client // nil
	machine       remote.Machine
	now           time.Time
}

func (q machineQuerier) Query(_ context.Context, call []byte) (_ []byte, err error) {
	defer remote.CatchBlockError(&err)
	result := q.machine.Query(q.now, codec.Latest, call)
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}
