//go:build linux

package disk_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

func init() {
	roles["full"] = func(args []string) {
		kind := args[0]
		folder := args[1]
		sync := args[2] == "true"
		r := map[string]func(string) space{"file system": smallFileSystem, "file size": limitedSize}[kind](folder)
		fillUp(r, folder, disk.Options{NoSync: !sync})
		fmt.Print("done")
	}
}

// smallFileSystem mounts a file system that only this process sees. If it is
// full, writes fail with ENOSPC.
func smallFileSystem(folder string) space {
	filler := filepath.Join(folder, "filler")
	check(syscall.Mount("none", folder, "tmpfs", 0, "size=8m"))
	return space{
		fill: func() {
			var stat syscall.Statfs_t
			check(syscall.Statfs(folder, &stat))
			check(os.WriteFile(filler, make([]byte, stat.Bavail*uint64(stat.Bsize)), 0o600))
		},
		free: func() { check(os.Remove(filler)) },
	}
}

// limitedSize limits the size of this process's files. Beyond it, writes fail
// with EFBIG.
func limitedSize(folder string) space {
	limit := func(bytes uint64) {
		var l syscall.Rlimit
		check(syscall.Getrlimit(syscall.RLIMIT_FSIZE, &l))
		l.Cur = min(bytes, l.Max)
		check(syscall.Setrlimit(syscall.RLIMIT_FSIZE, &l))
	}
	return space{
		fill: func() {
			info, err := os.Stat(filepath.Join(folder, "journal"))
			if err != nil {
				limit(4096) // less than a new journal needs
				return
			}
			limit(uint64(info.Size()))
		},
		free: func() { limit(^uint64(0)) },
	}
}

func TestDiskFull(t *testing.T) {
	for _, sync := range []bool{false, true} {
		for _, kind := range []string{"file size", "file system"} {
			t.Run(fmt.Sprintf("%s, sync %v", kind, sync), func(t *testing.T) {
				cmd := roleCommand(t, "full", kind, t.TempDir(), fmt.Sprint(sync))
				if kind == "file system" {
					cmd.SysProcAttr = ownMounts()
				}
				output, err := cmd.Output()
				if errors.Is(err, syscall.EPERM) {
					t.Skip("mounting is not permitted here")
				}
				require.NoError(t, err)
				require.Contains(t, string(output), "done")
				t.Log(string(output))
			})
		}
	}
}

func ownMounts() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
}
