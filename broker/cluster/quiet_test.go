package cluster

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// These tests are about a cluster that no client changes.

const (
	secret      = "a reset link"
	keptFor     = time.Minute
	expiredSoon = expiryDelay + 3*expiryCheck/2 + 2*time.Millisecond
)

// keepSecret lets a record enter the history of the topic t.
func keepSecret(t *testing.T, b *event.Broker) {
	must(b.Retain("t", event.Retention{Duration: keptFor, MaxBytes: 1 << 20}))
	must(b.CreateGroup("t", "g"))
	must(b.Send(t.Context(), "t", secret, event.SendOptions{Partition: new(0)}))
	require.True(t, must(b.Seek("t", "g", 0, 1)))
}

func (p *process) hasSecret(t *testing.T) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return bytes.Contains(written(t, p.state.Snapshot()), []byte(secret))
}

// EX-46.
func TestQuiet_AReplicaDropsWhatHasExpired(t *testing.T) {
	for name, level := range map[string]codec.Level{"today's clients": codec.Latest, "an upgrade": codec.OldestClient} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				w.skew.Store(int64(-time.Hour)) // the replicas' clocks do not count
				w.latest = level
				w.restart(1) // it stops at an entry of a higher level
				<-w.replicas[1].Load().Ready()
				b := w.connectAt(level, &fakeTransport{world: w}, 2)
				must(b.Create("t", 2))
				keepSecret(t, b)
				require.NoError(t, b.Close())
				require.NoError(t, w.reload())
				before := w.entryCount()

				time.Sleep(keptFor)
				assert.Equal(t, before, w.entryCount(), "nothing is due yet")
				assert.True(t, w.replicas[0].Load().hasSecret(t))

				time.Sleep(expiredSoon)
				assert.Equal(t, before+3, w.entryCount(), "one replica connects, calls and closes")
				for i := range w.replicas {
					assert.False(t, w.replicas[i].Load().hasSecret(t))
				}
				for _, e := range w.entries[before:] {
					assert.Equal(t, level, levelOf(e))
				}

				require.NoError(t, w.reload())
				time.Sleep(keptFor)
				assert.Equal(t, before+3, w.entryCount(), "nothing is due any more")
				assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
			})
		})
	}
}

// EX-46. Renewals of a lease are no calls.
func TestQuiet_ABackupLacksWhatHasExpired(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		keepSecret(t, b)
		w.serve(b, "t", succeed, event.ServeOptions{})
		backupHasSecret := func() bool {
			var data bytes.Buffer
			require.NoError(t, WithMove(t.Context(), &fakeTransport{world: w}, 0, func(m *Move) error {
				return errorOf(m.Download(t.Context(), func() (io.Writer, error) { return &data, nil }))
			}))
			return bytes.Contains(data.Bytes(), []byte(secret))
		}
		assert.True(t, backupHasSecret())
		time.Sleep(keptFor - time.Second)
		w.outage(time.Minute)
		time.Sleep(attemptTime + expiredSoon)
		assert.False(t, backupHasSecret())
	})
}

// CL-09.
func TestQuiet_AQueryKnowsTheTime(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.skew.Store(int64(time.Hour)) // the replicas' clocks do not count
		b, _ := w.connect(Options{})
		must(b.SetIDWindow("t", keptFor))
		must(b.Send(t.Context(), "t", "", event.SendOptions{ID: "a", Partition: new(1)}))
		keepSecret(t, b)
		replica := w.replicas[0].Load()

		time.Sleep(keptFor)
		assert.EqualValues(t, 1, must(b.Inspect("t")).IDs)
		assert.Len(t, must(b.Peek("t", "", 0, 0, 1)), 1)

		synctest.Wait()
		w.down.Store(true) // so no entry tells the time
		before := replica.Status()
		time.Sleep(time.Millisecond)
		assert.Zero(t, must(b.Inspect("t")).IDs)
		assert.Empty(t, must(b.Peek("t", "", 0, 0, 1)))
		assert.Zero(t, must(b.History("t")).Records)
		assert.Zero(t, must(replica.InspectAll())["t"].IDs)
		assert.Equal(t, before, replica.Status(), "a query leaves no trace")
		w.down.Store(false)
	})
}
