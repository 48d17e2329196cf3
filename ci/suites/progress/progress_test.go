package progress

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	healthyRecords = 2000
	failingKeys    = 60
	killedKeys     = 6 // the failing keys that come first; they all run at once, so both kills hit them

	// bound is 10 s, two failing attempts and two healthy jobs, plus twice the work of the burst for each worker. The
	// promise would also allow for what is left of the delays from the kills and from the first failing attempts.
	bound = 10*time.Second + 2*handlerTimeout + 2*healthyJob + 2*healthyRecords*healthyJob/workers
)

func TestProgress_InAFile(t *testing.T) {
	skipUnlessLong(t)
	testProgress(t, filepath.Join(t.TempDir(), "orders.db"))
}

func TestProgress_OnACluster(t *testing.T) {
	skipUnlessLong(t)
	testProgress(t, startCluster(t))
}

// startCluster starts a server and a replica, and returns the address of their broker.
func startCluster(t *testing.T) string {
	url := natstest.New(t, 1, natstest.Options{}).URL()
	program := os.Getenv("EVENTBROKER_REPLICA")
	require.NotEmpty(t, program, "EVENTBROKER_REPLICA must have the path of eventbroker-replica")
	natstest.Create(t, url, "progress")
	replica := start(t, program, "--server", url, "--name", "progress")
	isReady := func() bool { return strings.Contains(replica.WholeOutput(), "INFO ready") }
	require.Eventually(t, isReady, time.Minute, 100*time.Millisecond)
	return url + "/progress"
}

func skipUnlessLong(t *testing.T) {
	if os.Getenv("EVENTBROKER_ROUNDS") == "" {
		t.Skip("needs EVENTBROKER_ROUNDS")
	}
}

func testProgress(t *testing.T, address string) {
	b, err := eventbroker.At(t.Context(), address, eventbroker.Options{})
	require.NoError(t, err)
	defer func() { assert.NoError(t, b.Close()) }()
	_, err = b.CreateWith(topic, event.CreateOptions{Groups: []string{group}})
	require.NoError(t, err)
	sent := map[string]time.Time{} // by key
	send := func(count int, payload string) {
		for range count {
			key := fmt.Sprint("customer-", len(sent))
			_, err := b.Send(t.Context(), topic, payload, event.SendOptions{Key: key})
			require.NoError(t, err)
			sent[key] = time.Now()
		}
	}

	send(1, hanging)
	send(killedKeys, failing)
	for range 2 {
		w := startWorker(t, address)
		w.await(t, 1, hanging)
		w.await(t, killedKeys, failing)
		w.Kill()
	}
	send(failingKeys-killedKeys, failing)
	w := startWorker(t, address)
	w.await(t, failingKeys, failing)
	send(healthyRecords, healthy)
	w.await(t, healthyRecords, healthy)

	var sum, longest time.Duration
	for key, begun := range w.begun(healthy) {
		wait := max(begun.Sub(sent[key]), 0)
		sum += wait
		longest = max(longest, wait)
	}
	t.Logf("mean wait %.1f s, longest %.1f s, bound %.1f s", sum.Seconds()/healthyRecords, longest.Seconds(), bound.Seconds())
	assert.LessOrEqual(t, longest, bound)
	deadLetters, err := b.Failures(topic, group)
	require.NoError(t, err)
	assert.Empty(t, deadLetters)
	assert.True(t, w.Running(), w.Output())
}
