package cluster

import (
	"bytes"
	"context"
	"io"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var largePayloads = Options{Options: broker.Options{MaxPayload: 1 << 20}, Timeout: time.Hour}

func unmetered(int64) error { return nil }

func (w *world) move(c *fakeTransport, use func(*Move) error) error {
	return WithMove(w.t.Context(), c, time.Hour, use)
}

// download returns the brokers at one instant.
func download(ctx context.Context, m *Move, read remote.Meter) (*archive.Archive, error) {
	var data bytes.Buffer
	_, err := m.Download(ctx, func() (io.Writer, error) {
		data.Reset()
		return read.Writer(&data), nil
	})
	if err != nil {
		return nil, err
	}
	return archive.Read(&data, codec.Latest)
}

func (w *world) export() (a *archive.Archive) {
	require.NoError(w.t, w.move(&fakeTransport{world: w}, func(m *Move) (err error) {
		a, err = download(w.t.Context(), m, unmetered)
		return err
	}))
	return a
}

func (w *world) importArchive(a *archive.Archive, written remote.Meter) error {
	return w.move(&fakeTransport{world: w}, func(m *Move) error { return m.Import(w.t.Context(), a, written) })
}

// emptied returns an archive of several parts with both brokers, and leaves the cluster without brokers.
func (w *world) emptied() *archive.Archive {
	events, _ := w.connect(largePayloads)
	must(events.Publish("t", 0, strings.Repeat("x", 3*protocol.MaxPart)))
	messages := must(ConnectMessage(w.t.Context(), &fakeTransport{world: w}, 3, largePayloads))
	must(messages.CreateTopic("m"))
	must(messages.Publish("m", "message"))
	_, _, err := messages.Poll("m", "g")
	require.NoError(w.t, err)
	a := w.export()
	_ = events.Close()
	_ = messages.Close()
	require.NoError(w.t, Reset(w.t.Context(), &fakeTransport{world: w}))
	return a
}

func snapshotsOf(a *archive.Archive) (snapshots []any) {
	for _, name := range a.Names() {
		must(a.Check(name))
		snapshots = append(snapshots, name, a.Settings[name], codec.Latest.Append(nil, a.Snapshots[name]))
	}
	return snapshots
}

func TestImport_SurvivesSnapshotsAndRestarts(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		require.NoError(t, w.importArchive(a, func(int64) error { return w.reload() }))
		w.restart(0)
		w.restart(1)
		assert.Equal(t, snapshotsOf(a), snapshotsOf(w.export()))
	})
}

func TestDownload_StartsAgainIfItsReplicaIsLost(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		require.NoError(t, w.importArchive(a, unmetered))
		var attempts []*bytes.Buffer
		restart := sync.OnceFunc(func() {
			w.restart(0)
			w.restart(1)
		})
		require.NoError(t, w.move(&fakeTransport{world: w}, func(m *Move) error {
			return errorOf(m.Download(t.Context(), func() (io.Writer, error) {
				attempts = append(attempts, new(bytes.Buffer))
				return remote.Meter(func(int64) error {
					restart()
					return nil
				}).Writer(attempts[len(attempts)-1]), nil
			}))
		}))
		require.Len(t, attempts, 2)
		assert.Equal(t, snapshotsOf(a), snapshotsOf(must(archive.Read(attempts[1], codec.Latest))))
	})
}

// MV-03
func TestImport_LosesTheRaceWithANewClient(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		messages := must(ConnectMessage(t.Context(), &fakeTransport{world: w}, 3, largePayloads))
		defer messages.Close() //nolint:errcheck // always nil
		err := w.importArchive(a, func(int64) error { return errorOf(messages.CreateTopic("new")) })
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		require.ErrorContains(t, err, "already has topics in its message broker")
		assert.Equal(t, []string{"message"}, w.export().Names(), "the event broker is refused, too")
	})
}

func TestImport_ServesAClientThatWasConnected(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		b, _ := w.connect(largePayloads)
		member := join(b, "m")
		must(b.Publish("t", 0, "of a deleted topic"))
		old := must(member.NextAt(nil, 1, time.Now())).Records[0]
		must(b.DeleteTopic("t"))
		require.NoError(t, w.importArchive(a, unmetered))
		r := must(join(b, "m").NextAt(nil, 1, time.Now())).Records[0]
		assert.Len(t, r.Payload, 3*protocol.MaxPart)
		assert.Greater(t, r.Delivery, old.Delivery)
	})
}

// MV-02
func TestImport_OfADeadClientLeavesNothing(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		c := &fakeTransport{world: w}
		parts := 0
		ctx, kill := context.WithCancel(t.Context())
		err := w.move(c, func(m *Move) error {
			return m.Import(ctx, a, func(int64) error {
				parts++
				if parts == 3 {
					c.cut.Store(true)
					kill()
				}
				return nil
			})
		})
		require.ErrorIs(t, err, context.Canceled)
		held := func() int {
			synctest.Wait()
			r := w.replicas[0].Load()
			r.mu.Lock()
			defer r.mu.Unlock()
			return len(written(t, r.state.Snapshot()))
		}
		require.Greater(t, held(), protocol.MaxPart)
		time.Sleep(2 * copyLease)
		assert.Less(t, held(), 1000)
		assert.Empty(t, w.export().Names())
	})
}

// A client that does not check its archive must not harm the replicas (MV-04).
func TestImport_ReplicasRefuseABadArchive(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.emptied()
		var intact bytes.Buffer
		require.NoError(t, a.Write(&intact, codec.Latest))
		tooSmall := must(archive.Read(bytes.NewReader(intact.Bytes()), codec.Latest))
		fewAttempts := a
		tooSmall.Settings["event"] = remote.Settings{Limit: 2, Limits: broker.Limits{MaxPayload: 10}}
		tooMany := codec.Latest.Append(nil, a.Snapshots["message"])
		tooMany = bytes.Replace(tooMany, []byte("g\x00\x02"), []byte("g\x00\x08"), 1)
		require.NoError(t, codec.Latest.Decode(tooMany, a.Snapshots["message"]))
		for text, data := range map[string]*archive.Archive{
			"max_payload is 10":       tooSmall,
			"wrong offset or attempt": fewAttempts,
		} {
			assert.ErrorContains(t, w.importArchive(data, unmetered), text)
		}
		require.NoError(t, w.move(&fakeTransport{world: w}, func(m *Move) error {
			last := m.sender.next(protocol.ImportRequest, intact.Bytes()[:100])
			answered, err := m.sender.repeat(t.Context(), last, false)
			assert.Contains(t, string(answered.Data), "the backup is cut off")
			return err
		}))
		assert.Empty(t, w.export().Names())
	})
}
