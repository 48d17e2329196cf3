package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// uploadOf returns the archive in the form that package transfer imports.
func uploadOf(a *archive.Archive) *archive.Archive {
	var data bytes.Buffer
	must(0, a.Write(&data, codec.Latest))
	opened := must(archive.Open(bytes.NewReader(data.Bytes()), codec.Latest))
	s := a.Settings[archive.Event]
	scanned := opened.Snapshots[archive.Event].(remote.Streamed)
	m := must(private.NewFileMachine(s.Limit, broker.Options(s.Limits), scanned, codec.Latest, nil))
	must(0, m.Import(scanned))
	must(m.Fit(s))
	opened.Snapshots[archive.Event] = m.Export()
	opened.Size = int64(data.Len())
	return opened
}

const longRecords = 12 // two fill a list of blocks

// longArchive is emptied with long records, each of which gets a block. It leaves the store without pages.
func (w *world) longArchive() *archive.Archive {
	b, _ := w.connect(largePayloads)
	must(b.Create("long", longRecords))
	for i := range longRecords {
		must(b.Publish("long", i, strings.Repeat(fmt.Sprintf("%4d", i), uploadBatch/8)))
	}
	_ = b.Close()
	a := w.emptied()
	w.requireEmpty()
	return a
}

func (w *world) requireEmpty() {
	time.Sleep(2 * copyLease)
	require.Empty(w.t, w.export().Names())
	require.Zero(w.t, w.pages.size())
}

// held returns the most bytes of snapshot and pinned pages that a replica has.
func (w *world) held() (most int) {
	synctest.Wait()
	for i := range w.replicas {
		r := w.replicas[i].Load()
		r.mu.Lock()
		size := len(written(w.t, r.state.Snapshot()))
		for _, page := range r.state.Reader.Pinned() {
			size += len(page)
		}
		r.mu.Unlock()
		most = max(most, size)
	}
	return most
}

// atBlock returns a meter that acts before the block with this number is sent.
func atBlock(number int, act func()) remote.Meter {
	return func(int64) error {
		if number--; number == 0 {
			act()
		}
		return nil
	}
}

func TestUpload_HoldsFewBlocksAndReadsNone(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.longArchive()
		w.pages.fetched.Store(0)
		require.NoError(t, w.importArchive(uploadOf(a), func(int64) error {
			time.Sleep(time.Second)
			require.Less(t, w.held(), 2*uploadBatch)
			return w.compareReplicas()
		}))
		assert.Zero(t, w.pages.fetched.Load())
		time.Sleep(time.Minute)
		w.restartAll()
		assert.Equal(t, snapshotsOf(a), snapshotsOf(w.export()))
	})
}

func TestImport_CarriesEveryListInEachForm(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b := w.connectRoomy()
		fillEveryList(t, b)
		require.NoError(t, b.Close())
		a := w.export()
		wanted := snapshotsOf(a)
		for _, form := range []*archive.Archive{uploadOf(a), a} {
			require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
			require.NoError(t, w.importArchive(form, unmetered))
			require.NoError(t, w.compareReplicas())
			w.restartAll()
			assert.Equal(t, wanted, snapshotsOf(w.export()))
		}
	})
}

// MV-02
func TestUpload_SurvivesKillsAndLosses(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := w.longArchive()
		w.lossy.Store(true)
		err := w.importArchive(uploadOf(a), func(int64) error {
			w.restart(roll(w.dice, 2))
			return nil
		})
		w.lossy.Store(false)
		if err != nil { // the losses have outlasted the lease
			require.ErrorContains(t, err, "has forgotten this connection")
			w.requireEmpty()
			return
		}
		w.restartAll()
		assert.Equal(t, snapshotsOf(a), snapshotsOf(w.export()))
	})
}

// MV-02
func TestUpload_OfADeadClientFreesItsPages(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := uploadOf(w.longArchive())
		c := &fakeTransport{world: w}
		ctx, kill := context.WithCancel(t.Context())
		require.ErrorIs(t, w.move(c, func(m *Move) error {
			return m.Import(ctx, a, atBlock(longRecords, func() {
				c.cut.Store(true)
				kill()
			}))
		}), context.Canceled)
		require.Greater(t, w.pages.size(), uploadBatch)
		w.requireEmpty()
	})
}

