package transfer

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/message"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

var longTimeouts = natscluster.Options{Timeout: testTimeout, Lease: testTimeout}

// servers also makes the test parallel, because most of its time is waiting.
func servers(t *testing.T, n int) *natstest.Cluster {
	t.Parallel()
	return natstest.New(t, n, natstest.Options{})
}

// startReplica creates a cluster, and starts its first replica.
func startReplica(t *testing.T, c *natstest.Cluster, name string) (Home, *natscluster.Replica) {
	natstest.Create(t, c.URL(), name)
	return addReplica(t, c, name)
}

func addReplica(t *testing.T, c *natstest.Cluster, name string) (Home, *natscluster.Replica) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	r := must(natscluster.StartReplica(ctx, c.URL(), name, natscluster.ReplicaOptions{Copies: len(c.Servers),
		Logger: slog.New(slog.NewTextHandler(t.Output(), nil))}))
	t.Cleanup(func() { _ = r.Close() })
	return Home{URL: c.URL(), Name: name}, r
}

func connectMessages(t *testing.T, h Home) *message.Broker {
	b := must(natscluster.ConnectMessage(t.Context(), h.URL, h.Name, 2, longTimeouts))
	t.Cleanup(func() { _ = b.Close() })
	return b
}

func poll(t *testing.T, b *message.Broker) message.Delivery {
	d, _, err := b.Poll("m", "g")
	require.NoError(t, err)
	return d
}

// fillMessages leaves a dead letter, a message in flight at its second attempt, and a message that waits.
func fillMessages(t *testing.T, b *message.Broker) {
	must(b.CreateTopic("m"))
	for _, payload := range []string{"dead", "failed once", "waits"} {
		must(b.Publish("m", payload))
	}
	for range 3 {
		d := poll(t, b)
		must(b.Nack("m", "g", d.Offset, d.Attempt))
	}
	poll(t, b)
}

func requireMessages(t *testing.T, b *message.Broker) {
	deadLetters := must(b.DeadLetters("m", "g"))
	require.Len(t, deadLetters, 1)
	require.Equal(t, "dead", deadLetters[0].Payload)
	require.Equal(t, message.Delivery{Topic: "m", Offset: 1, Payload: "failed once", Attempt: 2}, poll(t, b))
	require.True(t, must(b.Ack("m", "g", 1, 2)))
	require.Equal(t, message.Delivery{Topic: "m", Offset: 2, Payload: "waits", Attempt: 1}, poll(t, b))
}

// The last file must behave like the first. A new replica serves each export, so the import must be in the log (MV-01).
func TestCluster_AFileGrowsToThreeServersAndComesBack(t *testing.T) {
	large := servers(t, 3)
	small := natstest.New(t, 1, natstest.Options{})
	for seed := firstSeed; seed < firstSeed+1+rounds; seed++ {
		source, b := create(t, file.Options{Capacity: capacity})
		work(b, seed, 0)
		must(b.Create("large", 1))
		payload := strings.Repeat("several parts", 70_000)
		must(b.Publish("large", 0, payload))
		name := fmt.Sprint("orders", seed)
		one, first := startReplica(t, small, name)
		three, second := startReplica(t, large, name)

		must(b.Retain("large", event.Retention{Duration: time.Hour}))
		must(b.CreateGroup("large", "g", event.End))
		_, err := Copy(t.Context(), source, one, Changes{}, Options{Timeout: testTimeout, Progress: func(p Progress) {
			assert.NotEqual(t, Writing, p.Step)
		}})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		require.ErrorContains(t, err, `the history of topic "large" is limited only by time`)
		must(b.Retain("large", event.Retention{Duration: time.Hour, MaxBytes: 1 << 20}))

		wanted := must(Copy(t.Context(), source, one, Changes{}, Options{Timeout: testTimeout})).Event
		require.Positive(t, min(wanted.Records, wanted.Delayed, wanted.DeadLetters, wanted.History))
		require.NoError(t, b.Close())
		fillMessages(t, connectMessages(t, one))
		copyTo(t, one, three, Changes{})
		require.NoError(t, first.Close())
		require.NoError(t, second.Close())
		_, third := addReplica(t, large, name)

		back := newFile(t)
		require.ErrorContains(t, copyError(t, three, back), "cannot hold the message broker")
		require.Equal(t, wanted,
			must(Copy(t.Context(), three, back, Changes{WithoutMessages: true}, Options{Timeout: testTimeout})).Event)
		requireSame(t, nextPhase(t, source, seed), nextPhase(t, back, seed), "the last file")
		require.Equal(t, payload, must(open(t, back).Peek("large", "", 0, 0, 1))[0].Payload)
		requireMessages(t, connectMessages(t, three))
		require.NoError(t, third.Close())
	}
}

