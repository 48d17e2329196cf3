//go:build linux

package outage

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

// fillPartitions fills each partition with records of different keys. The record with this number gets the special key.
func fillPartitions(t *testing.T, b *event.Broker, number int, special string) {
	records := make([]event.ProducerRecord, workerPartitions*ledgerCapacity)
	for n := range records {
		records[n] = event.ProducerRecord{Payload: "1", Key: strconv.Itoa(n), Partition: new(n % workerPartitions)}
	}
	records[number].Key = special
	_, err := b.SendMany(t.Context(), "t", records, event.SendManyOptions{})
	require.NoError(t, err)
}

// awaitAhead starts the worker, which must have prefetch, and lets a record with the special key kill or stop it.
// It begins anew until the worker then has records in flight whose handlers have not begun.
func (r *rig) awaitAhead(b *event.Broker, w *worker, special string) (p *natstest.Process) {
	r.await(func() error {
		createGroup(r.t, b)
		fillPartitions(r.t, b, 2*workerPartitions+rand.N(workerPartitions), special)
		w.Journal = newJournal(r.t)
		p = r.startWorker(*w)
		r.await(func() error { return expect(strings.Contains(p.Output(), lastWords), "the worker goes on") })
		records, err := inFlight(b, "t", w.Member)
		require.NoError(r.t, err)
		journal, err := os.ReadFile(w.Journal)
		require.NoError(r.t, err)
		if slices.ContainsFunc(records, func(record event.ConsumerRecord) bool {
			return record.Key() != special && !strings.Contains(string(journal), "begin "+record.Key()+" ")
		}) {
			return nil
		}
		p.Kill()
		_, err = b.DeleteTopic("t")
		require.NoError(r.t, err)
		return errors.New("the worker has no record ahead")
	})
	return p
}

func TestWorkers_OnlyTheKillerBecomesADeadLetter(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"without prefetch": func(t *testing.T) { testKiller(t, false) },
		"with prefetch":    func(t *testing.T) { testKiller(t, true) },
	})
}

// Two worker processes are started again whenever the killer has sent one of them SIGKILL.
func testKiller(t *testing.T, prefetch bool) {
	r, b := newWorkerRig(t)
	for round := range cmp.Or(3*rounds(t), 1) {
		w := worker{MaxAttempts: 1 + round%3, Lease: 2 * time.Second, Prefetch: prefetch}
		kills := 0
		if prefetch {
			w.Member = "first"
			r.awaitAhead(b, &w, killer)
			w.Member = ""
			kills++
		} else {
			createGroup(t, b)
			fillPartitions(t, b, workerPartitions+round%workerPartitions, killer)
			w.Journal, w.Slow = newJournal(t), 100
		}
		processes := []*natstest.Process{r.startWorker(w), r.startWorker(w)}
		r.await(func() error {
			for _, p := range processes {
				if !p.Running() {
					require.Equal(t, -1, p.ExitCode(), "the end by a signal")
					require.NoError(t, p.Start())
					kills++
				}
			}
			return isIdle(b)
		})
		r.kill(processes...)

		failures, err := b.Failures("t", "g")
		require.NoError(t, err)
		var dead []string
		for _, f := range failures {
			dead = append(dead, f.Record.Key()+": "+f.Reason)
		}
		total := readJournal(t, w.Journal)
		fmt.Printf("%s: max_attempts %d, %d kills, %d other records repeated, dead letters %q\n",
			t.Name(), w.MaxAttempts, kills, total.Twice, dead)
		require.Equal(t, []string{"killer: the process was lost"}, dead)
		require.Equal(t, workerPartitions*ledgerCapacity-1, total.Handled)
		_, err = b.DeleteTopic("t")
		require.NoError(t, err)
	}
}

// SV-23. While the worker is stopped, its lease ends, and another worker handles all records.
func TestWorkers_BeginNoRecordAheadAfterTheirLease(t *testing.T) {
	t.Parallel()
	r, b := newWorkerRig(t)
	for range cmp.Or(rounds(t), 1) {
		w := worker{Member: "stopped", Lease: 2 * time.Second, Prefetch: true}
		stopped := r.awaitAhead(b, &w, stopper)
		other := r.startWorker(worker{Journal: w.Journal, Lease: time.Hour})
		r.await(func() error { return isIdle(b) })
		require.NoError(t, other.Terminate())
		require.Zero(t, other.ExitCode())
		want := readJournal(t, w.Journal)
		require.Equal(t, workerPartitions*ledgerCapacity, want.Handled)

		// The worker would begin its old records before a new record.
		require.NoError(t, stopped.Resume())
		_, err := b.Send(t.Context(), "t", "1", event.SendOptions{Key: "new"})
		require.NoError(t, err)
		r.await(func() error { return isIdle(b) })
		require.NoError(t, stopped.Terminate())
		require.Zero(t, stopped.ExitCode())
		want.Handled++
		require.Equal(t, want, readJournal(t, w.Journal))
		_, err = b.DeleteTopic("t")
		require.NoError(t, err)
	}
}
