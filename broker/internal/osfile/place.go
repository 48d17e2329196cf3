package osfile

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// The errors of [CheckPlace].
var (
	ErrGone      = errors.New("the file was deleted or renamed while it was open")
	ErrReplaced  = errors.New("the file was replaced while it was open")
	ErrTruncated = errors.New("the file was truncated or overwritten while it was open")
)

// CheckPlace fails unless the path still names the open file, and that has at least this size. info describes the
// file. CheckPlace succeeds if the system does not tell, for example because the process has given up the permission to
// search the folder.
func CheckPlace(file *os.File, info fs.FileInfo, path string, size int64) error {
	if isSurelyInPlace(info, path, size) {
		return nil
	}
	switch named, err := StatPath(file, path); {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
		return ErrGone
	case err != nil:
		return nil //nolint:nilerr // the system does not tell
	case !os.SameFile(named, info):
		return ErrReplaced
	case named.Size() < size:
		return ErrTruncated
	}
	return nil
}
