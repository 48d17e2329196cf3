package file

import (
	"path/filepath"
	"syscall"

	"golang.org/x/sys/unix"
)

// blockUnit returns the bytes of the blocks that s counts.
func blockUnit(s *syscall.Statfs_t) int64 { return int64(s.Bsize) }

// networkFileSystem returns the name of the path's file system, or "" if it is local or unknown.
func networkFileSystem(path string) string {
	var s unix.Statfs_t
	if (unix.Statfs(path, &s) != nil && unix.Statfs(filepath.Dir(path), &s) != nil) || s.Flags&unix.MNT_LOCAL != 0 {
		return ""
	}
	return unix.ByteSliceToString(s.Fstypename[:])
}
