//go:build linux

package outage

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

func TestMistake_Quota(t *testing.T) {
	t.Parallel()
	together(t, map[string]func(*testing.T){
		"one server":    func(t *testing.T) { exceedQuota(t, 1) },
		"three servers": func(t *testing.T) { skipInShortForm(t); exceedQuota(t, 3) },
	})
}

// exceedQuota lowers the quota so far that the reserve does not help. A client with a short timeout publishes to
// partition 1, and a client with a long timeout waits.
func exceedQuota(t *testing.T, servers int) {
	const reason, records, quota = "resource limits exceeded", 20, "max_file: 1KB"
	s := newSite(t, servers, account("jetstream: {max_file: 100MB}"))
	replica, waiting, failing := s.replica(), s.client(), s.shortTimeoutClient()
	s.publish(waiting, 0, records)
	s.reconfigure("max_file: 100MB", quota)
	unsure := s.awaitFailure(failing, largeRecord, reason, broker.NoStorage)
	created := make(chan error, 1)
	go func() {
		_, err := waiting.Create("other", 1)
		created <- err
	}()
	s.awaitOutput(replica, reason)

	var refusals atomic.Int64
	_, err := s.operator().Conn().Subscribe("eventbroker.orders.answer.all.refusal", func(*nats.Msg) { refusals.Add(1) })
	require.NoError(t, err)
	s.await(func() error { return expect(refusals.Load() >= 3, "the replica does not try again") })
	_, sinceRefusal, _ := strings.Cut(replica.WholeOutput(), reason)
	require.NotContains(t, sinceRefusal, "works again")

	s.reconfigure(quota, "max_file: 100MB")
	require.NoError(t, <-created)
	s.awaitOutput(replica, "works again")
	s.awaitOutput(replica, "sends work again")
	require.Equal(t, numbers(records), s.requireRecovery(failing, unsure))
}

// awaitFailure publishes records of a size to partition 1, until a call fails with the reason. It
// returns the payloads that may have been stored.
func (s site) awaitFailure(b *event.Broker, size int, reason string, cause broker.Cause) (unsure []string) {
	s.t.Helper()
	n := 0
	s.await(func() error {
		n++
		_, err := b.Publish("t", 1, fmt.Sprintf("%-*d", size, n))
		if err == nil || errors.Is(err, broker.ErrUnknownOutcome) {
			unsure = append(unsure, fmt.Sprint(n))
		}
		if err == nil || !strings.Contains(err.Error(), reason) {
			return errors.Join(fmt.Errorf("no call fails with %q", reason), err)
		}
		require.NotContains(s.t, err.Error(), "secret")
		if errors.Is(err, broker.ErrUnreachable) {
			var unreachable *broker.UnreachableError
			require.ErrorAs(s.t, err, &unreachable)
			require.Equal(s.t, cause, unreachable.Cause)
		}
		return nil
	})
	return unsure
}

// requireRecovery waits until the connection works again, and requires that partition 1 has only
// unsure payloads, each at most once. It returns the payloads of partition 0.
func (s site) requireRecovery(b *event.Broker, unsure []string) []string {
	s.t.Helper()
	s.await(func() error {
		_, err := b.Topics()
		return err
	})
	stored := s.payloads()
	require.Subset(s.t, unsure, stored[1])
	require.Equal(s.t, slices.Compact(slices.Clone(stored[1])), stored[1])
	return stored[0]
}

// Waiting fixes none of these, so the replica must stop.
func TestMistake_UnsuitableAccount(t *testing.T) {
	t.Parallel()
	refuses := func(settings, reason string) func(*testing.T) {
		return func(t *testing.T) { newSite(t, 1, account(settings)).requireRefusal(reason, "--create") }
	}
	together(t, map[string]func(*testing.T){
		"max_payload":        refuses("limits: {max_payload: 64KB}", "max_payload"),
		"max_bytes_required": refuses("jetstream: {max_bytes_required: true}", "max bytes"),
		"max_streams":        refuses("jetstream: {max_streams: 1}", "number of streams"),
		"max_subscriptions": func(t *testing.T) {
			s := newSite(t, 1, account("limits: {max_subscriptions: 5}"))
			s.create()
			s.requireExit(s.launch(), 1, "maximum subscriptions")
		},
		"overlap": func(t *testing.T) {
			s := newSite(t, 1, plainAccount)
			s.createStream(jetstream.StreamConfig{Name: "ALL", Subjects: []string{"eventbroker.*.log.>"}})
			s.requireRefusal("overlap", "--create")
		},
	})
}

func TestMistake_AccessIsWithdrawn(t *testing.T) {
	t.Parallel()
	fromClient := func(from, to, reason string) func(*testing.T) {
		return func(t *testing.T) {
			s := newSite(t, 1, plainAccount)
			s.replica()
			b := s.shortTimeoutClient()
			s.reconfigure(from, to)
			unsure := s.awaitFailure(b, 1, reason, broker.Denied)
			s.reconfigure(to, from)
			s.requireRecovery(b, unsure)
		}
	}
	together(t, map[string]func(*testing.T){
		"client's password":  fromClient("client, password: secret", "client, password: changed", "uthorization"),
		"client's publish":   fromClient("orders.call", "other.call", "Permissions Violation"),
		"client's subscribe": fromClient("orders.answer", "other.answer", "Permissions Violation"),
		"replica's password": func(t *testing.T) {
			s := newSite(t, 1, plainAccount)
			replica, b := s.replica(), s.client()
			s.publish(b, 0, 1)
			s.reconfigure("replica, password: secret", "replica, password: changed")
			s.awaitOutput(replica, "uthorization")
			s.reconfigure("password: changed", "password: secret")
			s.publish(b, 1, 2)
			require.NotContains(t, replica.WholeOutput(), "secret")
		},
		"replica's publish": func(t *testing.T) {
			s := newSite(t, 1, plainAccount)
			replica := s.replica()
			s.reconfigure(`"eventbroker.orders.>",`, `"eventbroker.other.>",`)
			s.requireExit(replica, 1, "Permissions Violation")
		},
	})
}

// Clients of the first release used only these subjects.
func TestNarrowPermissionsAreEnough(t *testing.T) {
	t.Parallel()
	o := plainAccount
	o.Replace = []string{
		`"eventbroker.orders.>",`,
		`"eventbroker.orders.log.*", "eventbroker.orders.healthy", "eventbroker.orders.status",
		"eventbroker.orders.answer.>", "eventbroker.orders.snapshot.*.*",`,
		`subscribe: "eventbroker.orders.answer.>"`,
		`subscribe: {allow: "eventbroker.orders.answer.>", deny: "eventbroker.orders.answer.all.>"}`,
	}
	s := newSite(t, 1, o)
	s.replica()
	s.replica()
	s.publish(s.client(), 0, 2)
	s.awaitEqualReplicas(2)
}
