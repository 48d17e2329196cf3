//go:build linux

package outage

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/history"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

func TestFaults(t *testing.T) {
	t.Parallel()
	newRig(t, natstest.Options{}).endure(faults)
}

// firstSeed is 0 unless ci/soak sets it, so that each of its rounds has other histories.
var firstSeed, _ = strconv.ParseUint(os.Getenv("EVENTBROKER_SEED"), 10, 64)

// rounds returns 0 for the short form.
func rounds(t *testing.T) int {
	n, err := strconv.Atoi(cmp.Or(os.Getenv("EVENTBROKER_ROUNDS"), "0"))
	require.NoError(t, err)
	return n
}

// endure repeats each fault until it has hit calls in progress often enough, and prints a table
// with the times without answers.
func (r *rig) endure(faults []fault) {
	l := startLedger(r)
	fmt.Println("| fault | injections | hit calls | histories | median wait | longest wait |")
	for _, f := range faults {
		var waits []time.Duration
		hits, first := 0, r.seed
		for hits < cmp.Or(rounds(r.t)*f.long, f.short) {
			require.Less(r.t, len(waits), 50*(hits+1), "%s hits no calls", f.name)
			leader, _ := r.stream("EB_" + historyLog)
			wait, hit := r.survive(f, victim{(leader + hits) % servers, hits % replicas, hits % processes}, l)
			waits = append(waits, wait)
			if hit {
				hits++
			}
		}
		if n := len(waits); n > 0 {
			slices.Sort(waits)
			fmt.Printf("| %s | %d | %d | %d | %.1f s | %.1f s |\n", f.name, n, hits, r.seed-first, waits[n/2].Seconds(), waits[n-1].Seconds())
		}
	}
	l.finish()
	r.await(func() error {
		_, earliest := r.stream("EB_" + historyLog)
		return expect(earliest > 1, "no snapshot has shortened the log")
	})
	r.awaitReplicas(func(a, b natscluster.ReplicaStatus) bool { return a.Status == b.Status })
	fmt.Printf("%d histories are linearizable and %d undecided, %d records arrived once, and the replicas are equal\n",
		r.seed-r.unknown, r.unknown, l.sent[0]+l.sent[1]+l.served.handled.Load())
}

// survive injects the fault in one history, and repairs it in the same or the next history. It returns the time of
// the longest call, and whether the fault hit a call of the history.
func (r *rig) survive(f fault, v victim, l *ledger) (wait time.Duration, hit bool) {
	var repair func()
	var injectedAt int64
	ops := r.checkHistory(func() {
		repair = f.inject(r, v)
		injectedAt = now()
		if f.lasts > 0 {
			time.Sleep(f.lasts)
			repair()
		}
	})
	if repair != nil {
		if f.lasts == 0 {
			wait = l.awaitProgress()
			ops = append(ops, r.checkHistory(repair)...)
		}
		r.awaitRecovery()
	}
	for _, op := range ops {
		wait = max(wait, time.Duration(op.To-op.From))
	}
	return max(wait, l.awaitProgress()), slices.ContainsFunc(ops, func(op history.Op) bool { return op.From < injectedAt && injectedAt < op.To })
}

func TestKilledClient_LosesItsRecordAfterTheLease(t *testing.T) {
	t.Parallel()
	r := newRig(t, natstest.Options{})
	require.NoError(t, r.remote(0, "Connect", Connection{0, r.URL(), ledgerLog, "event", ledgerCapacity, 2 * time.Second}, nil))
	for _, call := range []corpus.Call{
		{Op: "create", Args: []any{"t", int64(1)}},
		{Op: "publish", Args: []any{"t", int64(0), "held"}},
		{Op: "join", Args: []any{"t", "g", "a"}},
		{Op: "poll", Args: []any{"t", "g", "a", int64(1)}},
	} {
		require.Empty(t, r.call(0, call).Error)
	}
	r.clients[0].Kill()
	r.kill(slices.Concat(r.replicas[:]...)...)() // the lease must survive the replicas

	ctx, cancel := context.WithTimeout(t.Context(), longTimeout)
	defer cancel()
	var payload string
	require.NoError(t, r.connect().Consume(ctx, "t", "g", func(_ context.Context, record *event.HeldRecord) error {
		payload = record.Payload
		cancel()
		return nil
	}, event.ConsumeOptions{Member: "b"}))
	require.Equal(t, "held", payload, "the member of the killed client still owns the partition")
}
