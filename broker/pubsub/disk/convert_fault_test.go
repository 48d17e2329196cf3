package disk_test

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// requireWhole checks that the file is complete in the old or the new format, and returns its version.
func requireWhole(t *testing.T, path string, file []byte, state []engine.KeptTopic) string {
	require.NoError(t, os.WriteFile(path, file, 0o600))
	version := versionOf(t, path)
	require.NoError(t, checkState(path, file, [][]engine.KeptTopic{state}), version)
	return version
}

// After a kill or a loss of power at any moment of the conversion, the old or the new file is complete, even without
// sync. A kill leaves all writes so far, which is one of the files that a loss of power may leave (PS-15).
func TestConvert_KillOrLossOfPower(t *testing.T) {
	quiet(t)
	crashed := newPath(t)
	for layout := 1; layout <= 2; layout++ {
		path, state := newOldFile(t, layout, 30)
		old := must(os.ReadFile(path))
		var d fakeDisk
		j := must(d.openSmall(path, disk.Options{NoSync: true}))
		require.True(t, d.isSynced())
		require.NoError(t, j.Close())
		versions := map[string]int{}
		must(eachLoss(old, d.events, 100*rounds(t, 1), func(_ []event, file []byte) error {
			versions[requireWhole(t, crashed, file, state)]++
			return nil
		}))
		require.Len(t, versions, 2, "both formats occur")
		t.Log("losses of power:", versions)
	}
}

// If any write or sync of the conversion fails, Open fails and the next Open succeeds.
func TestConvert_Fault(t *testing.T) {
	for _, k := range []kind{write, flush} {
		for _, cause := range []error{syscall.EIO, syscall.ENOSPC} {
			for n := 1; ; n++ {
				path, state := newOldFile(t, 1+n%2, 10)
				d, _ := failing(k, n, cause)
				j, err := d.openQuiet(path, disk.Options{})
				if err == nil {
					require.NoError(t, j.Close())
					require.Greater(t, n, 3, "%s has failed several times", k)
					break
				}
				require.ErrorIs(t, err, cause)
				requireWhole(t, path, must(os.ReadFile(path)), state)
			}
		}
	}
}

// Open moves the log to the front of an old file that was mostly free. If that finds no room, the file can still grow.
func TestConvert_MostlyFree(t *testing.T) {
	quiet(t)
	path, state := newOldFile(t, 1, 2)
	editFile(path, bbolt.Options{NoGrowSync: true}, func(tx *bbolt.Tx) {
		putSealed(tx, "messages", numbers(2, 0), make([]byte, 100_000))
	})
	editFile(path, bbolt.Options{}, func(tx *bbolt.Tx) { check(tx.Bucket([]byte("messages")).Delete(numbers(2, 0))) })
	old := must(os.ReadFile(path))
	same(t, state, must(loadFile(path, old)))
	require.Less(t, sizeOf(path), int64(20_000))

	require.NoError(t, os.WriteFile(path, old, 0o600))
	d := fakeDisk{before: func(e event) error {
		if e.offset == wal.HeaderAreaSize { // the snapshot at the front
			return syscall.ENOSPC
		}
		return nil
	}}
	j := must(d.openSmall(path, disk.Options{}))
	state[1].Payloads = []string{strings.Repeat("-", 200_000)}
	require.NoError(t, j.Append("empty", 0, state[1].Payloads[0], 0))
	require.NoError(t, j.Close())
	same(t, state, must(loadFile(path, must(os.ReadFile(path)))))
}
