package file

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

var withoutWarnings = Options{Logger: slog.New(slog.DiscardHandler)}

// recordedDisk returns a disk that appends its operations to the list.
func recordedDisk(ops *[]diskOp) *fakeDisk {
	return &fakeDisk{observe: func(op diskOp) {
		op.data = slices.Clone(op.data)
		*ops = append(*ops, op)
	}}
}

// overwrite changes the file as the disk or the system would, without a connection.
func overwrite(t *testing.T, path string, data []byte, offset int64) {
	f := must(os.OpenFile(path, os.O_WRONLY, 0))
	must(f.WriteAt(data, offset))
	require.NoError(t, f.Close())
}

// checkHeaderWrites checks that both copies of the header were written, and that a loss of power could never have torn
// both.
func checkHeaderWrites(t *testing.T, ops []diskOp) {
	written := map[int64]bool{}  // set of offsets
	unsynced := map[int64]bool{} // likewise
	for _, op := range ops {
		if op.kind == "sync" {
			clear(unsynced)
		} else if op.kind == "write" && op.offset < headerAreaSize {
			written[op.offset] = true
			unsynced[op.offset] = true
			require.Len(t, unsynced, 1, "both copies of the header wait for a sync")
		}
	}
	require.Len(t, written, 2)
}

// A network file system may report an error for a write that has arrived.
func TestFailedWrite_IsNotRecovered(t *testing.T) {
	path := tempPath(t)
	disk := &fakeDisk{}
	b, c := connect(t, path, Options{}, quiet(disk))
	must(b.Create("t", 1))
	disk.locked(func() {
		disk.refuse = func(op diskOp) error {
			if !bytes.Contains(op.data, []byte("refused")) {
				return nil
			}
			overwrite(t, path, op.data, op.offset)
			return syscall.EIO
		}
	})
	_, err := b.Publish("t", 0, "refused")
	require.ErrorIs(t, err, broker.ErrStorage)
	require.NotErrorIs(t, err, broker.ErrUnknownOutcome)
	kill(b, c)
	assert.Empty(t, must(openTuned(t, path, withoutWarnings, quiet(&fakeDisk{})).Peek("t", "", 0, 0, 1)))
}

// After a failed sync, reads still return the bytes that the disk lacks, and later syncs succeed without them.
func TestRecovery_WritesAgainWhatAFailedSyncHasLeftOut(t *testing.T) {
	const records = 10 // enough for some checkpoints
	path := tempPath(t)
	var ops []diskOp
	disk := recordedDisk(&ops)
	b, c := connect(t, path, Options{NoSync: true}, manual(disk))
	must(b.Create("t", 1))
	require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	onDisk := must(os.ReadFile(path))
	for offset := range int64(records) {
		must(b.Publish("t", 0, payloadAt(0, offset)))
	}
	disk.locked(func() { disk.refuse = func(diskOp) error { return syscall.EIO } })
	require.ErrorIs(t, c.awaitDisk(c.syncer.Commit, c.shared.end.Load()), broker.ErrStorage)
	kill(b, c)

	ops = nil
	kill(connect(t, path, withoutWarnings, manual(recordedDisk(&ops))))
	onDisk = append(onDisk, make([]byte, int(sizeOf(path))-len(onDisk))...)
	for _, op := range ops {
		copy(onDisk[op.offset:], op.data)
	}
	restarted := tempPath(t)
	require.NoError(t, os.WriteFile(restarted, onDisk, 0o600))
	b = openTuned(t, restarted, withoutWarnings, manual(&fakeDisk{}))
	assert.Len(t, must(b.Peek("t", "", 0, 0, records)), records)
}

func TestRecovery_SyncsBetweenTheCopiesOfTheHeader(t *testing.T) {
	path := tempPath(t)
	b, c := connect(t, path, Options{}, manual(&fakeDisk{}))
	must(b.Create("t", 1))
	kill(b, c)
	var ops []diskOp
	kill(connect(t, path, Options{}, manual(recordedDisk(&ops))))
	checkHeaderWrites(t, ops)
}

// The first connection writes the second copy after the sync of the second connection, which is about to write the
// first copy.
func TestAdvanceHeader_SyncsAfterTheCopyOfAnotherConnection(t *testing.T) {
	path := tempPath(t)
	var ops []diskOp
	disk := recordedDisk(&ops)
	b, first := connect(t, path, Options{}, manual(disk))
	_, second := connect(t, path, Options{}, manual(disk))
	must(b.Create("t", 1))
	disk.locked(func() { ops = nil })

	secondHasSynced := make(chan struct{})
	firstHasEnded := make(chan struct{})
	secondResult := make(chan error)
	waitForFirst := sync.OnceFunc(func() {
		close(secondHasSynced)
		<-firstHasEnded
	})
	advanceSecond := func() {
		secondResult <- second.advanceHeader(func(step func() error) error {
			waitForFirst()
			return second.lockedUntil(t.Context())(step)
		})
	}
	steps := 0
	require.NoError(t, first.advanceHeader(func(step func() error) error {
		steps++
		if steps == 2 {
			must(b.Publish("t", 0, "x"))
			go advanceSecond()
			<-secondHasSynced
		}
		return first.lockedUntil(t.Context())(step)
	}))
	close(firstHasEnded)
	require.NoError(t, <-secondResult)
	disk.locked(func() { checkHeaderWrites(t, ops) })
}

// A recovery ends before a checkpoint whose new blocks are damaged, so a block that was damaged before is not new.
func TestRecovery_KeepsTheCallsAfterADamagedBlockHasMoved(t *testing.T) {
	path := tempPath(t)
	b, c := connect(t, path, Options{}, manual(&fakeDisk{}))
	must(b.Create("damaged", 1))
	must(b.Publish("damaged", 0, "needle"+strings.Repeat(".", 2000)))
	require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
	overwrite(t, path, []byte("NEEDLE"), int64(bytes.Index(must(os.ReadFile(path)), []byte("needle"))))
	before := bytes.Index(must(os.ReadFile(path)), []byte("NEEDLE"))
	topics := 1
	for ; bytes.LastIndex(must(os.ReadFile(path)), []byte("NEEDLE")) == before; topics++ {
		require.Less(t, topics, 1000, "the second copy has not displaced the block")
		must(b.Create(fmt.Sprintf("%0100d", topics), 1))
	}
	must(b.Create("last", 1))
	kill(b, c)
	assert.Len(t, must(openTuned(t, path, withoutWarnings, manual(&fakeDisk{})).Topics()), topics+1)
}

// If the process dies directly after a truncation, the other connections must not rely on the old size.
func TestShrink_SharesTheSizeBeforeItTruncates(t *testing.T) {
	s := newSparse(t)
	truncations := 0
	s.disk.observe = func(op diskOp) {
		if op.kind == "truncate" {
			truncations++
			assert.Equal(t, op.offset, s.mover.shared.size.Load())
		}
	}
	require.NoError(t, s.mover.shrink(t.Context(), 0))
	s.disk.observe = nil
	assert.Positive(t, truncations)
}
