//go:build linux

package crash

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func TestFullDisk(t *testing.T) { onSmallDisk(t, "a", false) }

func TestFullDisk_DelayedByKey(t *testing.T) {
	if rounds(t) == 0 {
		t.Skip("it has only a long form; package file has a short test with a fake disk")
	}
	onSmallDisk(t, byKey, true)
}

func onSmallDisk(t *testing.T, group string, delays bool) {
	megabytes := 16 // the reserve of a file has about 2 MB
	if rounds(t) > 0 {
		megabytes = 64
	}
	isolate(t, 0, func(folder string) {
		mount(t, folder, 0, megabytes)
		testFullDisk(t, folder, group, delays)
	})
}

func testFullDisk(t *testing.T, folder, group string, delays bool) {
	r := newRig(t, folder, 0, group)
	r.delays = delays
	if group == byKey { // its topic keeps records for new groups (EX-62)
		r.ledger.locked(func() { r.ledger.warning = "the oldest records of the history were dropped" })
	}
	b := r.open(file.Options{})
	// Twelve keys take turns, with 300 records each, and then the next twelve.
	record := func(i int) (key string, n int) { return fmt.Sprint("k", i/3600*12+i%12), 1 + i%3600/12 }
	accepted, bytes := 0, 0
	sendUntilFull := func() {
		for ; ; accepted++ {
			key, n := record(accepted)
			if err := r.send(b, key, n); err != nil {
				require.ErrorIs(t, err, broker.ErrDiskFull)
				return
			}
			bytes += len(payload(key, n))
		}
	}
	sendUntilFull()
	removeFiller := keepFull(t, folder)
	sendUntilFull()
	_, err := b.PublishMany(topic, []event.Message{{Payload: "fits"}, {Payload: string(make([]byte, 1<<20))}})
	require.ErrorIs(t, err, broker.ErrDiskFull)
	require.Equal(t, accepted, r.lag(b, topic, group), "a refused call has added records")
	require.NoError(t, b.Close())
	var disk syscall.Statfs_t
	require.NoError(t, syscall.Statfs(folder, &disk))
	require.Greater(t, bytes, int(disk.Blocks)*int(disk.Bsize)/3, "the backlog should be many times the reserve")
	_, err = file.Open(filepath.Join(folder, "another"), file.Options{})
	require.ErrorIs(t, err, broker.ErrDiskFull)

	// Each worker is the only process, so it must recover from the death of the one before.
	for i, mode := range []string{"", syncAll, syncSends} {
		p := r.start(program{role: group, sync: mode, prefetch: 8 * i})
		r.awaitRecords(p, 100)
		r.kill(p)
	}
	letters := r.drain()
	require.Positive(t, letters)
	fmt.Printf("%s: %d records with %.1f MB were drained on a full disk; %d became dead letters\n", t.Name(), accepted, float64(bytes)/1e6, letters)

	removeFiller()
	b = r.open(file.Options{})
	for range 1000 {
		key, n := record(accepted)
		require.NoError(t, r.send(b, key, n))
		accepted++
	}
	r.drain()
}

// keepFull fills the disk, and goes on taking all room that becomes free, until its result is called.
func keepFull(t *testing.T, folder string) (remove func()) {
	filler, err := os.Create(filepath.Join(folder, "filler"))
	require.NoError(t, err)
	block := make([]byte, 1<<16)
	fill := func() {
		var err error
		for err == nil {
			_, err = filler.Write(block)
		}
		assert.ErrorIs(t, err, syscall.ENOSPC)
	}
	fill()
	var filling sync.WaitGroup
	var stopped atomic.Bool
	filling.Go(func() {
		for ; !stopped.Load(); time.Sleep(time.Millisecond) {
			fill()
		}
	})
	remove = sync.OnceFunc(func() {
		stopped.Store(true)
		filling.Wait()
		require.NoError(t, filler.Close())
		require.NoError(t, os.Remove(filler.Name()))
	})
	t.Cleanup(remove)
	return remove
}

func TestReadOnly_FileSystem(t *testing.T) {
	isolate(t, 0, func(folder string) {
		mount(t, folder, 0, 8)
		r := newRig(t, folder, 0)
		mount(t, folder, syscall.MS_REMOUNT|syscall.MS_RDONLY, 8)
		refusesPath(t, r.path, "read-only file system")
		refusesPath(t, r.path+"-missing", "read-only file system")
		view, err := file.View(r.path, file.Options{})
		require.NoError(t, err)
		topics, err := view.Topics()
		require.NoError(t, errors.Join(err, view.Close()))
		assert.Len(t, topics, 1)
	})
}

// The user 1 is bound by modes, even if root runs the test.
func TestReadOnly_Modes(t *testing.T) {
	isolate(t, 1, func(folder string) {
		r := newRig(t, folder, 0, "a")
		require.NoError(t, os.Chmod(r.path, 0o400))
		refusesPath(t, r.path, "permission denied")
		require.NoError(t, os.Chmod(r.path, 0o600))

		require.NoError(t, os.Remove(r.path+"-lock"))
		require.NoError(t, os.Chmod(folder, 0o500))
		t.Cleanup(func() { _ = os.Chmod(folder, 0o700) })
		refusesPath(t, r.path, "permission denied")
		refusesPath(t, r.path+"-missing", "permission denied")

		require.NoError(t, os.Chmod(folder, 0o700))
		require.NoError(t, r.send(r.open(file.Options{}), "k", 1))
	})
}

// refusesPath requires that Open names the argument and the cause, and leaves the file as it is.
func refusesPath(t *testing.T, path, cause string) {
	t.Helper()
	before, _ := os.ReadFile(path)
	_, err := file.Open(path, file.Options{})
	var invalid *broker.ArgumentError
	require.ErrorAs(t, err, &invalid)
	assert.Equal(t, "path", invalid.Argument)
	assert.Contains(t, invalid.Reason, cause)
	after, _ := os.ReadFile(path)
	assert.Equal(t, sha256.Sum256(before), sha256.Sum256(after), "the file has changed")
}