// The replica's option makes even these small brokers arrive as blocks (MV-01).
func TestCluster_TakesARandomStateIntoPages(t *testing.T) {
	t.Setenv("EVENTBROKER_TEST_FILE", "small") // so that every kind of record is in blocks, and in memory
	c := natstest.New(t, 1, natstest.Options{})
	o := natscluster.ReplicaOptions{Copies: 1, SnapshotBytes: 1024, Logger: slog.New(slog.DiscardHandler)}
	for seed := firstSeed; seed < firstSeed+1+20*rounds; seed++ {
		source, b := create(t, file.Options{Capacity: capacity, MaxBytes: int64(seed % 2 * 12_000)})
		work(b, seed, 0)
		require.NoError(t, b.Close())
		changes := Changes{MaxBytes: new(int64(1e6))}
		direct := copyTo(t, source, newFile(t), changes)
		used := must(Check(t.Context(), direct.Path, Options{})).Event
		wanted := nextPhase(t, direct, seed)
		for i, from := range []Home{source, asArchive(t, source)} {
			target := Home{URL: c.URL(), Name: fmt.Sprint("orders", seed, "-", i)}
			natstest.Create(t, target.URL, target.Name)
			replica := must(natscluster.StartReplica(t.Context(), target.URL, target.Name, o))
			back := copyTo(t, copyTo(t, from, target, changes), newFile(t), Changes{})
			require.NoError(t, replica.Close())
			require.Equal(t, used, must(Check(t.Context(), back.Path, Options{})).Event)
			requireSame(t, wanted, nextPhase(t, back, seed), "the last file")
		}
	}
}

// The sender also publishes a message between its two records, so both brokers must be of the same instant (MV-01).
func TestCluster_ABackupUnderLoadHasOneInstant(t *testing.T) {
	t.Parallel()
	for _, n := range []int{1, 3}[:min(1+rounds, 2)] {
		t.Run(fmt.Sprint(n, " servers"), func(t *testing.T) {
			c := servers(t, n)
			source, _ := startReplica(t, c, "orders")
			require.NoError(t, must(natscluster.Connect(t.Context(), source.URL, source.Name, 1_000_000,
				natscluster.Options{KafkaLimits: true, Timeout: testTimeout})).Close())
			messages := connectMessages(t, source)
			must(messages.CreateTopic("m"))
			requireOneInstant(t, source, func() { must(messages.Publish("m", "x")) },
				func(backup Home, first, second int64) {
					target, replica := startReplica(t, c, fmt.Sprint("restored", second))
					b := connectMessages(t, copyTo(t, backup, target, Changes{}))
					require.Contains(t, []int64{first, second}, must(b.Publish("m", "next")))
					require.NoError(t, b.Close())
					require.NoError(t, replica.Close())
				})
		})
	}
}

// MV-02, MV-03
func TestCluster_GetsEverythingOrNothing(t *testing.T) {
	target, _ := startReplica(t, servers(t, 1), "orders")
	source, b := create(t, file.Options{})
	must(b.Create("t", 1))
	for range 4 {
		must(b.Publish("t", 0, strings.Repeat("x", 500_000)))
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	_, err := Copy(ctx, source, target, Changes{}, Options{Timeout: testTimeout, Progress: func(p Progress) {
		if p.Step == Writing && p.Done > p.Total/2 {
			interrupt()
		}
	}})
	require.ErrorIs(t, err, context.Canceled)
	_, err = natscluster.ConnectExisting(t.Context(), target.URL, target.Name, longTimeouts)
	require.ErrorIs(t, err, broker.ErrInvalidArgument, "it has no broker")

	copyTo(t, source, target, Changes{})
	_, err = Copy(t.Context(), source, target, Changes{}, Options{Timeout: testTimeout, Progress: func(Progress) {
		assert.Fail(t, "the work has begun")
	}})
	require.ErrorAs(t, err, new(*TargetError))
	require.ErrorContains(t, err, "already has topics in its event broker")
	assert.Len(t, must(open(t, target).Peek("t", "", 0, 0, event.MaxPage)), 4)
}

// MV-05
func TestCluster_GetsTheMessagesOfASample(t *testing.T) {
	target, _ := startReplica(t, servers(t, 1), "orders")
	requireMessages(t, connectMessages(t, copyTo(t, firstSample, target, Changes{})))
}
