package natscluster

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// Each is a change of the printed configuration.
var (
	withoutSync   = []string{natsconfig.Sync, ""}
	withoutImport = []string{natsconfig.Import, ""}
	// The address is open to other machines, but the tests still connect through 127.0.0.1.
	onAllAddresses = []string{"\nlisten: 127.0.0.1:", "\nlisten: 0.0.0.0:"}
)

const (
	lacksSync  = "it does not sync each write"
	doesNotSay = "it does not say whether it syncs each write"
	lacksLogin = `it listens on "0.0.0.0" without a login`
)

func requireUnsuitable(t *testing.T, err error, parts ...string) {
	t.Helper()
	require.ErrorIs(t, err, ErrUnsuitable)
	for _, part := range append(parts, "--trust-servers") {
		require.ErrorContains(t, err, part)
	}
}

// waitForEnd returns nil if the replica does not stop by itself.
func waitForEnd(r *Replica) error {
	defer time.AfterFunc(testTimeout, func() { _ = r.Close() }).Stop()
	return r.Wait()
}

// CL-20
func TestSettings_AnUnsafeServerIsRefusedUnlessItIsTrusted(t *testing.T) {
	t.Parallel()
	lines := []string{doesNotSay, "--print-config", natsconfig.Sync, natsconfig.Export, natsconfig.Import}
	for name, c := range map[string]struct {
		natstest.Options
		want []string
	}{
		"no sync": {natstest.Options{Replace: withoutSync}, []string{`"server0": ` + lacksSync, natsconfig.Sync}},
		"a rare sync": {
			natstest.Options{Replace: []string{natsconfig.Sync, "sync_interval: 1s"}}, []string{lacksSync},
		},
		"a local name for an open port": {
			natstest.Options{Config: "client_advertise: localhost", Replace: onAllAddresses}, []string{lacksLogin},
		},
		"no import":    {natstest.Options{Replace: withoutImport}, lines},
		"no accounts":  {natstest.Options{WithoutAccounts: true}, lines},
		"no_auth_user": {natstest.Options{Replace: onAllAddresses}, []string{lacksLogin, "listen: 127.0.0.1"}},
		"two faults": {
			natstest.Options{Replace: append(withoutSync, onAllAddresses...)}, []string{lacksSync, lacksLogin},
		},
		"no permission": {
			natstest.Options{Logins: "orders", Replace: []string{`, "` + natsconfig.SettingsSubject + `",`, ","}},
			[]string{doesNotSay, `to publish to "` + natsconfig.SettingsSubject},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			servers := natstest.New(t, 1, c.Options)
			if c.Config != "" { // a port for monitoring hides the address for clients
				servers.Servers[0].Kill()
				require.NoError(t, errors.Join(servers.Servers[0].Edit("http:", "#"), servers.Servers[0].Start()))
			}
			open := servers.URL()
			url := open
			if c.Logins != "" {
				url = natstest.As("replica", url)
			}
			requireUnsuitable(t, Create(testContext(t), url, "orders", ReplicaOptions{}), c.want...)
			js, err := jetstream.New(plainConnection(t, open))
			require.NoError(t, err)
			_, err = js.Stream(testContext(t), "EB_orders")
			require.ErrorIs(t, err, jetstream.ErrStreamNotFound)

			startReplica(t, url, ReplicaOptions{TrustServers: true})
			_, err = onlyStart(t, url, ReplicaOptions{})
			requireUnsuitable(t, err, c.want...)
			assert.Equal(t, 0, publish(t, connect(t, open, Security{}), "a"))
		})
	}
}

// CL-20. The tests have servers of one version only, so this one changes the version in their answers.
func TestSettings_ClusteredServersOf215AreRefused(t *testing.T) {
	t.Parallel()
	for _, count := range []int{1, 3} {
		t.Run(fmt.Sprint(count, " servers"), func(t *testing.T) {
			l := testLog(t, servers(t, count, "").URL())
			answers, err := l.settings.ask(testContext(t), answerTime)
			require.NoError(t, err)
			s := answers[l.conn.ConnectedServerId()]
			require.Equal(t, clusteredVersion, s.Version, "the error must name the tested version")
			s.Version = "2.15.4"
			if count > 1 {
				requireUnsuitable(t, s.check(), "its version is 2.15.4", "nats-server "+clusteredVersion)
				s.JetStream.Config = nil // then it stores nothing
			}
			assert.NoError(t, s.check())
		})
	}
}

