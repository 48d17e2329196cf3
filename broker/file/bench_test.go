package file

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// BenchmarkRecord is for profiles; ci/bench compares the file with other queues.
func BenchmarkRecord(b *testing.B) {
	events := openTuned(b, filepath.Join(b.TempDir(), "q"), Options{}, newTuning())
	_, _ = events.Create("t", 1)
	_, err := events.Join("t", "g", "m")
	require.NoError(b, err)
	payload := strings.Repeat("x", 100)
	b.ReportAllocs()
	for b.Loop() {
		offset, _ := events.Publish("t", 0, payload)
		_, _ = events.Poll("t", "g", "m", 1)
		if acked, err := events.Ack("t", "g", "m", 0, offset); !acked {
			b.Fatal(err)
		}
	}
}
