package file

import (
	"bytes"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// reminder returns a record that is due after those with lower numbers.
func reminder(number int) event.ProducerRecord {
	id := fmt.Sprint("id-", number)
	due := time.Date(2200, 1, 1, 0, 0, number, 0, time.UTC)
	return event.ProducerRecord{ID: id, Payload: fmt.Sprintf("<%05d>%49s", number, ""), NotBefore: due}
}

// damageText flips a bit of each copy of the text in the file, but leaves the given extent intact.
func damageText(t *testing.T, path, text string, intact extent) {
	t.Helper()
	file := must(os.OpenFile(path, os.O_WRONLY, 0))
	content := must(os.ReadFile(path))
	clear(content[intact.Offset:intact.end()])
	require.Contains(t, string(content), text)
	for at := bytes.Index(content, []byte(text)); at >= 0; at = bytes.Index(content, []byte(text)) {
		content[at] ^= 1
		must(file.WriteAt(content[at:at+1], int64(at)))
	}
	require.NoError(t, file.Close())
}

// FI-10. The damaged block is in the middle, where each binary search begins.
func TestDamagedDelayedRecords_TheOthersCanBeCancelledReplacedAndListed(t *testing.T) {
	const count, perBlock = 100, 5
	path := tempPath(t)
	b := openQuietly(t, path)
	must(b.Create("t", 1))
	var records []event.ProducerRecord
	for i := range count {
		records = append(records, reminder(i))
	}
	must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{}))
	require.True(t, must(b.Cancel("t", "id-50")), "so the block begins with a cancelled record")
	require.NoError(t, b.Close())
	damageText(t, path, "<00052>", extent{})
	isLost := func(i int) bool { return i/perBlock == 52/perBlock }

	tuned := small(&fakeDisk{})
	tuned.room, tuned.maxRoom = 1<<20, 1<<20
	b = openTuned(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, tuned)
	assert.Len(t, must(b.Delayed("t", time.UnixMilli(0), 0, 50)), 50)
	assert.Len(t, must(b.Delayed("t", records[55].NotBefore, 56, count)), 44)
	_, err := b.Delayed("t", time.UnixMilli(0), 0, 51)
	require.ErrorIs(t, err, broker.ErrDamaged)

	for _, i := range rand.New(rand.NewPCG(1, 0)).Perm(count) {
		switch r := records[i]; {
		case isLost(i) && i != 50:
			_, err := b.Cancel("t", r.ID)
			require.ErrorIs(t, err, broker.ErrDamaged, r.ID)
		case i != 50 && i%3 == 0:
			receipt, err := b.Send(t.Context(), "t", "new",
				event.SendOptions{ID: r.ID, Latest: true, NotBefore: records[count-1].NotBefore})
			require.NoError(t, err, r.ID)
			assert.False(t, receipt.Duplicate)
			assert.True(t, must(b.Cancel("t", r.ID)), r.ID)
		case i != 50:
			assert.True(t, must(b.Cancel("t", r.ID)), r.ID)
		}
	}
	status := must(openQuietly(t, path).Inspect("t"))
	assert.Equal(t, perBlock-1, status.Delayed)
	assert.Equal(t, records[51].NotBefore.UnixMilli(), status.NextDue.UnixMilli())
}