func TestUpload_WaitsForTheStore(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := uploadOf(w.longArchive())
		w.pages.before.Store(new(func(string) error { return errors.New("no answer") }))
		err := WithMove(t.Context(), &fakeTransport{world: w}, 0, func(m *Move) error {
			defer func() { assert.Less(t, w.held(), 4*uploadBatch) }()
			return m.Import(t.Context(), a, unmetered)
		})
		require.ErrorIs(t, err, broker.ErrTimedOut)
		require.ErrorContains(t, err, "cannot store its pages")
		w.pages.before.Store(nil)
		w.requireEmpty()
	})
}

func TestUpload_FailsAfterALostPage(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		err := w.importArchive(uploadOf(w.longArchive()), atBlock(longRecords, func() {
			time.Sleep(time.Second)
			id := pages.Sorted(w.pages.all())[0]
			w.losePage(id)
			w.replicas[0].Load().appendReport(id.Number, 0)
		}))
		require.ErrorContains(t, err, "have lost a page of the copy")
		require.NotErrorIs(t, err, broker.ErrUnknownOutcome)
		w.requireEmpty()
	})
}

// MV-03
func TestUpload_LosesTheRaceWithANewClient(t *testing.T) {
	for name, connect := range map[string]func(*world){
		"event": func(w *world) { w.connect(largePayloads) },
		"message": func(w *world) {
			b := must(ConnectMessage(w.t.Context(), &fakeTransport{world: w}, 3, largePayloads))
			must(b.CreateTopic("new"))
			_ = b.Close()
		},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			err := w.importArchive(uploadOf(w.emptied()), atBlock(1, func() { connect(w) }))
			require.ErrorContains(t, err, "already has topics in its "+name)
			assert.Equal(t, []string{name}, w.export().Names())
			time.Sleep(time.Minute)
			assert.Zero(t, w.pages.size())
		})
	}
}

// A garbledUpload changes the last byte of each block.
type garbledUpload struct{ remote.Uploadable }

func (u garbledUpload) Upload(level codec.Level, blockSize int64, put func([]byte) error) ([]byte, error) {
	return u.Uploadable.Upload(level, blockSize, func(data []byte) error {
		data[len(data)-1]++
		return put(data)
	})
}

// MV-04
func TestUpload_ReplicasRefuseMalformedData(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		a := uploadOf(w.emptied())
		a.Snapshots[archive.Event] = garbledUpload{a.Snapshots[archive.Event].(remote.Uploadable)}
		require.ErrorContains(t, w.importArchive(a, unmetered), "it has a wrong block")
		require.NoError(t, w.move(&fakeTransport{world: w}, func(m *Move) error {
			to := &partSender{Move: m, ctx: t.Context()}
			kinds := []protocol.Kind{protocol.BlocksRequest, protocol.LastBlocksRequest, protocol.CommitRequest}
			for _, k := range kinds {
				require.ErrorContains(t, to.send(k, []byte("nonsense")), "malformed")
			}
			return to.send(protocol.LastBlocksRequest, codec.Latest.Append(nil, [][]byte{nil, {1}}))
		}))
		assert.Empty(t, w.export().Names())
	})
}

// The repair must repeat the checkpoint on which the commit relies.
func TestUpload_OutlastsTheRepairOfAnEarlierLoss(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b := w.connectRoomy()
		publishNumbered(b, 20)
		a := uploadOf(w.export())
		w.checkpoint(64)
		time.Sleep(time.Second)
		w.losePageWith(numbered(0))
		w.pages.before.Store(new(func(request string) error {
			if request == "get" {
				return nil
			}
			return errors.New("no answer")
		}))
		drainNumbered(t, b, 0, 1)
		must(b.DeleteTopic("t"))
		require.NoError(t, w.importArchive(a, unmetered))
		must(b.Publish("t", 0, numbered(20)))
		w.restartAll()
		w.pages.before.Store(nil)
		time.Sleep(3 * salvageDelay)
		require.Contains(t, w.logged.String(), salvaged)
		require.NoError(t, errorOf(b.Join("t", "g", "m")))
		drainNumbered(t, b, 0, 21)
		require.NoError(t, w.compareReplicas())
	})
}
