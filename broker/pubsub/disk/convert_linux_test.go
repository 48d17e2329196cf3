package disk_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

func init() {
	roles["full conversion"] = func(args []string) {
		r := map[string]func(string) space{"file system": smallFileSystem, "file size": limitedSize}[args[0]](args[1])
		path := filepath.Join(args[1], "journal")
		state := oldState(300)
		writeOld(path, 1, state)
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
func TestConvert_DiskFull(t *testing.T) {
	for _, kind := range []string{"file size", "file system"} {
		t.Run(kind, func(t *testing.T) {
			left := newPath(t)
			cmd := roleCommand(t, "full conversion", kind, t.TempDir(), left)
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
func TestConvert_ReadOnlyFolder(t *testing.T) {
	path, _ := newOldFile(t, 1, 2)
	folder := filepath.Dir(path)
	require.NoError(t,
		errors.Join(os.Chmod(path, 0o666), os.Chmod(folder, 0o555), os.Chmod(filepath.Dir(folder), 0o755)))
	defer func() { require.NoError(t, os.Chmod(folder, 0o700)) }()
	require.Equal(t, "<nil>", string(must(roleCommand(t, "opener", folder, "journal").Output())))
	require.Equal(t, newFormat, versionOf(t, path))
}
