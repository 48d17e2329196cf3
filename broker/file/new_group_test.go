package file

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// EX-62, FI-12
func TestFullDisk_TheRecordsForANewGroupStopNoSender(t *testing.T) {
	const size = 1 << 20
	tuned := small(&fakeDisk{limit: size})
	tuned.room = 8192
	tuned.maxRoom = 8192
	tuned.block = 4096
	b := openTuned(t, tempPath(t), Options{MaxPayload: 1000, Logger: slog.New(slog.DiscardHandler)}, tuned)
	must(b.Create("t", 1))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	must(b.Publish("t", 0, "hangs"))
	require.Len(t, must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records, 1)
	for i := range 2 * size / 1000 {
		_, err := b.Publish("t", 0, strings.Repeat("x", 1000))
		require.NoError(t, err, "record %d", i)
		taken := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records
		require.Len(t, taken, 1, "record %d", i)
		must(b.SettleWith("t", "g", "m", taken[0].Settle(event.Ack), "", time.Now()))
		if i == 100 {
			assert.Equal(t, []int64{0}, must(b.History("t")).Oldest, "the disk has room")
		}
	}
	assert.Equal(t, 1, must(b.Inspect("t")).Groups[0].Lag)
}
