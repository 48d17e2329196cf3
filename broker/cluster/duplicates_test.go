package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// EX-63. The lossy world makes the client repeat its requests, and the log repeat its entries.
func TestDuplicates_ARepeatedRequestCountsOnce(t *testing.T) {
	forEachSend(t, func(t *testing.T, w *world, send idSend) {
		const duplicates = 40
		b, _ := w.connect(Options{Timeout: time.Hour, Lease: time.Hour})
		must(send(b, "a", 0))
		w.lossy.Store(true)
		for range duplicates {
			require.True(t, must(send(b, "a", 0)).Duplicate)
		}
		w.lossy.Store(false)
		time.Sleep(time.Minute) // for all delayed messages
		for i := range w.replicas {
			assert.EqualValues(t, duplicates, must(w.replicas[i].Load().InspectAll())["t"].Duplicates)
		}
	})
}
