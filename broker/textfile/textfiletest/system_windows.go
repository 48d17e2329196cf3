package textfiletest

import (
	"errors"
	"os"
	"testing"

	"golang.org/x/sys/windows"
)

// Symlink creates a symbolic link. It skips the test if the user lacks that privilege, and under Wine 8, which
// reports success but creates nothing.
func Symlink(t *testing.T, target, link string) {
	t.Helper()
	err := os.Symlink(target, link)
	if errors.Is(err, windows.ERROR_PRIVILEGE_NOT_HELD) {
		t.Skip("symbolic links need Developer Mode or an administrator")
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Lstat(link); errors.Is(err, os.ErrNotExist) {
		t.Skip("this Wine has no symbolic links")
	}
}

// Extend makes a file this long, without using room on the disk.
func Extend(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	err = windows.DeviceIoControl(windows.Handle(f.Fd()), windows.FSCTL_SET_SPARSE, nil, 0, nil, 0, new(uint32), nil)
	if err == nil {
		err = f.Truncate(size)
	}
	return errors.Join(err, f.Close())
}
