//go:build !windows

package textfiletest

import (
	"os"
	"testing"
)

// Symlink creates a symbolic link.
func Symlink(t *testing.T, target, link string) {
	t.Helper()
	if err := os.Symlink(target, link); err != nil {
		t.Fatal(err)
	}
}

// Extend makes a file this long, without using room on the disk.
func Extend(path string, size int64) error { return os.Truncate(path, size) }
