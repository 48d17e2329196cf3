package disk_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// These tests trace the real system calls, which a fake device cannot show: the syncs, and what happens to names.

func TestLossOfPower_SystemCalls(t *testing.T) {
	quiet(t)
	const calls = 40
	seed := rand.Uint64()
	path := newPath(t)
	events := trace(t, roleCommand(t, "caller", path, fmt.Sprint(seed), "0", fmt.Sprint(calls), "true"),
		filepath.Dir(path), nil)
	require.Equal(t, calls+2, countSaid(events)) // two bytes come before the calls
	opened := slices.IndexFunc(events, nth(say, 2))
	require.True(t, slices.ContainsFunc(events[:opened], nth(publish, 1)), "Open has synced the file's name")
	states := statesOf(seed, calls+1)
	_, err := eachLoss(nil, events, 100*rounds(t, 1), func(past []event, file []byte) error {
		return checkState(path, file, states[max(0, countSaid(past)-2):][:2])
	})
	require.NoError(t, err, "seed %d", seed)
}

func init() {
	roles["backup"] = func(args []string) {
		s := newScript(1)
		for range 300 {
			s.step()
		}
		fmt.Print(disk.Backup(s, args[0]))
	}
}

// A loss of power may keep or lose the rename of a backup. So the file is synced before it, and the folder after it.
func TestLossOfPower_Backup(t *testing.T) {
	path := newPath(t)
	events := trace(t, roleCommand(t, "backup", path), filepath.Dir(path), nil)
	var kinds []kind
	for _, e := range events {
		kinds = append(kinds, e.kind)
	}
	require.Equal(t, []kind{write, flush, rename, publish, say}, slices.Compact(kinds))
}

// If a write or the sync of a backup fails, the earlier backup remains.
func TestFault_Backup(t *testing.T) {
	path := newPath(t)
	require.NoError(t, disk.Backup(newScript(1), path))
	before := must(os.ReadFile(path))
	for _, refuse := range []func(event) bool{nth(write, 1), nth(write, 2), nth(flush, 1)} {
		output := must(os.Create(newPath(t)))
		cmd := roleCommand(t, "backup", path)
		cmd.Stdout = output
		trace(t, cmd, filepath.Dir(path), refuse)
		require.NoError(t, output.Close())
		require.Regexp(t, "^"+broker.ErrStorage.Error()+": .*journal: input/output error$",
			string(must(os.ReadFile(output.Name()))))
		require.Equal(t, before, must(os.ReadFile(path)))
		require.Len(t, must(os.ReadDir(filepath.Dir(path))), 1, "nothing is left")
	}
}
