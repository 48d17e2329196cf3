package file

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

// The clock is fake, because turns can overlap on a busy machine, and advanceHeader then rightly repeats a sync.
func TestMaintenance_ManyConnectionsCauseTwoSyncsInATurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var syncs atomic.Int64
		tuned := quiet(&fakeDisk{observe: func(op diskOp) {
			if op.kind == "sync" {
				syncs.Add(1)
			}
		}})
		tuned.delay = 40 * time.Millisecond
		path := tempPath(t)
		var writers []*event.Broker
		for range 8 {
			writers = append(writers, openTuned(t, path, Options{NoSync: true}, tuned))
		}
		syncs.Store(0)
		began := time.Now()
		must(writers[0].Create("t", 1))
		next := 0
		eventually(t, "the header advances several times", func() bool {
			must(writers[next%len(writers)].Publish("t", 0, "x"))
			next++
			return syncs.Load() >= 12
		})
		count := syncs.Load()
		assert.LessOrEqual(t, count, 2*int64(time.Since(began)/tuned.delay))
	})
}

// Another process begins a turn while the change waits for its own, and dies.
func TestMaintenance_AChangeIsSyncedAfterTheTurnOfADeadProcess(t *testing.T) {
	tuned := quiet(&fakeDisk{})
	tuned.delay = 40 * time.Millisecond
	b, c := connect(t, tempPath(t), Options{}, tuned)
	must(b.Create("t", 1))
	time.Sleep(tuned.delay / 2)
	c.shared.advanced.Store(time.Now().UnixNano())
	changed := c.lastChange.Load()
	eventually(t, "the disk has the change", func() bool {
		return c.shared.synced.Load() >= changed && c.shared.headerEnd() >= changed
	})
}
