package cluster

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/pages"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const exportedRecords = 20

// fillForExport stores records that have a page each, and that are in no cache.
func (w *world) fillForExport() (*event.Broker, *fakeTransport) {
	c := &fakeTransport{world: w}
	b := must(Connect(w.t.Context(), c, exportedRecords, largePayloads))
	w.t.Cleanup(func() { _ = b.Close() })
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	for i := range exportedRecords {
		must(b.Publish("t", 0, fmt.Sprint(i, strings.Repeat(".", protocol.SmallPart))))
	}
	w.checkpoint(protocol.SmallPart)
	time.Sleep(time.Minute)
	return b, c
}

// drainBefore also waits until the replicas have deleted what they can.
func drainBefore(b *event.Broker, offset int64) {
	must(b.Seek("t", "g", 0, offset))
	time.Sleep(answerLife * 2 / 3)
}

// An exporter returns the number of intact records. It calls midway after its first read.
type exporter func(w *world, midway func()) (records int64, err error)

func once(do func()) remote.Meter {
	do = sync.OnceFunc(do)
	return func(int64) error {
		do()
		return nil
	}
}

func countByBackup(w *world, midway func()) (records int64, err error) {
	err = w.move(&fakeTransport{world: w}, func(m *Move) error {
		a, err := download(w.t.Context(), m, once(midway))
		if err == nil {
			records = must(a.Check(archive.Event)).Records
		}
		return err
	})
	return records, err
}

func countByCheck(w *world, midway func()) (records int64, err error) {
	meter := once(midway)
	err = w.move(&fakeTransport{world: w}, func(m *Move) error {
		return m.Check(w.t.Context(), func(int64) remote.Meter { return meter }, func(i *Intact) error {
			if len(i.Damage.Faults) > 0 {
				return fmt.Errorf("%w: %v", broker.ErrDamaged, i.Damage.Faults)
			}
			counts, err := i.Event.Fit(i.Settings[archive.Event])
			records = counts.Records
			return err
		})
	})
	return records, err
}

func withExporters(t *testing.T, test func(*testing.T, *world, exporter)) {
	for name, count := range map[string]exporter{"backup": countByBackup, "check": countByCheck} {
		t.Run(name, func(t *testing.T) { inWorld(t, func(t *testing.T, w *world) { test(t, w, count) }) })
	}
}

func TestExport_KeepsItsPagesDuringADrain(t *testing.T) {
	withExporters(t, func(t *testing.T, w *world, count exporter) {
		b, _ := w.fillForExport()
		assert.EqualValues(t, exportedRecords, must(count(w, func() { drainBefore(b, exportedRecords) })))
		time.Sleep(2 * answerLife)
		assert.Empty(t, w.pages.all())
	})
}

func TestExport_StartsAgainIfAnotherReplicaDeletesItsPages(t *testing.T) {
	withExporters(t, func(t *testing.T, w *world, count exporter) {
		b, c := w.fillForExport()
		assert.EqualValues(t, 2, must(count(w, func() {
			c.chosen.Store(1)
			drainBefore(b, exportedRecords-2)
		})))
	})
}

func TestExport_OutlivesItsReplica(t *testing.T) {
	withExporters(t, func(t *testing.T, w *world, count exporter) {
		w.fillForExport()
		assert.EqualValues(t, exportedRecords, must(count(w, func() { w.restart(0) })))
	})
}

func TestExport_NamesALostPage(t *testing.T) {
	withExporters(t, func(t *testing.T, w *world, count exporter) {
		w.fillForExport()
		name := pages.Sorted(w.pages.all())[exportedRecords/2].String()
		require.NoError(t, w.pages.DeletePage(t.Context(), name))
		_, err := count(w, func() {})
		require.ErrorIs(t, err, broker.ErrDamaged)
		assert.ErrorContains(t, err, "the servers have lost page "+name)
	})
}

func TestExport_StoresALostPageFromTheCache(t *testing.T) {
	withExporters(t, func(t *testing.T, w *world, count exporter) {
		w.snapshotBytes = defaultSnapshotBytes
		w.restart(0)
		w.fillForExport()
		id := pages.Sorted(w.pages.all())[0]
		require.NoError(t, w.pages.PutPage(t.Context(), id.String(), []byte("garbage")))
		assert.EqualValues(t, exportedRecords, must(count(w, func() {})))
		assert.True(t, id.IsIntact(w.pages.all()[id]))
	})
}

func TestCheck_ListsAPageThatIsLostMeanwhile(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.fillForExport()
		name := pages.Sorted(w.pages.all())[exportedRecords/2].String()
		must(b.Create("u", 1))
		for range exportCache>>20 + 1 { // pushes that page out of the check's cache
			must(b.Publish("u", 0, strings.Repeat(".", 1<<20)))
		}
		w.checkpoint(protocol.SmallPart)
		var losses []int
		require.NoError(t, w.move(&fakeTransport{world: w}, func(m *Move) error {
			return m.Check(t.Context(), func(int64) remote.Meter { return unmetered }, func(i *Intact) error {
				losses = append(losses, len(i.Damage.Losses))
				require.NoError(t, w.pages.DeletePage(t.Context(), name))
				return errorOf(i.Event.Fit(i.Settings[archive.Event]))
			})
		}))
		assert.Equal(t, []int{0, 1}, losses)
	})
}
