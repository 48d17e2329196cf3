package transfer

import (
	"context"
	"encoding/json"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/message"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// A storedCluster has one replica, and a message broker, because its messages make a snapshot long.
type storedCluster struct {
	*message.Broker
	t       *testing.T
	home    Home
	servers *natstest.Cluster
	js      jetstream.JetStream
}

func newStoredCluster(t *testing.T, c *natstest.Cluster, snapshotBytes int) storedCluster {
	s := storedCluster{t: t, home: Home{URL: c.URL(), Name: "orders"}, servers: c}
	natstest.Create(t, c.URL(), s.home.Name)
	r := must(natscluster.StartReplica(t.Context(), c.URL(), s.home.Name,
		natscluster.ReplicaOptions{SnapshotBytes: snapshotBytes, Logger: slog.New(slog.DiscardHandler)}))
	t.Cleanup(func() { _ = r.Close() })
	o := longTimeouts
	o.MaxPayload = 1 << 20
	s.Broker = must(natscluster.ConnectMessage(t.Context(), c.URL(), s.home.Name, 2, o))
	t.Cleanup(func() { _ = s.Close() })
	must(s.CreateTopic("m"))
	conn := must(nats.Connect(c.URL(), nats.Timeout(testTimeout), nats.MaxReconnects(-1)))
	t.Cleanup(conn.Close)
	s.js = must(jetstream.New(conn, jetstream.WithDefaultTimeout(testTimeout)))
	return s
}

func (s storedCluster) check() Report {
	return must(Check(s.t.Context(), s.home.URL+"/orders", Options{Timeout: testTimeout}))
}

func (s storedCluster) stream(name string) jetstream.Stream {
	return must(s.js.Stream(s.t.Context(), name))
}

func (s storedCluster) dropFirstEntry() {
	log := s.stream("EB_orders")
	require.NoError(s.t, log.Purge(s.t.Context(), jetstream.WithPurgeSequence(log.CachedInfo().Config.FirstSeq+1)))
}

// longSnapshot returns a cluster with one message and one snapshot, whose middle chunk has the text "middle".
func longSnapshot(t *testing.T) (s storedCluster, index []byte) {
	s = newStoredCluster(t, servers(t, 1), 500_000)
	half := strings.Repeat(".", 400_000)
	must(s.Publish("m", half+"middle"+half))
	stream := s.stream("EBS_orders")
	require.Eventually(t, func() bool {
		m, err := stream.GetLastMsgForSubject(t.Context(), "eventbroker.orders.snapshot.*.index")
		if err == nil {
			index = m.Data
		}
		return err == nil
	}, testTimeout, 10*time.Millisecond)
	require.Empty(t, s.check().Faults)
	return s, index
}

// flipBit restarts the server with a damaged message. The replica goes on.
func (s storedCluster) flipBit(stream, text string) {
	server := s.servers.Servers[0]
	require.NoError(s.t, server.Terminate())
	server.ExitCode()
	require.Equal(s.t, 1, server.FlipBit(s.t, stream, text))
	require.NoError(s.t, server.Start())
	require.NoError(s.t, s.servers.Ready())
}

// requireRescue requires one fault with this cause, and that a salvage and a backup still get all messages.
func (s storedCluster) requireRescue(cause string, messages int) {
	report := s.check()
	require.Len(s.t, report.Faults, 1)
	assert.Regexp(s.t, "make a backup before any running replica stops.*"+cause, report.Faults[0])
	assert.Empty(s.t, report.Losses)
	assert.EqualValues(s.t, messages, report.Message.Records)

	o := Options{Timeout: testTimeout}
	target, _ := startReplica(s.t, s.servers, "new")
	salvaged := must(Salvage(s.t.Context(), s.home.URL+"/orders", target, Changes{}, o))
	assert.Equal(s.t, report.Faults, salvaged.Faults)
	assert.Equal(s.t, Report{Message: report.Message}, must(Check(s.t.Context(), target.URL+"/new", o)))
	assert.Equal(s.t, report.Message, must(Backup(s.t.Context(), s.home, newFile(s.t).Path, o)).Message)
}

func TestCluster_CheckFindsALogWithoutItsBeginning(t *testing.T) {
	s := newStoredCluster(t, servers(t, 1), 0)
	must(s.Publish("m", "a"))
	require.Empty(t, s.check().Faults)
	s.dropFirstEntry()
	s.requireRescue("stream EB_orders lacks entry 1$", 1)
}

func TestCluster_CheckFindsADamagedEntryAfterTheSnapshot(t *testing.T) {
	s, _ := longSnapshot(t)
	must(s.Publish("m", "damaged"))
	must(s.Publish("m", "intact")) // a server cuts a damaged end off
	s.flipBit("EB_orders", "damaged")
	s.requireRescue(`stream EB_orders lacks entry \d+$`, 3)
}

func TestCluster_CheckFindsADamagedMiddleChunk(t *testing.T) {
	s, _ := longSnapshot(t)
	s.flipBit("EBS_orders", "middle")
	s.requireRescue(`snapshot through entry \d+ in stream EBS_orders`, 1)
}

func TestCluster_CheckFindsAChunkThatTheServerHasDropped(t *testing.T) {
	s, index := longSnapshot(t)
	var snapshots []struct {
		Subject string
		First   uint64
	}
	require.NoError(t, json.Unmarshal(index, &snapshots))
	require.NoError(t, s.stream("EBS_orders").Purge(t.Context(),
		jetstream.WithPurgeSubject(snapshots[0].Subject), jetstream.WithPurgeSequence(snapshots[0].First+1)))
	s.requireRescue("chunks are missing or altered", 1)
}

func TestCluster_CheckIgnoresAMissingEntryBeforeTheSnapshot(t *testing.T) {
	s, _ := longSnapshot(t)
	s.dropFirstEntry()
	assert.Empty(t, s.check().Faults)
}

func TestCluster_CheckFindsNothingWhileSnapshotsReplaceTheLog(t *testing.T) {
	s := newStoredCluster(t, servers(t, 1), 2000)
	ctx, stop := context.WithCancel(t.Context())
	var sender sync.WaitGroup
	defer sender.Wait()
	defer stop()
	sender.Go(func() {
		for ctx.Err() == nil {
			_, err := s.CreateTopic("m") // an entry that does not let the snapshots grow
			assert.NoError(t, err)
		}
	})
	log := s.stream("EB_orders")
	for purges, first := 0, log.CachedInfo().Config.FirstSeq; purges < 20; {
		require.Empty(t, s.check().Faults)
		if now := must(log.Info(ctx)).State.FirstSeq; now > first {
			purges, first = purges+1, now
		}
	}
}

func TestCluster_CheckFailsIfItCannotReadTheLog(t *testing.T) {
	if rounds == 0 {
		t.Skip("it runs only with EVENTBROKER_ROUNDS, because the replica keeps trying for 20 seconds")
	}
	s := newStoredCluster(t, servers(t, 1), 0)
	must(s.Publish("m", "a"))
	config := s.stream("EB_orders").CachedInfo().Config
	config.MaxConsumers = 1 // which the replica has
	must(s.js.UpdateStream(t.Context(), config))
	o := Options{Timeout: testTimeout}
	_, err := Check(t.Context(), s.home.URL+"/orders", o)
	assert.Regexp(t, "could not read the snapshot and the log.*maximum consumers", err)
	target, _ := startReplica(t, s.servers, "new")
	salvaged := must(Salvage(t.Context(), s.home.URL+"/orders", target, Changes{}, o))
	assert.EqualValues(t, 1, salvaged.Message.Records)
	assert.Regexp(t, "the snapshot and the log.*maximum consumers", salvaged.Unread)
}
