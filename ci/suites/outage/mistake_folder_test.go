//go:build linux

package outage

import (
	"context"
	"errors"
	"os"
	"strconv"
	"testing"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/require"
)

// CL-07, CL-21
func TestMistake_EmptiedServer(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1, plainAccount)
	first := s.replica()
	stayed := s.client()
	s.publish(stayed, 0, 5)
	s.requireExit(s.launch("--create"), 1, "start the replica without --create")
	s.publish(stayed, 5, 6)
	service := s.idleService()

	s.restart(os.RemoveAll)
	s.requireRefusal("the data is lost")
	s.requireExit(first, 3, "the servers have lost their data")
	require.Empty(t, s.streams())

	s.create()
	second := s.replica()
	s.publish(s.client(), 0, 1) // a new connection accepts the new log
	requireEnded(t, stayed, "another log")
	err := service.Wait(s.longContext())
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.ErrorContains(t, err, "another log")
	s.requireNumbers(1)
	s.awaitOutput(second, "ERROR", "another log")
}

// The folder is replaced by an earlier copy of itself.
func TestMistake_LostEnd(t *testing.T) {
	t.Parallel()
	s, backup := newSite(t, 1, plainAccount), t.TempDir()
	replica := s.replica()
	before := s.client()
	s.publish(before, 0, 5)
	replica.Kill()
	s.restart(func(dir string) error { return os.CopyFS(backup, os.DirFS(dir)) })

	replica = s.replica()
	after := s.client()
	s.publish(before, 5, 8) // a restart alone ends no connection
	s.publish(after, 8, 10)
	replica.Kill()
	s.restart(func(dir string) error { return errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(backup))) })

	replica = s.replica()
	s.publish(s.client(), 5, 30) // so that the log is longer than it ever was
	together(t, map[string]func(*testing.T){
		"connected before the copy": func(t *testing.T) { requireEnded(t, before, "lost its end") },
		"connected after the copy":  func(t *testing.T) { requireEnded(t, after, "lost its end") },
	})
	s.requireNumbers(30)
	s.awaitOutput(replica, "ERROR", "lost its end")
}

// The folder of a single server becomes the folder of one server out of three.
func TestMistake_ReusedFolder(t *testing.T) {
	t.Parallel()
	skipInShortForm(t)
	single := newSite(t, 1, natstest.Options{})
	replica := single.replica()
	b := single.client()
	single.publish(b, 0, 5)
	require.NoError(t, b.Close())
	single.kill(replica, &single.Servers[0].Process)

	three := newSite(t, 3, natstest.Options{Place: func(i int, dir string) (string, []string) {
		if i == 0 {
			require.NoError(t, os.CopyFS(dir, os.DirFS(single.Servers[0].Dir)))
		}
		return "127.0.0.1", nil
	}})
	three.requireRefusal("does not exist")
	require.Empty(t, three.streams())
}

// requireEnded requires that a connection refuses its next call and all later calls. The first call
// may have been sent before the connection knew.
func requireEnded(t *testing.T, b *event.Broker, reason string) {
	t.Helper()
	_, err := b.Publish("t", 0, "refused")
	require.ErrorContains(t, err, reason)
	require.True(t, errors.Is(err, broker.ErrDamaged) || errors.Is(err, broker.ErrUnknownOutcome), "%v", err)
	_, err = b.Publish("t", 0, "refused")
	require.ErrorIs(t, err, broker.ErrDamaged)
	require.ErrorContains(t, err, reason)
}

// idleService returns a service with its own connection, which has handled all records.
func (s site) idleService() *event.Service {
	service, err := s.client().Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil }, event.ServeOptions{})
	require.NoError(s.t, err)
	require.NoError(s.t, service.WaitIdle(s.longContext()))
	return service
}

func TestMistake_DeletedSnapshots(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"a running replica has the records in its cache": func(t *testing.T) {
			s := newSite(t, 1, natstest.Options{})
			first := s.replica("--snapshot-bytes", "4096")
			b := s.client()
			call := func() {
				_, err := b.Create("t", 2)
				require.NoError(t, err)
			}
			s.publish(b, 0, 50)
			s.repeatUntilLogIsCut(call)
			s.deleteSnapshots()

			s.publish(b, 50, 100)
			s.repeatUntilLogIsCut(call) // the running replica fills the new stream
			first.Kill()
			s.replica()
			s.requireNumbers(100)
		},
		"a running replica has all messages": func(t *testing.T) {
			s := newSite(t, 1, natstest.Options{})
			first := s.replica("--snapshot-bytes", "1")
			b, err := natscluster.ConnectMessage(t.Context(), s.URL(), "orders", 1, natscluster.Options{Timeout: longTimeout})
			require.NoError(t, err)
			defer func() { _ = b.Close() }()
			_, err = b.CreateTopic("t")
			require.NoError(t, err)
			published := 0
			publish := func() {
				_, err := b.Publish("t", strconv.Itoa(published))
				require.NoError(t, err)
				published++
			}
			s.repeatUntilLogIsCut(publish)
			s.deleteSnapshots()

			s.repeatUntilLogIsCut(publish) // the running replica fills the new stream
			first.Kill()
			s.replica()
			for _, want := range append(numbers(published), "") {
				d, _, err := b.Poll("t", "g")
				require.NoError(t, err)
				require.Equal(t, want, d.Payload)
				if want != "" {
					_, err = b.Ack("t", "g", d.Offset, d.Attempt)
					require.NoError(t, err)
				}
			}
		},
		"a new replica does not start without the pages": func(t *testing.T) {
			skipInShortForm(t) // it first waits half a minute for a snapshot
			s := newSite(t, 1, natstest.Options{})
			first := s.replica("--snapshot-bytes", "1")
			b := s.client()
			published := 0
			s.repeatUntilLogIsCut(func() {
				s.publish(b, published, published+1)
				published++
			})
			require.NoError(t, b.Close())
			first.Kill()
			s.deleteSnapshots()
			s.requireRefusal("entries are missing")
		},
	})
}

// repeatUntilLogIsCut repeats a call until snapshots have replaced all entries so far.
func (s site) repeatUntilLogIsCut(call func()) {
	log, err := s.operator().Stream(s.t.Context(), "EB_orders")
	require.NoError(s.t, err)
	last := log.CachedInfo().State.LastSeq
	s.await(func() error {
		call()
		info, err := log.Info(s.t.Context())
		require.NoError(s.t, err)
		return expect(info.State.FirstSeq > last, "no snapshot replaces the log's beginning")
	})
}

func (s site) deleteSnapshots() {
	require.NoError(s.t, s.operator().DeleteStream(s.t.Context(), "EBS_orders"))
	s.awaitOutput(s.create(), "the snapshots are missing")
}
