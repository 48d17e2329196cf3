package file

import (
	"bytes"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func batchOf(records, bytes int) []event.ProducerRecord {
	return slices.Repeat([]event.ProducerRecord{{Payload: strings.Repeat("x", bytes),
		Headers: []event.Header{{Name: "h", Value: "v"}}}}, records)
}

// quiet returns the usual tuning on a fake disk, without syncs in the background.
func quiet(disk *fakeDisk) tuning {
	tuned := newTuning()
	tuned.delay = time.Hour
	tuned.wrap = small(disk).wrap
	return tuned
}

func TestSendMany_IsOneWriteAndOneSync(t *testing.T) {
	disk := &fakeDisk{}
	b := openTuned(t, tempPath(t), Options{Sync: true}, quiet(disk))
	must(b.Create("t", 4))
	must(b.SendMany(t.Context(), "t", batchOf(1, 100), event.SendManyOptions{}))
	var ops []string
	disk.locked(func() {
		disk.observe = func(op diskOp) {
			if op.kind == "sync" || bytes.Contains(op.data, []byte("xxxx")) {
				ops = append(ops, op.kind)
			}
		}
	})
	must(b.SendMany(t.Context(), "t", batchOf(event.MaxBatch, 100), event.SendManyOptions{Timeout: event.Forever}))
	disk.locked(func() { assert.Equal(t, []string{"write", "sync"}, ops) })
}

func TestSendMany_ACutJournalHasAllRecordsOrNone(t *testing.T) {
	path := tempPath(t)
	disk := &fakeDisk{}
	b, c := connect(t, path, Options{NoSync: true}, quiet(disk))
	must(b.Create("t", 2))
	var frame diskOp
	disk.locked(func() {
		disk.observe = func(op diskOp) { frame = diskOp{offset: op.offset, data: slices.Clone(op.data)} }
	})
	must(b.SendMany(t.Context(), "t", batchOf(8, 50), event.SendManyOptions{}))
	kill(b, c)
	whole := must(os.ReadFile(path))
	counts := map[int64]bool{}
	for cut := len(frame.data); cut >= 0; cut -= 29 {
		file := slices.Clone(whole)
		clear(file[frame.offset:][cut:len(frame.data)])
		require.NoError(t, os.WriteFile(path, file, 0o600))
		b, c = connect(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, quiet(&fakeDisk{}))
		counts[must(b.Inspect("t")).Sent] = true
		kill(b, c)
	}
	assert.Equal(t, map[int64]bool{0: true, 8: true}, counts)
}

func TestSendMany_ADeadProcessReservesNothing(t *testing.T) {
	path := tempPath(t)
	o := Options{Capacity: 2}
	dead, c := connect(t, path, o, small(&fakeDisk{}))
	b := openTuned(t, path, o, small(&fakeDisk{}))
	must(b.Create("t", 1))
	must(b.Publish("t", 0, ""))
	must(dead.StartSendMany("t", batchOf(2, 600), event.Forever)) // longer than the journal, so it is in a checkpoint
	behind := must(b.StartSend("t", "behind", event.SendOptions{}, event.Forever))
	require.EqualValues(t, 1, must(b.Inspect("t")).Sent)
	kill(dead, c)
	eventually(t, "the record behind the batch is published", func() bool { return must(b.Inspect("t")).Sent == 2 })
	require.NoError(t, behind.Wait(t.Context()))
	assert.Equal(t, []event.Receipt{{Offset: 1}}, must(behind.Stop()))
}

// The batch is in every checkpoint while it waits, and its positions are there afterwards.
func TestFullDisk_WithAWaitingBatch(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const records = 300
	disk := &fakeDisk{}
	tuned := small(disk)
	tuned.delay = time.Hour
	b, c := connect(t, tempPath(t), Options{Capacity: records}, tuned)
	must(b.Create("t", 1))
	must(b.Join("t", "g", "m"))
	must(b.PublishMany("t", make([]event.Message, records)))
	batch := must(b.StartSendMany("t", batchOf(records, 70), event.Forever))
	disk.locked(func() { disk.limit = c.shared.size.Load() })
	for offset := range int64(2 * records) {
		must(b.Poll("t", "g", "m", 1))
		require.True(t, must(b.Ack("t", "g", "m", 0, offset)))
	}
	assert.Equal(t, event.Receipt{Offset: 2*records - 1}, must(batch.Stop())[records-1])
}
