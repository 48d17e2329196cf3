//go:build linux || darwin

package file

import (
	"errors"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	isSupported = true
	noFollow    = syscall.O_NOFOLLOW
)

// lockFile reports whether it has got the lock of the whole file. It does not wait.
func lockFile(file *os.File, shared bool) (bool, error) {
	how := syscall.LOCK_EX
	if shared {
		how = syscall.LOCK_SH
	}
	err := syscall.Flock(int(file.Fd()), how|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return false, nil
	}
	return err == nil, err
}

func unlockFile(file *os.File) { _ = syscall.Flock(int(file.Fd()), syscall.LOCK_UN) }

func mapPage(file *os.File) ([]byte, error) {
	return syscall.Mmap(int(file.Fd()), 0, pageSize, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
}

func unmapPage(page []byte) { _ = syscall.Munmap(page) }

// inodeOf returns the number of the file in its file system, or 0 if that is unknown.
func inodeOf(file *os.File) uint64 {
	var s syscall.Stat_t
	_ = syscall.Fstat(int(file.Fd()), &s)
	return s.Ino
}

// diskSpace returns how many bytes the folder's file system has left, and its size. Both are 0 if that is unknown.
func diskSpace(folder string) (available, total int64) {
	var s syscall.Statfs_t
	if syscall.Statfs(folder, &s) != nil || s.Blocks == 0 {
		return 0, 0
	}
	block := blockUnit(&s)
	return int64(s.Bavail) * block, int64(s.Blocks) * block
}

// sleepThread sleeps without a Go timer. A signal may end it early.
func sleepThread(d time.Duration) {
	limit := unix.NsecToTimeval(d.Nanoseconds())
	_, _ = unix.Select(0, nil, nil, nil, &limit)
}
