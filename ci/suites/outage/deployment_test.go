//go:build linux

package outage

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWorkers_AreReplacedInOneProcess(t *testing.T) {
	t.Parallel()
	b, err := event.New(ledgerCapacity, event.Options{})
	require.NoError(t, err)
	(&rig{t: t}).replace(b, false, func(w worker) func() {
		s, err := w.serve(b)
		require.NoError(t, err)
		return func() { require.NoError(t, s.Close()) }
	})
}

func TestWorkers_AreReplacedOnACluster(t *testing.T) {
	t.Parallel()
	r, b := newWorkerRig(t)
	r.replace(b, true, func(w worker) func() {
		p := r.startWorker(w)
		r.await(func() error {
			topic, err := b.Describe("t")
			require.NoError(t, err)
			return expect(slices.Contains(topic.Groups[0].Members, w.Member), "the worker has not joined")
		})
		return func() {
			require.NoError(t, p.Terminate())
			require.Zero(t, p.ExitCode())
		}
	})
}

// replace keeps three workers busy, and again and again starts a new one and then stops the oldest. With
// prefetch, every second worker uses that option, and must be seen with records ahead.
func (r *rig) replace(b *event.Broker, prefetch bool, start func(worker) (stop func())) {
	createGroup(r.t, b)
	journal, replacements := newJournal(r.t), cmp.Or(40*rounds(r.t), 8)
	stopSending := r.sendWithKeys(b)
	var running []func()
	for i := range 3 + replacements {
		// The names are not in the order of their start, so the partitions move in many ways.
		w := worker{Member: fmt.Sprint(i*7%10, "-", i), Journal: journal, Lease: time.Hour, Slow: 5}
		if prefetch && i%2 == 0 {
			w.Prefetch, w.Slow = true, 0
		}
		running = append(running, start(w))
		if len(running) > 3 {
			running[0]()
			running = running[1:]
		}
		if w.Prefetch {
			r.await(func() error {
				records, err := inFlight(b, "t", w.Member)
				require.NoError(r.t, err)
				return expect(len(records) > 1, "the worker takes no record ahead")
			})
		}
		before := r.size(journal)
		r.await(func() error { return expect(r.size(journal) > before+1000, "the workers stand still") })
	}
	sent := stopSending()
	r.await(func() error { return isIdle(b) })
	for _, stop := range running {
		stop()
	}
	total := readJournal(r.t, journal)
	fmt.Printf("%s: %d replacements, %d records, %+v\n", r.t.Name(), replacements, sent, total)
	assert.Equal(r.t, tally{Handled: sent}, total)
}

// sendWithKeys keeps the partitions full. The result ends that, and returns the number of records.
func (r *rig) sendWithKeys(b *event.Broker) (stop func() int) {
	var senders sync.WaitGroup
	var sent atomic.Int64
	var stopped atomic.Bool
	for key := range 3 * workerPartitions {
		senders.Go(func() {
			for n := 1; !stopped.Load(); n++ {
				if _, err := b.Send(r.t.Context(), "t", strconv.Itoa(n), event.SendOptions{Key: strconv.Itoa(key), Timeout: event.Forever}); err != nil {
					assert.Error(r.t, r.t.Context().Err(), "a send fails: %v", err)
					return
				}
				sent.Add(1)
			}
		})
	}
	r.t.Cleanup(senders.Wait)
	return func() int {
		stopped.Store(true)
		senders.Wait()
		return int(sent.Load())
	}
}

func (r *rig) size(path string) int64 {
	info, err := os.Stat(path)
	require.NoError(r.t, err)
	return info.Size()
}

func isIdle(b *event.Broker) error {
	status, err := b.Inspect("t")
	if err != nil {
		return err
	}
	lag := status.Groups[0].Lag
	return expect(lag == 0, fmt.Sprint(lag, " records are left"))
}