// CL-20
func TestSettings_APasswordOrACertificateIsALogin(t *testing.T) {
	t.Parallel()
	password := append([]string{"no_auth_user: local", "", "{user: local}", "{user: local, password: secret}"},
		onAllAddresses...)
	c := natstest.New(t, 1, natstest.Options{Replace: password})
	r := startReplica(t, natstest.As("local", c.URL()), ReplicaOptions{})
	require.NoError(t, c.Servers[0].Edit("server_name", "no_auth_user: local\nserver_name"))
	c.Servers[0].Kill()
	require.NoError(t, c.Servers[0].Start())
	requireUnsuitable(t, waitForEnd(r), lacksLogin)

	s := selfSigned(t)
	c = natstest.New(t, 1, natstest.Options{Config: withTLS(s), Replace: onAllAddresses})
	r = startReplica(t, c.URL(), ReplicaOptions{Security: s})
	require.NoError(t, c.Servers[0].Reconfigure("verify: true", "verify: false"))
	requireUnsuitable(t, waitForEnd(r), lacksLogin)
}

// CL-20. The send is waiting when the server returns.
func TestSettings_NoCallIsAnsweredThroughAServerThatReturnsUnsafe(t *testing.T) {
	t.Parallel()
	for want, change := range map[string][]string{lacksSync: withoutSync, doesNotSay: withoutImport} {
		t.Run(want, func(t *testing.T) {
			server := servers(t, 1, "").Servers[0]
			r := startReplica(t, server.URL, ReplicaOptions{})
			b := connect(t, server.URL, Security{})
			server.Kill()
			position := r.core.Status().Position
			sent := make(chan error)
			go func() {
				_, err := b.Publish("t", 0, "a")
				sent <- err
			}()
			require.NoError(t, errors.Join(server.Edit(change...), server.Start()))
			requireUnsuitable(t, waitForEnd(r), want)
			assert.LessOrEqual(t, r.core.Status().Position, position+1, "only one entry can have been on its way")
			startReplica(t, server.URL, ReplicaOptions{TrustServers: true})
			require.NoError(t, <-sent)
		})
	}
}

// The replica's regular question may come too late for the first entries.
func TestSettings_TailAsksBeforeItsFirstEntry(t *testing.T) {
	server := servers(t, 1, "").Servers[0]
	l := testLog(t, server.URL)
	fill(t, l, 1, 1)
	l.settings.refuse = func(error) {}
	server.Kill()
	require.NoError(t, errors.Join(server.Edit(withoutSync...), server.Start()))
	eventually(t, func() bool {
		err := l.Tail(t.Context(), 1, func(cluster.Entry) error { return errEnough })
		assert.NotErrorIs(t, err, errEnough)
		return t.Failed() || errors.Is(err, ErrUnsuitable)
	})
}

// CL-20
func TestSettings_OneOfThreeServers(t *testing.T) {
	t.Parallel()
	for want, change := range map[string][]string{lacksSync: withoutSync, lacksLogin: onAllAddresses} {
		t.Run(want, func(t *testing.T) {
			c := servers(t, 3, "")
			last := c.Servers[2]
			o := ReplicaOptions{Security: inOrder}
			natstest.Create(t, c.URL(), "orders")
			last.Kill()
			r := startReplica(t, c.URL(), o) // so neither its connection nor its consumer is on the last server
			b := connect(t, c.URL(), inOrder)
			require.Equal(t, 0, publish(t, b, "a"))
			require.NoError(t, b.Close())

			require.NoError(t, errors.Join(last.Edit(change...), last.Start()))
			requireUnsuitable(t, waitForEnd(r), `"server2": `+want)
			// A start does not wait for a server that is slow to answer, and leaves it to the regular question.
			for began := time.Now(); ; {
				r, err := onlyStart(t, c.URL(), o)
				if err != nil {
					requireUnsuitable(t, err, `"server2": `+want)
					return
				}
				requireUnsuitable(t, waitForEnd(r), `"server2": `+want)
				require.Less(t, time.Since(began), testTimeout, "no start is refused")
			}
		})
	}
}
