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

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// A space is where a journal is stored. fill uses up the room, so that no file
// can grow; free undoes that.
type space struct{ fill, free func() }

func init() {
	roles["full"] = func(args []string) {
		kind := args[0]
		folder := args[1]
		sync := args[2] == "true"
		r := map[string]func(string) space{"file system": smallFileSystem, "file size": limitedSize}[kind](folder)
		fillUp(r, folder, disk.Options{Sync: sync})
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

// fillUp checks that disk.Open and the methods of a journal fail and change nothing
// while there is no room, and succeed when there is room again.
func fillUp(r space, folder string, options disk.Options) {
	path := filepath.Join(folder, "journal")
	r.fill()
	if _, err := disk.Open(path, options); !errors.Is(err, broker.ErrDiskFull) {
		panic(fmt.Sprint("no room for a new journal, but: ", err))
	}
	if left := must(filepath.Glob(path + "*")); len(left) != 0 {
		panic(fmt.Sprint("left behind: ", left))
	}
	r.free()
	j := must(disk.Open(path, options))
	s := newScript(1)
	for range 3 {
		if _, failed := s.makeSome(j, func(made, _ int) bool { return made == 100 }); failed > 0 {
			panic("no room, but there is")
		}
		r.fill()
		made, _ := s.makeSome(j, func(_, failed int) bool { return failed == 20 })
		fmt.Println(made, "calls fitted into free pages")
		check(j.Close())
		j = must(disk.Open(path, options))
		if diff := s.diff(must(j.Load())); diff != "" {
			panic("after calls that failed: " + diff)
		}
		r.free()
	}
	check(j.Close())
}

// makeSome makes calls until enough of them have succeeded or failed.
func (s *script) makeSome(j *disk.Journal, enough func(made, failed int) bool) (made, failed int) {
	for !enough(made, failed) {
		c := s.memory.next(s.rng.IntN)
		err := c.make(j)
		switch {
		case err == nil:
			check(c.make(s.memory))
			made++
		case errors.Is(err, broker.ErrDiskFull):
			failed++
		default:
			panic(err)
		}
	}
	return made, failed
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
