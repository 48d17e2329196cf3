//go:build linux

package outage

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

const (
	ready        = "INFO ready"
	siteCapacity = 1000
	largeRecord  = 100_000 // bytes
)

// A site has the servers on which an operator makes a mistake. The cluster's name is orders, and
// its topic t has two partitions.
type site struct {
	*rig
	hasLogins bool
	maxBytes  int64 // of its clients
}

func newSite(t *testing.T, n int, o natstest.Options) site {
	s := site{rig: &rig{Cluster: natstest.New(t, n, o), t: t}, hasLogins: o.Logins != ""}
	for _, server := range s.Servers {
		s.cleanUp(&server.Process)
	}
	return s
}

// account gives the account these settings, and the users that the command prints.
func account(settings string) natstest.Options {
	return natstest.Options{Logins: "orders", Account: settings}
}

var plainAccount = account("")

// together runs subtests at the same time, whatever -parallel says, because they mostly wait.
func together(t *testing.T, subtests map[string]func(*testing.T)) {
	var running sync.WaitGroup
	for name, subtest := range subtests {
		running.Go(func() { t.Run(name, subtest) })
	}
	running.Wait()
}

func skipInShortForm(t *testing.T) {
	if rounds(t) == 0 {
		t.Skip("it runs only with EVENTBROKER_ROUNDS")
	}
}

// as returns the addresses with a user of [account].
func (s site) as(user string) string {
	if !s.hasLogins {
		return s.URL()
	}
	return natstest.As(user, s.URL())
}

// launch starts a replica and does not wait. The flags may name another --server.
func (s site) launch(flags ...string) *natstest.Process {
	if !slices.Contains(flags, "--server") {
		flags = append([]string{"--server", s.as("replica")}, flags...)
	}
	return s.start(append([]string{replicaProgram(s.t), "--name", "orders"}, flags...)...)
}

// create runs --create.
func (s site) create(flags ...string) *natstest.Process {
	s.t.Helper()
	p := s.launch(append(flags, "--create")...)
	s.requireExit(p, 0, "Created")
	s.isCreated = true
	return p
}

// replica starts a replica, and waits until it is ready. Before the first one, it creates the cluster.
func (s site) replica(flags ...string) *natstest.Process {
	s.t.Helper()
	if !s.isCreated {
		s.create(flags...)
	}
	p := s.launch(flags...)
	s.awaitOutput(p, ready)
	return p
}

// requireRefusal starts a replica, which must exit with status 3 before it is ready.
func (s site) requireRefusal(reason string, flags ...string) {
	s.t.Helper()
	p := s.launch(flags...)
	s.await(func() error {
		running := p.Running()
		require.NotContains(s.t, p.WholeOutput(), ready)
		return expect(!running, "the replica goes on waiting")
	})
	s.requireExit(p, 3, reason)
}

// requireExit waits for the end of a replica, whose last line must have the reason.
func (s site) requireExit(p *natstest.Process, status int, reason string) {
	s.t.Helper()
	s.await(func() error { return expect(!p.Running(), "the replica goes on running") })
	require.Equal(s.t, status, p.ExitCode())
	output := strings.TrimSpace(p.WholeOutput())
	require.Contains(s.t, output[strings.LastIndex(output, "\n")+1:], reason)
}

// awaitOutput waits for a line that has all the parts.
func (s site) awaitOutput(p *natstest.Process, parts ...string) {
	s.t.Helper()
	s.await(func() error {
		running := p.Running()
		for line := range strings.Lines(p.WholeOutput()) {
			if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(line, part) }) {
				return nil
			}
		}
		require.True(s.t, running, "the replica has ended without printing %q", parts)
		return fmt.Errorf("the replica does not print %q", parts)
	})
}

// awaitEqualReplicas waits until n healthy replicas have the same position and digest.
func (s site) awaitEqualReplicas(n int) {
	s.t.Helper()
	s.await(func() error {
		all, err := natscluster.Status(s.t.Context(), s.as("replica"), "orders", natscluster.Security{})
		differs := func(r natscluster.ReplicaStatus) bool { return !r.Healthy || r.Status != all[0].Status }
		if err == nil && (len(all) != n || slices.ContainsFunc(all, differs)) {
			return fmt.Errorf("the replicas: %+v", all)
		}
		return err
	})
}

