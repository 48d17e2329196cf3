package file

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

func sendDuplicate(t *testing.T, b *event.Broker, payload, id string) {
	t.Helper()
	receipt, err := b.Send(t.Context(), "t", payload, event.SendOptions{ID: id})
	require.NoError(t, err)
	require.True(t, receipt.Duplicate)
}

func duplicatesIn(b *event.Broker) int64 { return must(b.Inspect("t")).Duplicates }

// EX-63. The small journal makes some of the counts write a checkpoint.
func TestDuplicates_AllProcessesHaveTheSameCount(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	first, c := connect(t, path, Options{}, tuned)
	second := openTuned(t, path, Options{}, tuned)
	must(first.Create("t", 1))
	must(first.Send(t.Context(), "t", "", event.SendOptions{ID: "a"}))
	for i := range int64(40) {
		sendDuplicate(t, first, "", "a")
		batch := []event.ProducerRecord{{ID: "a"}, {ID: "a"}, {ID: fmt.Sprint(i / 2)}} // every other one adds a record
		must(second.SendMany(t.Context(), "t", batch, event.SendManyOptions{}))
		want := 3*(i+1) + (i+1)/2
		require.Equal(t, []int64{want, want}, []int64{duplicatesIn(first), duplicatesIn(second)})
	}
	kill(first, c)
	assert.EqualValues(t, 140, duplicatesIn(openTuned(t, path, Options{}, tuned)))
}

// EX-63, FI-03. The first record is delayed, because a new offset asks for a sync in any connection.
func TestDuplicates_WaitOnlyForTheFirstRecordAndStoreNoPayload(t *testing.T) {
	path := tempPath(t)
	syncs := 0
	disk := &fakeDisk{observe: func(op diskOp) {
		if op.kind == "sync" {
			syncs++
		}
	}}
	tuned := small(disk)
	tuned.room, tuned.maxRoom, tuned.delay = 64<<10, 64<<10, time.Hour
	hasty := openTuned(t, path, Options{NoSync: true}, tuned)
	usual, c := connect(t, path, Options{}, tuned)
	careful := openTuned(t, path, Options{Sync: true}, tuned)
	must(hasty.Create("t", 1))
	must(hasty.Send(t.Context(), "t", "", event.SendOptions{ID: "a", Delay: time.Hour}))
	end := c.shared.end.Load()
	sendDuplicate(t, hasty, "", "a")
	require.Less(t, c.shared.synced.Load(), end)
	sendDuplicate(t, usual, "", "a")
	require.GreaterOrEqual(t, c.shared.synced.Load(), end)

	disk.locked(func() { syncs = 0 })
	payload := strings.Repeat("x", 1000)
	for range 10 {
		for _, b := range []*event.Broker{hasty, usual, careful} {
			sendDuplicate(t, b, payload, "a")
		}
	}
	disk.locked(func() { assert.Zero(t, syncs) })
	assert.Less(t, c.shared.end.Load()-end, int64(3*len(payload)))
	assert.EqualValues(t, 32, duplicatesIn(hasty))
}

// EX-63, FI-06
func TestDuplicates_SucceedOnAFullDisk(t *testing.T) {
	path := tempPath(t)
	disk := &fakeDisk{limit: 100_000}
	b := openTuned(t, path, Options{}, small(disk))
	other := openTuned(t, path, Options{}, small(disk))
	must(b.Create("t", 1))
	var err error
	for id := 0; err == nil; id++ {
		_, err = b.Send(t.Context(), "t", strings.Repeat("x", 500), event.SendOptions{ID: fmt.Sprint(id)})
	}
	require.ErrorIs(t, err, broker.ErrDiskFull)
	for range 200 {
		sendDuplicate(t, b, "", "0")
	}
	counted := duplicatesIn(b)
	assert.Positive(t, counted, "the reserve has room for counts")

	disk.locked(func() { disk.limit = 1 }) // a file system that copies on write refuses even space that the file has
	sendDuplicate(t, b, "", "0")
	disk.locked(func() { disk.limit = 0 })
	assert.Equal(t, []int64{counted, counted}, []int64{duplicatesIn(b), duplicatesIn(other)})
}
