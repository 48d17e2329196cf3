package disk_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// failing returns a disk on which the nth event of the kind fails, and a flag that says whether it has.
func failing(k kind, n int, with error) (*fakeDisk, *atomic.Bool) {
	isNth, hasFailed := nth(k, n), new(atomic.Bool)
	return &fakeDisk{before: func(e event) error {
		if !isNth(e) {
			return nil
		}
		hasFailed.Store(true)
		return with
	}}, hasFailed
}

// appendSome makes calls that cause compactions, and tries a failed call once more. It returns the model's states
// before and after the last call, and the errors.
func appendSome(j *disk.Journal) (states [][]engine.KeptTopic, failures []error) {
	m := newMemory()
	for i := range int64(14) {
		c := func(j engine.Journal) error { return j.Append("t", i-1, strings.Repeat("-", 900), i-1) }
		if i == 0 {
			c = func(j engine.Journal) error { return j.CreateTopic("t", engine.TopicOptions{Retain: 1}) }
		}
		before := must(m.Load())
		check(c(m))
		states = [][]engine.KeptTopic{must(m.Load())}
		if err := c(j); err != nil {
			again := c(j)
			if failures = append(failures, err); again != nil {
				return append(states, before), append(failures, again)
			}
		}
		j.AwaitCompaction()
	}
	return states, failures
}

// Each write and each sync fails once: in Open, a call, a flush, a compaction and Close. A write without room has no
// effect, and the next call succeeds. Each other failure ends the journal, and Close tells (PS-15).
func TestFault(t *testing.T) {
	quiet(t)
	for _, c := range []struct {
		kind  kind
		cause syscall.Errno
	}{{write, syscall.ENOSPC}, {write, syscall.EIO}, {flush, syscall.EIO}, {flush, syscall.ENOSPC}} {
		ends := c.kind != write || c.cause != syscall.ENOSPC
		for n := 1; ; n++ {
			path := newPath(t)
			d, hasFailed := failing(c.kind, n, c.cause)
			j, err := d.openSmall(path, disk.Options{})
			if err != nil {
				require.ErrorIs(t, err, c.cause)
				require.NoError(t, open(t, path, disk.Options{}).Close(), "%v %d", c, n)
				continue
			}
			states, failures := appendSome(j)
			err = j.Close()
			require.NoError(t, checkState(path, must(os.ReadFile(path)), states), "%v %d", c, n)
			if !hasFailed.Load() {
				require.NoError(t, errors.Join(append(failures, err)...))
				require.Greater(t, compactions(d.events), 1)
				break
			}
			if ends {
				require.ErrorIs(t, err, broker.ErrStorage, "%v %d", c, n)
				require.NotErrorIs(t, err, broker.ErrDiskFull)
				require.ErrorContains(t, err, "journal cannot be used any more: "+c.cause.Error())
				require.Contains(t, [][]error{nil, {err, err}}, failures, "%v %d", c, n)
				continue
			}
			require.NoError(t, err, "%v %d", c, n)
			require.LessOrEqual(t, len(failures), 1)
			for _, failure := range failures {
				require.ErrorIs(t, failure, broker.ErrDiskFull)
			}
		}
	}
}

// Linux never repeats the writes of a failed sync, although it still shows them to readers. Each sync fails once, also
// in a conversion and a compaction. After the next Open and a call, the disk has the whole state (PS-15).
func TestFault_SyncThenLossOfPower(t *testing.T) {
	quiet(t)
	for _, isOld := range []bool{false, true} {
		for n := 1; ; n++ {
			path := newPath(t)
			var before []byte
			if isOld {
				path, _ = newOldFile(t, 2, 10)
				before = must(os.ReadFile(path))
			}
			d, hasFailed := failing(flush, n, syscall.EIO)
			if j, err := d.openQuiet(path, disk.Options{}); err == nil {
				err = j.CreateTopic("long", engine.TopicOptions{Retain: 1})
				for offset := int64(0); offset < 6 && err == nil; offset++ {
					err = j.Append("long", offset, strings.Repeat("-", 400_000), offset)
					j.AwaitCompaction()
				}
				_ = j.Close()
			}
			if !hasFailed.Load() {
				require.Positive(t, compactions(d.events))
				break
			}
			simulated := simulatedDisk{flushed: before}
			for _, e := range d.recorded() {
				simulated.take(e)
			}
			simulated.since = nil
			failed := len(d.recorded())

			j := must(d.openQuiet(path, disk.Options{}))
			require.NoError(t, j.CreateTopic("later", engine.TopicOptions{}))
			state := must(j.Load())
			for _, e := range d.recorded()[failed:] {
				simulated.take(e)
			}
			require.NoError(t, j.Close())
			require.NoError(t, checkState(path, simulated.flushed, [][]engine.KeptTopic{state}), "%v %d", isOld, n)
		}
	}
}

// If a file cannot be written while it is made, that is not the fault of the path.
func TestFault_NewFile(t *testing.T) {
	path := newPath(t)
	d, _ := failing(write, 1, syscall.EIO)
	_, err := d.openSmall(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrStorage)
	require.Empty(t, must(os.ReadDir(filepath.Dir(path))), "nothing is left")
}