// dial connects and creates the topic. The lease is so long that the connection sends only the
// calls of the test.
func (s site) dial(timeout time.Duration) (*event.Broker, error) {
	o := natscluster.Options{MaxPayload: largeRecord, MaxBytes: s.maxBytes, Timeout: timeout, Lease: time.Hour}
	b, err := natscluster.Connect(s.t.Context(), s.as("client"), "orders", siteCapacity, o)
	if err == nil {
		s.t.Cleanup(func() { _ = b.Close() })
		_, err = b.Create("t", 2)
	}
	return b, err
}

// client returns a connection whose calls outlast every outage.
func (s site) client() *event.Broker {
	s.t.Helper()
	b, err := s.dial(longTimeout)
	require.NoError(s.t, err)
	return b
}

// shortTimeoutClient returns a connection whose calls fail after a second, on a busy machine also without a fault.
func (s site) shortTimeoutClient() (b *event.Broker) {
	s.t.Helper()
	s.await(func() (err error) {
		b, err = s.dial(time.Second)
		return err
	})
	return b
}

// publish publishes the numbers from first up to end, and each must get itself as its offset.
func (s site) publish(b *event.Broker, first, end int) {
	s.t.Helper()
	for n := first; n < end; n++ {
		offset, err := b.Publish("t", 0, strconv.Itoa(n))
		require.NoError(s.t, err)
		require.EqualValues(s.t, n, offset, "a record was lost or repeated")
	}
}

// payloads returns the payloads of both partitions without trailing spaces. It works once on a site.
func (s site) payloads() (all [2][]string) {
	s.t.Helper()
	b := s.client()
	_, err := b.Join("t", "check", "m")
	require.NoError(s.t, err)
	for {
		records, err := b.Poll("t", "check", "m", 2)
		require.NoError(s.t, err)
		if len(records) == 0 {
			require.NoError(s.t, b.Close())
			return all
		}
		for _, r := range records {
			all[r.Partition] = append(all[r.Partition], strings.TrimSpace(r.Payload))
			_, err := b.Ack("t", "check", "m", r.Partition, r.Offset)
			require.NoError(s.t, err)
		}
	}
}

// requireNumbers requires that the topic has exactly the numbers below end.
func (s site) requireNumbers(end int) {
	s.t.Helper()
	require.Equal(s.t, [2][]string{numbers(end)}, s.payloads())
}

func numbers(end int) (all []string) {
	for n := range end {
		all = append(all, strconv.Itoa(n))
	}
	return all
}

// operator returns a plain connection that may do everything.
func (s site) operator() jetstream.JetStream {
	s.t.Helper()
	conn, err := nats.Connect(s.URL(), nats.Timeout(longTimeout))
	require.NoError(s.t, err)
	s.t.Cleanup(conn.Close)
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(longTimeout))
	require.NoError(s.t, err)
	return js
}

func (s site) createStream(c jetstream.StreamConfig) jetstream.Stream {
	s.t.Helper()
	stream, err := s.operator().CreateStream(s.t.Context(), c)
	require.NoError(s.t, err)
	return stream
}

// subjectOf returns the subject that a stream stores. For the snapshots, it ends with a wildcard.
func (s site) subjectOf(stream string) string {
	s.t.Helper()
	found, err := s.operator().Stream(s.t.Context(), stream)
	require.NoError(s.t, err)
	return found.CachedInfo().Config.Subjects[0]
}

// streams returns the names of all streams in alphabetical order.
func (s site) streams() (names []string) {
	s.t.Helper()
	list := s.operator().StreamNames(s.t.Context())
	for name := range list.Name() {
		names = append(names, name)
	}
	require.NoError(s.t, list.Err())
	return names
}

// restart kills the only server, changes its folder, and starts it again.
func (s site) restart(change func(dir string) error) {
	s.t.Helper()
	server := s.Servers[0]
	server.Kill()
	require.NoError(s.t, change(server.Dir))
	require.NoError(s.t, server.Start())
	require.NoError(s.t, s.Ready())
}

func (s site) reconfigure(from, to string) {
	s.t.Helper()
	for _, server := range s.Servers {
		require.NoError(s.t, server.Reconfigure(from, to))
	}
}

func (s site) longContext() context.Context {
	ctx, cancel := context.WithTimeout(s.t.Context(), longTimeout)
	s.t.Cleanup(cancel)
	return ctx
}
