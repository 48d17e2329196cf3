package file

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// Each process has the state in its memory, and each checkpoint writes it.
func TestRecordsAndDeadLettersStayOutOfTheState(t *testing.T) {
	tuned := small(&fakeDisk{})
	tuned.block = 64 << 10
	tuned.room = 16 << 10
	tuned.maxRoom = 16 << 10
	tuned.step = 64 << 10
	b, c := connect(t, tempPath(t), Options{}, tuned)
	check := func(what string) {
		c.mu.Lock()
		defer c.mu.Unlock()
		at, _ := c.shared.position()
		assert.Less(t, at.Checkpoint.Size, int64(4000), what)
		require.NoError(t, c.locked(func() error { return nil }))
		assert.LessOrEqual(t, c.local.machine.Unsaved(), 2*at.Room, what)
	}
	must(b.Create("t", 1))
	must(b.Join("t", "g", "m"))
	for i := range 1000 {
		must(b.Publish("t", 0, strings.Repeat("x", 500+5000/(i+1)))) // the first ones alone would be too much
	}
	check("records")
	settleAll := func(outcome event.Outcome) (offsets []int64) {
		var done []event.Settlement
		for {
			taken := must(b.NextAt("t", "g", "m", done, 1, time.Now()))
			if len(taken.Records) == 0 {
				return offsets
			}
			done = []event.Settlement{taken.Records[0].Settle(outcome)}
			offsets = append(offsets, taken.Records[0].Offset)
		}
	}
	rejected := settleAll(event.Reject)
	check("dead letters")
	must(b.Redeliver("t", "g", event.Deliveries(must(b.Failures("t", "g")))))
	check("dead letters that are redelivered")
	assert.Equal(t, rejected, settleAll(event.Ack))
}

func TestOthersDoNotReadWhatAWorkerTakes(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	tuned.room = 2000
	tuned.maxRoom = 2000
	tuned.delay = time.Hour
	worker := openTuned(t, path, Options{}, tuned)
	must(worker.Create("t", 1))
	for range 3 {
		must(worker.Publish("t", 0, strings.Repeat("x", 3000)))
	}
	must(worker.Join("t", "g", "m"))
	must(worker.Ack("t", "g", "m", 0, must(worker.Poll("t", "g", "m", 1))[0].Offset))
	must(worker.NextAt("t", "g", "m", nil, 1, time.Now()))
	other, c := connect(t, path, Options{}, tuned)
	assert.True(t, must(other.Describe("t")).Groups[0].Partitions[0].InFlight)
	assert.Empty(t, c.blocks.got.young)
}

// The record that stays is at the end of the file, so its block must move.
func TestFileShrinks(t *testing.T) {
	for _, closes := range []bool{false, true} {
		path := tempPath(t)
		tuned := small(&fakeDisk{})
		tuned.slack = 1 << 30
		if closes {
			tuned.delay = time.Hour
		}
		b := openTuned(t, path, Options{MaxPayload: 4000}, tuned)
		must(b.Create("goes", 1))
		must(b.Create("stays", 1))
		for range 200 {
			must(b.Publish("goes", 0, strings.Repeat("x", 4000)))
		}
		must(b.Publish("stays", 0, strings.Repeat("y", 4000)))
		must(b.DeleteTopic("goes"))
		if closes {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // not the two seconds of Close
			defer cancel()
			c := must(open(path, Options{}, tuned))
			must(c.broker().Create("other", 1))
			_ = c.Close(ctx)
		}
		eventually(t, "the file shrinks", func() bool { return must(os.Stat(path)).Size() < 40_000 })
		b = openTuned(t, path, Options{}, tuned)
		must(b.Join("stays", "g", "m"))
		assert.Equal(t, strings.Repeat("y", 4000), must(b.Poll("stays", "g", "m", 1))[0].Payload)
	}
}

// The backup is slow, and meanwhile another connection wants to reuse the space that it reads.
func TestBackup_WhileTheFileIsInUse(t *testing.T) {
	path := tempPath(t)
	w := newWorkload(1)
	disk := &fakeDisk{}
	b, c := connect(t, path, Options{}, small(&fakeDisk{}))
	for range 118 {
		require.NoError(t, w.step(b))
	}
	want := w.states[len(w.states)-1]
	var once sync.Once
	disk.observe = func(diskOp) {
		once.Do(func() {
			for range 200 {
				assert.NoError(t, w.step(b))
				assert.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
			}
		})
	}
	require.NoError(t, openTuned(t, path, Options{}, small(disk)).Backup(path+".backup"))
	copied := openTuned(t, restored(t, path+".backup"), Options{NoCreate: true}, small(&fakeDisk{}))
	assert.Equal(t, want, must(readAll(copied)))

	require.ErrorIs(t, b.Backup(path+".backup"), broker.ErrInUse)
	require.ErrorIs(t, b.Backup(path), broker.ErrInUse)
	require.NoError(t, copied.Close())
	require.ErrorContains(t, b.Backup(path+".backup"), "a backup replaces only an earlier backup", "it is restored")
	require.NoError(t, os.Remove(path+".backup"))
	require.NoError(t, b.Backup(path+".backup"))
	before := snapshot(filepath.Dir(path))
	disk = &fakeDisk{limit: headerAreaSize}
	require.ErrorIs(t, openTuned(t, path, Options{}, small(disk)).Backup(path+".backup"), broker.ErrDiskFull)
	after := snapshot(filepath.Dir(path))
	assert.Len(t, after, len(before), "nothing is left behind")
	assert.Equal(t, before["orders.db.backup"], after["orders.db.backup"], "the earlier backup stays")
}

func TestSpace_AgreesWithASetOfBytes(t *testing.T) {
	random := newWorkload(1).random
	draw := func() (space, uint64) {
		var extents []extent
		for range random.IntN(8) {
			extents = append(extents, extent{random.Int64N(50), random.Int64N(14)})
		}
		set := bitsOf(extents)
		return newSpace(extents), set
	}
	for range 2000 {
		a, inA := draw()
		b, inB := draw()
		rest := a.without(b)
		require.Equal(t, inA&^inB, bitsOf(rest))
		require.True(t, slices.Equal(rest, newSpace(slices.Clone(rest))), "its extents are in order, and do not touch")
		size := 1 + random.Int64N(10)
		fits := a.largest() >= size
		offset, found := a.take(size, 64)
		require.Equal(t, fits, found)
		if found {
			require.Equal(t, inA, bitsOf(a)+bitsOf([]extent{{offset, size}}))
		}
	}
}

func bitsOf(extents []extent) (set uint64) {
	for _, e := range extents {
		set |= (1<<e.Size - 1) << e.Offset
	}
	return set
}
