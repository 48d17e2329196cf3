package cluster

import (
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/codec/codectest/ruletest"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
)

// The scenes in this file give the samples what level 9 has added.

// rulesBlockSize lets a checkpoint merge the runs of delayed records. It would not store two runs in the order of their
// heap, so the snapshot would change when it is read and written.
const rulesBlockSize = 64 << 10

// newRules plays the scenes of package ruletest. Then full servers take the surplus of the histories.
func newRules(t *testing.T, q *quota) {
	q.snapshotBytes = 1 << 20 // so that the growth of the log causes no checkpoint
	q.restartAll()
	session := func(lease time.Duration) ruletest.Session {
		link := &fakeTransport{world: q.world}
		o := Options{Options: broker.Options{KafkaLimits: true}, Timeout: time.Second, Lease: lease}
		o.Logger = slog.New(slog.DiscardHandler)
		c := must(connect(t.Context(), link, codec.Latest, "event", new(12), o))
		b := private.NewRemote(c, c.limits)
		t.Cleanup(func() { _ = b.Close() })
		return ruletest.Session{Broker: b, Client: c, Lose: func() {
			link.cut.Store(true)
			time.Sleep(2 * lease)
			_ = private.CloseNow(b) // it cannot reach the cluster
		}}
	}
	simulated.ConnectionsAreProcesses = true
	b := session(time.Hour).Broker
	simulated.ConnectionsAreProcesses = false
	checkpoint := func() {
		q.checkpoint(rulesBlockSize)
		time.Sleep(time.Second) // for the snapshot
	}
	ruletest.Writer{
		T: t, Broker: b, Checkpoint: checkpoint, Connect: func() ruletest.Session { return session(2 * time.Second) },
	}.Write()
	const unsettled = "rules.late.unsettled"
	must(b.DeleteGroup(unsettled, "late")) // its backlog is no surplus
	oldest := func(b *event.Broker) int64 { return must(b.Inspect(unsettled)).History.Oldest[0] }
	before := oldest(b)
	checkpoint()
	require.NoError(t, b.Close())
	q.store(Entry{Data: protocol.Encode(codec.Latest, protocol.Batch{Space: &protocol.SpaceChange{IsFull: true}})})
	time.Sleep(time.Minute) // until the replicas find room
	reader := session(time.Hour).Broker
	require.Greater(t, oldest(reader), before)
	require.Contains(t, ruletest.Answers(reader), "free returns 0")
	checkpoint()
}

// risingLevel lets clients of the last release work before and after a client of this version has connected. Afterwards
// their calls have its rules.
func risingLevel(t *testing.T, q *quota) {
	old := q.connectOld()
	send := func(o event.SendOptions) event.Receipt { return must(old.Send(t.Context(), "rises", "record", o)) }
	take := func(b *event.Broker, group string) event.ConsumerRecord {
		must(b.JoinWith("rises", group, "m", event.Rules{Order: event.Order(group), Backoff: time.Hour}))
		return must(b.NextAt("rises", group, "m", nil, 1, time.Now())).Records[0]
	}
	groups := []string{string(event.ByKey), string(event.ByPartition)}
	must(old.Create("rises", 1))
	for _, id := range []string{"returns", "healthy"} {
		send(event.SendOptions{ID: id})
	}
	for _, group := range groups {
		must(old.CreateGroup("rises", group, event.Order(group)))
	}
	for range 3 {
		worker := q.connectOld()
		for _, group := range groups {
			r := take(worker, group)
			must(worker.SettleWith("rises", group, "m", r.Settle(event.Release), remote.ReasonReturn, time.Now()))
		}
		require.NoError(t, worker.Close())
	}
	send(event.SendOptions{ID: "returns"})
	for _, id := range []string{"due", "cancelled before", "cancelled after", "delayed"} {
		send(event.SendOptions{ID: id, Delay: time.Duration(len(id)) * time.Second})
	}
	q.checkpoint(rulesBlockSize)
	require.True(t, must(old.Cancel("rises", "cancelled before")))
	time.Sleep(time.Second)

	b := must(ConnectExisting(t.Context(), &fakeTransport{world: q.world}, Options{}))
	q.requireRaised()
	q.checkpoint(rulesBlockSize)
	time.Sleep(3 * time.Second)
	require.True(t, must(old.Cancel("rises", "cancelled after")))
	require.True(t, send(event.SendOptions{ID: "returns"}).Duplicate)
	require.EqualValues(t, 3, send(event.SendOptions{}).Offset, "behind the due record")
	c := must(connect(t.Context(), &fakeTransport{world: q.world}, codec.OldestClient, "event", nil, Options{}))
	service := olderClient{c, codec.OldestClient}
	worker := private.NewRemote(service, c.limits)
	for _, group := range groups {
		require.Zero(t, take(worker, group).Offset)
	}
	ruletest.CallAs(service, "leave", "next", func(b *event.Broker) { // as a service of level 8 stops
		keep := event.Settlement{Outcome: event.Keep}
		_, _ = b.SettleWith("rises", groups[0], "m", keep, remote.ReasonReturn, time.Now())
	})
	require.NoError(t, worker.Close())
	for _, g := range must(b.Inspect("rises")).Groups {
		require.EqualValues(t, 1, g.Failed, "the fourth return")
	}
	must(b.CreateGroup("rises", "late"))
	require.NoError(t, b.Close())
}
