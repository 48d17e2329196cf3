package natscluster

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

var inOrder = Security{NATS: []nats.Option{nats.DontRandomize()}}

func TestTransport_IsUnreachableOnlyIfNothingWasSent(t *testing.T) {
	c := servers(t, 1, "")
	d, err := newDialer(c.URL(), "orders", clientInbox, Security{}, nil)
	require.NoError(t, err)
	client := &transport{dialer: d, refuse: func(err error) { t.Error(err) }}
	defer client.Close()
	request := func() error {
		ctx, cancel := context.WithTimeout(t.Context(), retryPause)
		defer cancel()
		_, err := client.Request(ctx, nil)
		return err
	}
	unreachable := func(reason string) func() bool {
		return func() bool {
			err := request()
			return errors.Is(err, broker.ErrUnreachable) && strings.Contains(err.Error(), reason)
		}
	}
	eventually(t, unreachable("start `eventbroker replica --name orders`"))
	conn, err := client.connection(t.Context())
	require.NoError(t, err)
	conn.Close() // as nats.go does after an unknown error
	eventually(t, unreachable("no replica is ready"))
	silentReplica(t, c.URL())
	require.ErrorIs(t, request(), context.DeadlineExceeded)
	c.Servers[0].Kill()
	eventually(t, unreachable("cannot connect to a NATS server"))
}

// silentReplica takes calls as a paused replica does.
func silentReplica(t *testing.T, url string) {
	conn := plainConnection(t, url)
	_, err := conn.SubscribeSync(callSubject.of("orders"))
	require.NoError(t, errors.Join(err, conn.Flush()))
}

func TestTransport_LeavesAServerThatIsCutOff(t *testing.T) {
	cutOff := servers(t, 1, "").URL()
	good := natstest.New(t, 1, natstest.Options{}).URL()
	startReplica(t, good, ReplicaOptions{})
	connect(t, cutOff+","+good, inOrder)
}

func TestTransport_LeavesAPausedServer(t *testing.T) {
	c := servers(t, 3, "")
	r := startReplica(t, c.URL(), ReplicaOptions{Security: inOrder})
	require.Equal(t, 3, r.log.entries.CachedInfo().Config.Replicas)
	require.Equal(t, 3, r.log.snapshots.CachedInfo().Config.Replicas)
	b := connect(t, c.URL(), inOrder)
	require.NoError(t, c.Ready())
	require.NoError(t, c.Servers[0].Pause())
	require.Equal(t, 0, publish(t, b, "a"))
}
