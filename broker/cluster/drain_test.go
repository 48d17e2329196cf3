package cluster

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// settledSize waits until the replicas are idle, and returns the bytes of the snapshots and of the log.
func (w *world) settledSize() (bytes int) {
	time.Sleep(10 * time.Second)
	position := w.replicas[0].Load().position()
	time.Sleep(time.Minute)
	assert.Equal(w.t, position, w.replicas[0].Load().position(), "the log grows without a client")
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, data := range w.snapshots {
		bytes += len(data)
	}
	for _, e := range w.entries[w.dropped:] {
		bytes += len(e.Data)
	}
	return bytes
}

// The message broker keeps its messages until a reset.
func TestDrain_FreesTheMessageBrokerAfterAReset(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		inWorld(t, func(t *testing.T, w *world) {
			b := must(ConnectMessage(t.Context(), &fakeTransport{world: w}, 3, Options{}))
			must(b.CreateTopic("m"))
			for range 100 {
				must(b.Publish("m", strings.Repeat("x", 1000)))
				synctest.Wait() // for a snapshot
			}
			_ = b.Close()
			require.Greater(t, w.settledSize(), 100_000)
			if restarts {
				w.restart(0)
				<-w.replicas[0].Load().Ready()
			}
			require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
			assert.Less(t, w.settledSize(), 4000, "restarts: %v", restarts)
		})
	}
}
