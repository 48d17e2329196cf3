package cluster

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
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

func TestDrain_FreesWholeSnapshots(t *testing.T) {
	for _, c := range []struct {
		level              codec.Level
		hasPages, restarts bool
	}{{6, true, false}, {codec.Latest, false, false}, {codec.Latest, false, true}} {
		runWorld(t, c.hasPages, func(t *testing.T, w *world) {
			b := w.connectAt(c.level, &fakeTransport{world: w}, 100)
			must(b.Create("t", 1))
			for range 100 {
				must(b.Publish("t", 0, strings.Repeat("x", 1000)))
				synctest.Wait() // for a snapshot
			}
			_ = b.Close()
			require.Greater(t, w.settledSize(), 100_000)
			if c.restarts {
				w.restart(0)
				<-w.replicas[0].Load().Ready()
			}
			b = w.connectAt(c.level, &fakeTransport{world: w}, 100)
			if c.level == codec.Latest {
				must(b.CreateGroup("t", "g"))
				must(b.Seek("t", "g", 0, 99))
			} else {
				must(b.DeleteTopic("t"))
			}
			_ = b.Close()
			assert.Less(t, w.settledSize(), 4000, "%+v", c)
			for _, e := range w.entries {
				require.LessOrEqual(t, levelOf(e), c.level, "older replicas must go on")
			}
		})
	}
}

// The message broker keeps its messages until a reset.
func TestDrain_FreesTheMessageBrokerAfterAReset(t *testing.T) {
	for _, hasPages := range []bool{false, true} {
		runWorld(t, hasPages, func(t *testing.T, w *world) {
			b := must(ConnectMessage(t.Context(), &fakeTransport{world: w}, 3, Options{}))
			must(b.CreateTopic("m"))
			for range 100 {
				must(b.Publish("m", strings.Repeat("x", 1000)))
				synctest.Wait() // for a snapshot
			}
			_ = b.Close()
			require.Greater(t, w.settledSize(), 100_000)
			require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
			assert.Less(t, w.settledSize(), 4000, "pages: %v", hasPages)
		})
	}
}
