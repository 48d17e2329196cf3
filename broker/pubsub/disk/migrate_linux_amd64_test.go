package disk_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// requireWhole checks that the file is complete in one of the layouts, and returns its version.
func requireWhole(t *testing.T, path string, file []byte, state []engine.KeptTopic) string {
	require.NoError(t, os.WriteFile(path, file, 0o600))
	version := versionOf(t, path)
	require.NoError(t, checkState(path, file, [][]engine.KeptTopic{state}), version)
	return version
}

// After a kill or a loss of power at any moment of the conversion, the old or the new file is
// complete, even without the option Sync. A kill leaves all writes so far, which is one of the
// files that crashes returns (PS-15).
func TestMigrate_KillOrLossOfPower(t *testing.T) {
	path, state := newOldFile(t, 30)
	d := simulatedDisk{flushed: must(os.ReadFile(path))}
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	crashed := newPath(t)
	versions := map[string]int{}
	for _, e := range trace(t, roleCommand(t, "creator", path), filepath.Dir(path), nil) {
		d.take(e)
		for _, file := range d.crashes(rng, rounds(t, 1)) {
			versions[requireWhole(t, crashed, file, state)]++
		}
	}
	require.Len(t, versions, 2, "both layouts occur")
	require.Equal(t, "eventbroker pubsub 2", requireWhole(t, crashed, d.flushed, state), "when Open has returned")
	t.Log(versions)
}

// If any write or sync of the conversion fails, Open fails and the next Open succeeds.
func TestMigrate_FailedWrite(t *testing.T) {
	for _, k := range []kind{write, flush} {
		for n := 1; ; n++ {
			path, state := newOldFile(t, 10)
			output := traceOutput(t, roleCommand(t, "creator", path), filepath.Dir(path), nth(k, n))
			requireWhole(t, path, must(os.ReadFile(path)), state)
			if output == "<nil>" {
				require.Greater(t, n, 2, "%s has failed several times", k)
				break
			}
			require.Regexp(t, "^"+broker.ErrStorage.Error()+": .*journal: input/output error$", output, "%s %d", k, n)
		}
	}
}

func init() {
	roles["full migration"] = func(args []string) {
		r := map[string]func(string) space{"file system": smallFileSystem, "file size": limitedSize}[args[0]](args[1])
		path := filepath.Join(args[1], "journal")
		state := oldState(300)
		writeOld(path, state)
		r.fill()
		if _, err := disk.Open(path, disk.Options{}); !errors.Is(err, broker.ErrDiskFull) {
			panic(fmt.Sprint("no room for the conversion, but: ", err))
		}
		r.free()
		check(os.WriteFile(args[2], must(os.ReadFile(path)), 0o600))
		j := must(disk.Open(path, disk.Options{}))
		fmt.Print("done", difference(state, must(j.Load())))
	}
}

// On a full disk the old file remains, and is converted when there is room (PS-15).
func TestMigrate_DiskFull(t *testing.T) {
	for _, kind := range []string{"file size", "file system"} {
		t.Run(kind, func(t *testing.T) {
			left := newPath(t)
			cmd := roleCommand(t, "full migration", kind, t.TempDir(), left)
			if kind == "file system" {
				cmd.SysProcAttr = ownMounts()
			}
			output, err := cmd.Output()
			if errors.Is(err, syscall.EPERM) {
				t.Skip("mounting is not permitted here")
			}
			require.NoError(t, err)
			require.Equal(t, "done", string(output))
			require.Equal(t, "eventbroker pubsub 1", versionOf(t, left))
		})
	}
}

// The conversion needs no permission to create files.
func TestMigrate_ReadOnlyFolder(t *testing.T) {
	path, _ := newOldFile(t, 2)
	folder := filepath.Dir(path)
	require.NoError(t,
		errors.Join(os.Chmod(path, 0o666), os.Chmod(folder, 0o555), os.Chmod(filepath.Dir(folder), 0o755)))
	defer func() { require.NoError(t, os.Chmod(folder, 0o700)) }()
	require.Equal(t, "<nil>", string(must(roleCommand(t, "opener", folder, "journal").Output())))
	require.Equal(t, "eventbroker pubsub 2", versionOf(t, path))
}
