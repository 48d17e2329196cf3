package file

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// checkPath fails unless the path can name a regular file. It reports whether the file exists.
func checkPath(path string) (exists bool, err error) {
	if path == "" {
		return false, &broker.ArgumentError{Argument: "path", Reason: "is empty"}
	}
	info, err := os.Stat(path)
	exists = err == nil
	switch {
	case os.IsPathSeparator(path[len(path)-1]):
		return false, invalidPath(path, "is a folder")
	case errors.Is(err, fs.ErrNotExist):
		if _, err := os.Stat(filepath.Dir(path)); err != nil {
			return false, invalidPath(path, "is in a folder that does not exist")
		}
	case err != nil:
		return false, openError(path, err)
	case info.IsDir():
		return false, invalidPath(path, "is a folder")
	case !info.Mode().IsRegular():
		return false, invalidPath(path, "is not a regular file")
	}
	return exists, nil
}

// realPath returns the absolute path of an existing file, without links.
func realPath(path string) (string, error) {
	if !filepath.IsAbs(path) {
		folder, err := os.Getwd()
		if err != nil {
			return "", err
		}
		path = folder + string(filepath.Separator) + path // Join would resolve ".." without regard to links
	}
	return filepath.EvalSymlinks(path)
}

// copyAccess gives a file the owner, group and mode of another file, as far as the process may.
func copyAccess(file *os.File, like fs.FileInfo) {
	copyOwner(file.Name(), like)
	_ = file.Chmod(like.Mode().Perm())
}

// syncFolder is [osfile.SyncFolder] with the errors of this package.
func syncFolder(path string) error {
	err := osfile.SyncFolder(path)
	if failed, ok := errors.AsType[*fs.PathError](err); ok && failed.Op == "open" {
		return openError(failed.Path, err)
	}
	return systemError(path, err)
}
