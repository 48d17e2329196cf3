// Package osfile has what all writers of files share: how a new file gets its name, and what the system's errors mean.
package osfile

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
)

// maxName leaves room for a suffix in the name of a file.
const maxName = 200

// CreateTemp creates the file NAME.making-NUMBER beside the path. The caller moves it to the path when it is complete.
func CreateTemp(path string) (*os.File, error) {
	name := filepath.Base(path)
	return os.CreateTemp(filepath.Dir(path), strings.ToValidUTF8(name[:min(len(name), maxName)], "")+".making-*")
}

// SyncFolder syncs the folder of the path, so that the name of a new file survives a loss of power.
// It does nothing on Windows, which cannot sync a folder.
func SyncFolder(path string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	folder, err := os.Open(filepath.Dir(path))
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// NoRoom returns the system's error in err if the disk, a quota or the maximum size of a file is exhausted. Otherwise
// it returns nil.
func NoRoom(err error) error {
	return find(err, syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG)
}

// WrongPath returns the system's error in err if the path is the cause, so that another path might work. Otherwise it
// returns nil.
func WrongPath(err error) error {
	return find(err, syscall.ENOENT, syscall.EACCES, syscall.EPERM, syscall.EROFS, syscall.ENOTDIR, syscall.EISDIR,
		syscall.ELOOP, syscall.ENAMETOOLONG, syscall.EINVAL, syscall.ETXTBSY)
}

func find(err error, numbers ...syscall.Errno) error {
	for _, number := range numbers {
		if errors.Is(err, number) {
			return number
		}
	}
	return nil
}
