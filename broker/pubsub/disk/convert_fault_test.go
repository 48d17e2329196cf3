package disk_test

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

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
