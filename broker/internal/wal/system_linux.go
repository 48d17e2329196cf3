package wal

import (
	"errors"
	"syscall"
)

// Sync calls fdatasync.
func (f DataFile) Sync() error {
	for {
		if err := syscall.Fdatasync(int(f.Fd())); !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}
