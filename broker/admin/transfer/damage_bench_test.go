package transfer

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/metrics"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

// BenchmarkDamage checks and salvages a damaged file with a backlog of two sizes. It needs 3 GB of disk.
func BenchmarkDamage(b *testing.B) {
	for _, records := range []int{1_000_000, 10_000_000} {
		path := damagedBacklog(b, records)
		for name, work := range map[string]func(Options) (Report, error){
			"check": func(o Options) (Report, error) { return Check(b.Context(), path, o) },
			"salvage": func(o Options) (Report, error) {
				defer os.Remove(path + ".new") //nolint:errcheck // the benchmark removes the rest
				return Salvage(b.Context(), path, Home{Path: path + ".new"}, Changes{}, o)
			},
		} {
			b.Run(fmt.Sprint(name, "/", records), func(b *testing.B) {
				heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
				peak := uint64(0)
				for b.Loop() {
					require.NotEmpty(b, must(work(Options{Progress: func(Progress) {
						metrics.Read(heap)
						peak = max(peak, heap[0].Value.Uint64())
					}})).Losses)
				}
				b.ReportMetric(float64(peak)/1e6, "MB-heap")
			})
		}
	}
}

// damagedBacklog returns a file with records of 100 bytes, and a damaged page in its middle.
func damagedBacklog(b *testing.B, records int) string {
	path := filepath.Join(b.TempDir(), "orders.db")
	events := must(file.Open(path, file.Options{NoSync: true}))
	must(events.Create("t", 16))
	must(events.CreateGroup("t", "g"))
	batch := make([]event.ProducerRecord, 1000)
	for i := range batch {
		batch[i].Payload = strings.Repeat("x", 100)
	}
	for range records / len(batch) {
		must(events.SendMany(b.Context(), "t", batch, event.SendManyOptions{}))
	}
	require.NoError(b, events.Close())
	f := must(os.OpenFile(path, os.O_RDWR, 0))
	must(f.WriteAt(make([]byte, 4096), sizeOf(path)/2))
	require.NoError(b, f.Close())
	return path
}
