//go:build linux

package outage

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// These tests follow the procedures of cluster-recovery.md and cluster-operations.md.

var (
	smallPages   = []string{"--snapshot-bytes", "16384"}
	longTransfer = transfer.Options{Timeout: longTimeout}
)

// CL-17. The operator takes a frozen replica for dead, starts from nothing, and restores a backup.
func TestRecovery_AFrozenReplicaLeavesTheRestoredBrokerAlone(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1, plainAccount)
	home := transfer.Home{URL: s.as("operator"), Name: "orders"}
	backup := filepath.Join(t.TempDir(), "backup")
	first, frozen := s.replica(smallPages...), s.replica(smallPages...)
	b := s.client()
	s.publishPadded(b, 0, 60, 5000)
	_, err := transfer.Backup(t.Context(), home, backup, longTransfer)
	require.NoError(t, err)
	s.publishPadded(b, 60, 300, 5000) // so that the old broker has the higher page numbers
	first.Kill()
	s.publishPadded(b, 300, 301, 5000) // after this take-over, a sweep is due
	require.NoError(t, frozen.Pause())
	longPause := time.After(2 * time.Second) // no operator is faster

	for _, stream := range []string{"EB_orders", "EBS_orders"} {
		require.NoError(t, s.operator().DeleteStream(t.Context(), stream))
	}
	s.requireExit(s.launch("--create"), 0, "")
	restored := s.replica(append(smallPages, "--no-create")...)
	_, err = transfer.Copy(t.Context(), transfer.Home{Path: backup}, home, transfer.Changes{}, longTransfer)
	require.NoError(t, err)
	s.publishPadded(s.client(), 60, 100, 5000)
	<-longPause
	require.NoError(t, frozen.Resume())

	s.requireExit(frozen, 3, "damaged")
	s.publish(s.client(), 100, 101)
	require.NotContains(t, restored.WholeOutput(), "another replica")
	require.True(t, restored.Running())
	restored.Kill() // its cache would hide a loss
	s.replica("--no-create")
	s.requireNumbers(101)
}

// "Start from nothing" begins with a new password, so that a frozen replica cannot make its last request.
func TestRecovery_ANewPasswordLocksAFrozenReplicaOut(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1, plainAccount)
	frozen := s.replica()
	require.NoError(t, frozen.Pause())
	replicas := func() int {
		var open struct{ Connections []struct{} }
		require.NoError(t, s.Servers[0].Monitor("connz?auth=1&user=replica", &open))
		return len(open.Connections)
	}
	require.Equal(t, 1, replicas())
	s.reconfigure("user: replica, password: secret", "user: replica, password: changed")
	s.await(func() error { return expect(replicas() == 0, "the server keeps the old connection") })

	for _, stream := range []string{"EB_orders", "EBS_orders"} {
		require.NoError(t, s.operator().DeleteStream(t.Context(), stream))
	}
	address := strings.Replace(s.as("replica"), "secret", "changed", 1)
	s.requireExit(s.launch("--server", address, "--create"), 0, "")
	s.replica("--server", address, "--no-create")
	s.publish(s.client(), 0, 5)
	require.NoError(t, frozen.Resume())
	s.awaitOutput(frozen, "uthorization")
	s.publish(s.client(), 5, 10)
	s.requireNumbers(10)
}

// publishPadded is publish for records of a size.
func (s site) publishPadded(b *event.Broker, first, end, size int) {
	s.t.Helper()
	for n := first; n < end; n++ {
		offset, err := b.Publish("t", 0, padded(n, size))
		require.NoError(s.t, err)
		require.EqualValues(s.t, n, offset, "a record was lost or repeated")
	}
}

func padded(n, size int) string { return fmt.Sprintf("%-*d", size, n) }

// pagedSite returns three servers without a replica, whose broker has the numbers below 40 in pages.
func pagedSite(t *testing.T) site {
	skipInShortForm(t)
	t.Parallel()
	s := newSite(t, 3, plainAccount)
	replica, b := s.replica(smallPages...), s.client()
	s.publishPadded(b, 0, 40, 20_000)
	s.repeatUntilLogIsCut(func() {
		_, err := b.Create("t", 2)
		require.NoError(t, err)
	})
	require.NoError(t, b.Close())
	replica.Kill()
	return s
}

// Step 3 of "Replace a machine" fails if the new server has fetched from a damaged one. The stream says "current".
func TestRecovery_ReplacingMachinesKeepsASoundCopy(t *testing.T) {
	s := pagedSite(t)
	damaged, sound, replaced := s.Servers[0], s.Servers[1], s.Servers[2]
	s.flipBit(damaged, "EBS_orders", padded(33, 100))
	s.replica("--no-create")
	s.leadSnapshots(damaged)

	catchups := func() int { return strings.Count(sound.WholeOutput(), "EBS_orders' complete") }
	before := catchups()
	s.wipe(replaced)
	s.await(func() error {
		stuck := strings.Contains(damaged.WholeOutput(), "Error loading message for catchup")
		return expect(stuck, "the new server does not reach the damaged page")
	})
	require.Error(t, s.proveCopy(replaced), "the operator would go on to the last sound copy")

	s.leadSnapshots(sound)
	// An earlier step-down could give the lead back to the damaged server, each time before the new one asks again.
	s.await(func() error { return expect(catchups() > before, "the new server does not fetch from the sound one") })
	s.await(func() error { return s.proveCopy(replaced) })
	for _, next := range []*natstest.Server{damaged, sound} {
		s.wipe(next)
		s.await(func() error { return s.proveCopy(next) })
	}
	s.requireNumbers(40)
}

