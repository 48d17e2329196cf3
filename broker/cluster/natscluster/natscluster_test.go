package natscluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const (
	testTimeout = 2 * time.Minute
	nowhere     = "nats://user:secret@127.0.0.1:1"
)

// servers also makes the test parallel, because most of its time is waiting.
func servers(t *testing.T, n int, config string) *natstest.Cluster {
	t.Parallel()
	return natstest.New(t, n, natstest.Options{Config: config})
}

// withMapping returns a server that passes the requests for a subject to another subject.
func withMapping(t *testing.T, from, to string) string {
	t.Parallel()
	return natstest.New(t, 1, natstest.Options{Account: fmt.Sprintf("mappings {%q: %s}", from, to)}).URL()
}

func testContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	return ctx
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, testTimeout, 10*time.Millisecond)
}

// tryReplica creates the cluster if it is missing, and starts a replica.
func tryReplica(t *testing.T, url string, o ReplicaOptions) (*Replica, error) {
	o.Logger = slog.New(slog.NewTextHandler(t.Output(), nil))
	if err := Create(testContext(t), url, "orders", o); err != nil && !errors.Is(err, ErrExists) {
		return nil, err
	}
	return onlyStart(t, url, o)
}

func onlyStart(t *testing.T, url string, o ReplicaOptions) (*Replica, error) {
	o.Logger = slog.New(slog.NewTextHandler(t.Output(), nil))
	r, err := StartReplica(testContext(t), url, "orders", o)
	if err == nil {
		t.Cleanup(func() { _ = r.Close() })
	}
	return r, err
}

func startReplica(t *testing.T, url string, o ReplicaOptions) *Replica {
	r, err := tryReplica(t, url, o)
	require.NoError(t, err)
	return r
}

// connect returns a broker that has the topic "t".
func connect(t *testing.T, url string, s Security) *event.Broker {
	b, err := Connect(t.Context(), url, "orders", 1000, Options{MaxPayload: 1 << 20, Timeout: testTimeout, Security: s})
	require.NoError(t, err)
	t.Cleanup(func() { _ = b.Close() })
	_, err = b.Create("t", 1)
	require.NoError(t, err)
	return b
}

func publish(t *testing.T, b *event.Broker, payload string) int {
	offset, err := b.Publish("t", 0, payload)
	require.NoError(t, err)
	return int(offset)
}

func plainConnection(t *testing.T, url string) *nats.Conn {
	conn, err := nats.Connect(url, nats.Timeout(testTimeout))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn
}

func TestConnect_NamesTheWrongArgument(t *testing.T) {
	for _, c := range []struct {
		argument, url, name string
		security            Security
	}{
		{"url", "nats://user:secret@host:port", "orders", Security{}},
		{"name", nowhere, "a.b", Security{}},
		{"credentials", nowhere, "orders", Security{Credentials: "missing"}},
		{"credentials", nowhere, "orders", Security{Credentials: writeFile(t, []byte("secret"))}},
		{"ca", nowhere, "orders", Security{CA: "missing"}},
		{"certificate", nowhere, "orders", Security{Key: "missing"}},
		{"certificate", nowhere, "orders", Security{Certificate: "missing", Key: "missing"}},
		{"key", nowhere, "orders", Security{Certificate: "missing"}},
		{"capacity_per_partition", nowhere, "orders", Security{}},
	} {
		_, err := Connect(t.Context(), c.url, c.name, 0, Options{Security: c.security})
		var wrong *broker.ArgumentError
		require.ErrorAs(t, err, &wrong, c)
		assert.Equal(t, c.argument, wrong.Argument, c)
		assert.NotContains(t, err.Error(), "secret")
	}
}

func TestConnect_WithoutServer(t *testing.T) {
	ctx := testContext(t)
	_, err := Connect(ctx, nowhere, "orders", 1, Options{Timeout: time.Hour})
	assert.NoError(t, ctx.Err(), "it does not wait")
	assert.ErrorIs(t, err, broker.ErrUnreachable)
	reason := "nats: no servers available for connection"
	if runtime.GOOS == "windows" { // nats.go does not know the words of Windows for a refused connection
		_, refused := net.Dial("tcp", "127.0.0.1:1")
		reason = refused.Error()
	}
	assert.EqualError(t, err, "unreachable: cannot connect to a NATS server at 127.0.0.1:1: "+reason)
}

// The second client asks for the default first, and then for the limit of the broker that exists.
func TestConnectMessage_TakesTheMaxPayloadOfTheBroker(t *testing.T) {
	url := servers(t, 1, "").URL()
	startReplica(t, url, ReplicaOptions{})
	for _, first := range []int{0, 1024} {
		for _, maxPayload := range []int{first, 0} {
			o := Options{MaxPayload: maxPayload, Timeout: testTimeout}
			b, err := ConnectMessage(t.Context(), url, "orders", 3, o)
			require.NoError(t, err)
			_, err = b.CreateTopic("user.created")
			require.NoError(t, err)
			payload := strings.Repeat("x", cmp.Or(first, 1<<20))
			assert.Equal(t, len(payload), b.Options().MaxPayload)
			_, err = b.Publish("user.created", payload)
			require.NoError(t, err)
			d, _, err := b.Poll("user.created", "g")
			require.NoError(t, err)
			assert.Len(t, d.Payload, len(payload))
			require.NoError(t, b.Close())
		}
		require.NoError(t, Reset(t.Context(), url, "orders", Security{}))
	}
}

func TestReset_DeletesTheMessageBroker(t *testing.T) {
	url := servers(t, 1, "").URL()
	startReplica(t, url, ReplicaOptions{})
	b, err := ConnectMessage(t.Context(), url, "orders", 3, Options{})
	require.NoError(t, err)
	require.NoError(t, b.Close())
	_, err = ConnectMessage(t.Context(), url, "orders", 4, Options{})
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	require.NoError(t, Reset(t.Context(), url, "orders", Security{}))
	b, err = ConnectMessage(t.Context(), url, "orders", 4, Options{})
	require.NoError(t, err)
	require.NoError(t, b.Close())
}
