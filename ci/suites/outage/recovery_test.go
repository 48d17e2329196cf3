//go:build linux

package outage

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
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
	home := transfer.Home{URL: s.as("admin"), Name: "orders"}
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
	s.create()
	restored := s.replica(smallPages...)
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
	s.replica()
	s.requireNumbers(101)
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

// The check of "Replace a machine" fails if the new server has fetched from a damaged one, although the stream calls the
// new server current.
func TestRecovery_ReplacingMachinesKeepsASoundCopy(t *testing.T) {
	skipInShortForm(t)
	s := pagedSite(t)
	damaged, sound, replaced := s.Servers[0], s.Servers[1], s.Servers[2]
	s.flipBit(damaged, "EBS_orders", padded(33, 100))
	s.replica()
	s.leadSnapshots(damaged)

	s.wipe(replaced)
	s.await(func() error {
		stuck := strings.Contains(damaged.WholeOutput(), "Error loading message for catchup")
		return expect(stuck, "the new server does not reach the damaged page")
	})
	require.Equal(t, []string{sound.Name}, s.soundCopies(), "the operator would go on to the last sound copy")

	s.leadSnapshots(sound)
	s.awaitSoundCopies(sound, replaced)
	for _, next := range []*natstest.Server{damaged, sound} {
		s.wipe(next)
		s.awaitSoundCopies(s.Servers...)
	}
	s.requireNumbers(40)
}

func TestRecovery_AStepDownCuresAnUnreadableIndex(t *testing.T) {
	skipInShortForm(t)
	s := pagedSite(t)
	stream, err := s.operator().Stream(t.Context(), "EBS_orders")
	require.NoError(t, err)
	prefix := strings.TrimSuffix(s.subjectOf("EBS_orders"), "*")
	index, err := stream.GetLastMsgForSubject(t.Context(), prefix+"index")
	require.NoError(t, err)
	_, err = s.operator().Publish(t.Context(), prefix+"later", nil) // a server cuts a damaged end off
	require.NoError(t, err)
	s.flipBit(s.Servers[0], "EBS_orders", string(index.Data))
	running := s.replica()
	s.leadSnapshots(s.Servers[0])

	starting := s.launch()
	s.awaitOutput(starting, "nats stream cluster step-down EBS_orders")
	s.publish(s.client(), 40, 41)
	s.leadSnapshots(s.Servers[1])
	s.awaitOutput(starting, ready)
	s.requireNumbers(41)
	require.NotContains(t, running.WholeOutput(), "lost the snapshots")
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

func (s site) check() (transfer.Report, error) {
	return transfer.Check(s.t.Context(), s.as("client")+"/orders", longTransfer)
}

// soundCopies returns the names of the servers whose copies a check finds sound.
func (s site) soundCopies() (names []string) {
	report, _ := s.check() // after an error, it still has the copies
	for _, c := range report.Copies {
		if len(c.Faults) == 0 && c.Unread == "" {
			names = append(names, c.Server)
		}
	}
	return names
}

func (s site) awaitSoundCopies(servers ...*natstest.Server) {
	s.t.Helper()
	var want []string
	for _, server := range servers {
		want = append(want, server.Name)
	}
	s.await(func() error {
		found := s.soundCopies()
		return expect(slices.Equal(found, want), fmt.Sprint("the sound copies are ", found))
	})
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
