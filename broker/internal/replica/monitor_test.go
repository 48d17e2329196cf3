package replica

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

func TestListen_AnAddressInUse(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = taken.Close() }()
	err = Run(t.Context(), program, []string{"--name=a", "--server=nats://" + taken.Addr().String(),
		"--listen=" + taken.Addr().String()}, io.Discard)
	require.ErrorContains(t, err, "--listen: listen tcp "+taken.Addr().String())
	assert.Equal(t, 1, exitStatus(err))
}

func TestListen_FromTheStartThroughAnOutage(t *testing.T) {
	server := natstest.New(t, 1, natstest.Options{}).Servers[0]
	natstest.Create(t, server.URL, "orders")
	server.Kill()
	address := startListening(t, server.URL)
	get := func(path string) string {
		answer, err := http.Get("http://" + address + path)
		require.NoError(t, err)
		defer func() { _ = answer.Body.Close() }()
		body, err := io.ReadAll(answer.Body)
		require.NoError(t, err)
		return fmt.Sprint("# ", answer.StatusCode, "\n", string(body))
	}
	await := func(health string, lines ...string) {
		t.Helper()
		require.EventuallyWithT(t, func(t *assert.CollectT) {
			assert.Equal(t, health, get("/healthz"))
			assert.Subset(t, strings.Split(get("/metrics"), "\n"), append(lines, "# 200"))
		}, 2*time.Minute, 20*time.Millisecond)
	}
	await("# 503\nunhealthy\n", "eventbroker_up 0", "eventbroker_replica_healthy 0")

	require.NoError(t, server.Start())
	await("# 200\nok\n", "eventbroker_up 1", "eventbroker_replica_healthy 1", "eventbroker_replica_serving 1",
		"eventbroker_replica_clients 0")
	b, err := natscluster.Connect(t.Context(), server.URL, "orders", 1,
		natscluster.Options{Timeout: 2 * time.Minute, Lease: time.Hour})
	require.NoError(t, err)
	defer func() { _ = b.Close() }()
	_, err = b.Create("t", 3)
	require.NoError(t, err)
	await("# 200\nok\n", `eventbroker_topic_partitions{topic="t"} 3`, "eventbroker_replica_clients 1")
	problems, err := promlint.New(strings.NewReader(get("/metrics"))).Lint()
	require.NoError(t, err)
	assert.Empty(t, problems)

	require.NoError(t, b.Close()) // an idle replica must notice the outage, too
	server.Kill()
	await("# 503\nunhealthy\n", "eventbroker_up 0", "eventbroker_replica_healthy 0", "eventbroker_replica_serving 0")
}

// startListening starts a replica, and returns the address that it has chosen.
func startListening(t *testing.T, url string) (address string) {
	output, err := os.Create(t.TempDir() + "/output")
	require.NoError(t, err)
	ctx, kill := context.WithCancel(t.Context())
	replica := exec.CommandContext(ctx, os.Getenv("EVENTBROKER_REPLICA"), "--name=orders", "--server="+url,
		"--listen=127.0.0.1:0")
	replica.Stderr = output
	require.NoError(t, replica.Start())
	t.Cleanup(func() {
		kill()
		_ = replica.Wait()
		_ = output.Close()
	})
	require.EventuallyWithT(t, func(t *assert.CollectT) {
		text, _ := os.ReadFile(output.Name()) // an error shows as a missing address
		found := regexp.MustCompile(`address=(\S+)\n`).FindSubmatch(text)
		require.NotNil(t, found, "%s", text)
		address = string(found[1])
	}, 2*time.Minute, 10*time.Millisecond)
	return address
}