func TestRecovery_AStepDownCuresAnUnreadableIndex(t *testing.T) {
	s := pagedSite(t)
	stream, err := s.operator().Stream(t.Context(), "EBS_orders")
	require.NoError(t, err)
	index, err := stream.GetLastMsgForSubject(t.Context(), "eventbroker.orders.snapshot.index")
	require.NoError(t, err)
	_, err = s.operator().Publish(t.Context(), "eventbroker.orders.snapshot.later", nil) // a server cuts a damaged end off
	require.NoError(t, err)
	s.flipBit(s.Servers[0], "EBS_orders", string(index.Data))
	running := s.replica("--no-create")
	s.leadSnapshots(s.Servers[0])

	starting := s.launch("--no-create")
	s.awaitOutput(starting, "nats stream cluster step-down EBS_orders")
	s.publish(s.client(), 40, 41)
	s.leadSnapshots(s.Servers[1])
	s.awaitOutput(starting, ready)
	s.requireNumbers(41)
	require.NotContains(t, running.WholeOutput(), "lost the snapshots")
}

// NATS lets any server deliver the log, but "Check each copy" must read the copy of the leader.
func TestRecovery_ACheckReadsTheLogOfTheLeader(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	s := newSite(t, 3, plainAccount)
	s.replica()
	s.publishPadded(s.client(), 0, 40, 100)
	damaged := s.Servers[0]
	s.flipBit(damaged, "EB_orders", padded(33, 100))
	for range 3 {
		s.await(func() error {
			err := s.proveCopy(damaged)
			require.Error(t, err)
			return expect(strings.Contains(err.Error(), "EB_orders lacks entry"), err.Error())
		})
	}
	for _, sound := range s.Servers[1:] {
		s.await(func() error { return s.proveCopy(sound) })
	}
}

// flipBit damages the server's copy of a message.
func (s site) flipBit(server *natstest.Server, stream, text string) {
	s.await(func() error { return s.prefer(stream, server) }) // so that it has the message
	require.NoError(s.t, server.Terminate())
	server.ExitCode()
	require.Positive(s.t, server.FlipBit(s.t, stream, text))
	require.NoError(s.t, server.Start())
	require.NoError(s.t, s.Ready())
}

// wipe replaces a server by one with an empty folder.
func (s site) wipe(server *natstest.Server) {
	server.Kill()
	require.NoError(s.t, os.RemoveAll(server.Dir))
	require.NoError(s.t, server.Start())
}

// proveCopy is step 3 of "Replace a machine".
func (s site) proveCopy(server *natstest.Server) error {
	if err := errors.Join(s.prefer("EB_orders", server), s.prefer("EBS_orders", server)); err != nil {
		return err
	}
	report, err := transfer.Check(s.t.Context(), s.as("client")+"/orders", longTransfer)
	if err == nil && (report.Server != server.Name || len(report.Faults) > 0) {
		return fmt.Errorf("the check of %s: %+v", server.Name, report)
	}
	return err
}

func (s site) leadSnapshots(server *natstest.Server) {
	s.t.Helper()
	s.await(func() error { return s.prefer("EBS_orders", server) })
}

// prefer runs `nats stream cluster step-down --preferred` once, and fails unless the server then leads.
func (s site) prefer(stream string, server *natstest.Server) error {
	js := s.operator()
	defer js.Conn().Close()
	if s.leaderOf(js, stream) == server.Name {
		return nil
	}
	request := fmt.Sprintf(`{"placement": {"preferred": %q}}`, server.Name)
	_, err := js.Conn().Request("$JS.API.STREAM.LEADER.STEPDOWN."+stream, []byte(request), 5*time.Second)
	if leader := s.leaderOf(js, stream); leader != server.Name {
		return errors.Join(fmt.Errorf("%s leads %s, and not %s", leader, stream, server.Name), err)
	}
	return nil
}

// leaderOf waits for a leader.
func (s site) leaderOf(js jetstream.JetStream, stream string) (leader string) {
	s.await(func() error {
		var info struct{ Cluster jetstream.ClusterInfo }
		reply, err := js.Conn().Request("$JS.API.STREAM.INFO."+stream, nil, time.Second)
		if err == nil {
			err = json.Unmarshal(reply.Data, &info)
		}
		leader = info.Cluster.Leader
		return errors.Join(err, expect(leader != "", "the stream has no leader"))
	})
	return leader
}
