package osfile

import (
	"io/fs"
	"syscall"

	"golang.org/x/sys/unix"
)

// isSurelyInPlace is the shortcut of [CheckPlace], which each send calls. It does not ask for the file's times, because
// Linux would then store an exact time with the next write, which doubles the cost of that write.
func isSurelyInPlace(info fs.FileInfo, path string, size int64) bool {
	const wanted = unix.STATX_INO | unix.STATX_SIZE
	var named unix.Statx_t
	if unix.Statx(unix.AT_FDCWD, path, 0, wanted, &named) != nil || named.Mask&wanted != wanted {
		return false
	}
	open := info.Sys().(*syscall.Stat_t)
	device := uint64(open.Dev) //nolint:unconvert // the type depends on the processor
	return unix.Mkdev(named.Dev_major, named.Dev_minor) == device && named.Ino == open.Ino && int64(named.Size) >= size
}
