package file

import (
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// FI-06
func TestDisk_TheRoomIsWhatSendersCanAdd(t *testing.T) {
	const size, record = 1 << 20, 1000
	path := tempPath(t)
	tuned := small(&fakeDisk{limit: size})
	tuned.room = 8192
	tuned.maxRoom = 8192
	tuned.block = 4096
	tuned.delay = time.Hour // no maintenance, so that the file does not shrink
	tuned.retired = size
	tuned.diskSpace = func(string) (available, total int64) { return size - must(os.Stat(path)).Size(), size }
	b, c := connect(t, path, Options{MaxPayload: record, Logger: slog.New(slog.DiscardHandler)}, tuned)
	for _, where := range []string{"on the disk", "inside the file"} {
		must(b.Create("t", 1))
		before := must(remote.InternalsOf(b).Disk())
		assert.False(t, before.IsFull, where)
		added := 0
		var err error
		for ; err == nil; added += record {
			_, err = b.Publish("t", 0, strings.Repeat("x", record))
			require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
		}
		require.ErrorIs(t, err, broker.ErrDiskFull)
		assert.InEpsilon(t, before.Room, added, 0.2, "%s; short gaps are lost", where)
		after := must(remote.InternalsOf(b).Disk())
		assert.True(t, after.IsFull, "%s: %+v", where, after)
		assert.InEpsilon(t, added, after.Used, 0.05, where)
		must(b.DeleteTopic("t"))
	}
}

func TestDisk_OfAClosedFile(t *testing.T) {
	t.Setenv("EVENTBROKER_TEST_FILE", "")
	path := tempPath(t)
	b := openTuned(t, path, Options{}, newTuning())
	must(b.Create("t", 1))
	must(b.Publish("t", 0, strings.Repeat("x", 100_000)))
	require.NoError(t, b.Close())
	require.NoError(t, os.Remove(path+"-lock"))
	view := must(View(path, Options{}))
	disk := must(remote.InternalsOf(view).Disk())
	require.NoError(t, view.Close())
	assert.InEpsilon(t, 100_000, disk.Used, 0.01)
	assert.Greater(t, disk.Size, disk.Room)
	assert.NoFileExists(t, path+"-lock")
}
