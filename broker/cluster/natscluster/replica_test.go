package natscluster

import (
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

func TestReplica_OldestServes(t *testing.T) {
	url := servers(t, 1, "").URL()
	silentReplica(t, url)
	old := startReplica(t, url, ReplicaOptions{})
	young := startReplica(t, url, ReplicaOptions{})
	b := connect(t, url, Security{})
	require.Equal(t, 0, publish(t, b, "a"))
	eventually(t, func() bool {
		all, _ := Status(t.Context(), url, "orders", Security{})
		return len(all) == 2 && all[0].Serving && all[1].ID == young.id && all[1].Healthy && !all[1].Serving
	})
	require.NoError(t, old.Close())
	require.Equal(t, 1, publish(t, b, "b"))
}

type onWrite func()

func (f onWrite) Write(p []byte) (int, error) {
	f()
	return len(p), nil
}

func TestReplica_WaitsForItsServer(t *testing.T) {
	server := servers(t, 1, "").Servers[0]
	natstest.Create(t, server.URL, "orders")
	server.Kill()
	start := onWrite(sync.OnceFunc(func() { _ = server.Start() }))
	r, err := StartReplica(testContext(t), server.URL, "orders",
		ReplicaOptions{Logger: slog.New(slog.NewTextHandler(start, nil))})
	require.NoError(t, err)
	defer func() { require.NoError(t, r.Close()) }()
	b := connect(t, server.URL, Security{})
	require.Equal(t, 0, publish(t, b, "a"))
	server.Kill()
	require.NoError(t, server.Start())
	require.Equal(t, 1, publish(t, b, "b"))
	require.NoError(t, b.Close())
}

// truncatedLog returns the log of a stopped replica. It has two snapshots and lacks its beginning.
func truncatedLog(t *testing.T, url string) (l *streamLog, records int) {
	r := startReplica(t, url, ReplicaOptions{SnapshotBytes: 1})
	b := connect(t, url, Security{})
	_, err := b.Join("t", "g", "m")
	require.NoError(t, err)
	for l = testLog(t, url); records < 2 || stateOf(t, l.entries).FirstSeq < l.origin.sequence(3); records++ {
		publish(t, b, strings.Repeat("x", 1<<20))
	}
	require.NoError(t, b.Close())
	require.NoError(t, r.Close())
	return l, records
}

func TestReplica_JoinsLate(t *testing.T) {
	url := servers(t, 1, "").URL()
	l, records := truncatedLog(t, url)
	noSnapshots := ReplicaOptions{SnapshotBytes: 1 << 30}
	fromNewest := startReplica(t, url, noSnapshots)
	index, _, err := l.readIndex(testContext(t))
	require.NoError(t, err)
	require.NoError(t, purge(testContext(t), l.snapshots, jetstream.WithPurgeSubject(index[0].Subject)))
	fromOlder := startReplica(t, url, noSnapshots)
	eventually(t, func() bool { return fromNewest.core.Status() == fromOlder.core.Status() })
	require.Equal(t, records, publish(t, connect(t, url, Security{}), "a"))
}

func TestReplica_RefusesUnreadableSnapshots(t *testing.T) {
	url := servers(t, 1, "").URL()
	l := testLog(t, url)
	save(t, l, 1, "\x01damaged")
	_, err := tryReplica(t, url, ReplicaOptions{})
	require.ErrorIs(t, err, broker.ErrDamaged)
	save(t, l, 2, "\xfffrom the future")
	_, err = tryReplica(t, url, ReplicaOptions{})
	require.ErrorIs(t, err, cluster.ErrFormat)
}

func TestReplica_RefusesANewLogWithOldSnapshots(t *testing.T) {
	url := servers(t, 1, "").URL()
	l, _ := truncatedLog(t, url)
	require.NoError(t, l.js.DeleteStream(testContext(t), "EB_orders"))
	err := Create(testContext(t), url, "orders", ReplicaOptions{})
	require.ErrorIs(t, err, ErrUnsuitable)
	require.ErrorContains(t, err, "stream EB_orders: it is lost, because EBS_orders exists")

	require.NoError(t, createStream(t.Context(), l.js, "EB_orders", l.subject(logSubject), 1, l.origin.sequence(1)))
	_, err = onlyStart(t, url, ReplicaOptions{})
	require.ErrorIs(t, err, broker.ErrDamaged)
}

func TestReplica_StopsIfItsStreamIsDeleted(t *testing.T) {
	r := startReplica(t, servers(t, 1, "").URL(), ReplicaOptions{})
	defer time.AfterFunc(testTimeout, func() { _ = r.Close() }).Stop()
	require.NoError(t, r.log.js.DeleteStream(testContext(t), "EB_orders"))
	require.EqualError(t, r.Wait(),
		"damaged: stream EB_orders was deleted, or the servers have lost their data; "+lossAdvice)
}

func stateOf(t *testing.T, s jetstream.Stream) jetstream.StreamState {
	info, err := s.Info(testContext(t))
	require.NoError(t, err)
	return info.State
}
