package osfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// InvalidPath returns a [broker.ErrInvalidArgument] for the argument path. The reason continues the sentence.
func InvalidPath(path, reason string) error {
	return &broker.ArgumentError{Argument: "path", Reason: strconv.Quote(path) + " " + reason}
}

// CheckPath fails unless the path can name a regular file. It reports whether the file may exist; if the system does
// not tell, opening the file gives the reason.
func CheckPath(path string) (exists bool, err error) {
	if path == "" {
		return false, &broker.ArgumentError{Argument: "path", Reason: "is empty"}
	}
	if reason := Reserved(path); reason != "" {
		return false, InvalidPath(path, reason)
	}
	info, err := os.Stat(path)
	switch {
	case os.IsPathSeparator(path[len(path)-1]), err == nil && info.IsDir():
		return false, InvalidPath(path, "is a folder")
	case errors.Is(err, fs.ErrNotExist):
		if _, err := os.Stat(filepath.Dir(path)); err != nil {
			return false, missingFolder(path)
		}
		return false, nil
	case err == nil && !info.Mode().IsRegular():
		return false, InvalidPath(path, "is not a regular file")
	}
	return true, nil
}

// missingFolder returns the error for a path whose folder does not exist.
func missingFolder(path string) error {
	reason := "is in a folder that does not exist"
	if path[0] == '~' {
		reason += "; only a shell expands ~, so write the full path of the home folder"
	}
	return InvalidPath(path, reason)
}

// WriteError converts the error of a read or write to [broker.ErrDiskFull] or [broker.ErrStorage]. The error shows the
// name instead of the system's path, which may belong to a temporary file.
func WriteError(name string, err error) error {
	if cause := NoRoom(err); cause != nil {
		return fmt.Errorf("%w: %s: %w", broker.ErrDiskFull, name, cause)
	}
	if named, ok := errors.AsType[*fs.PathError](err); ok {
		err = named.Err
	}
	return fmt.Errorf("%w: %s: %w", broker.ErrStorage, name, err)
}

// SyncFolder syncs the folder of a file that has just got its name, so that the name survives a loss of power. It
// succeeds if the folder cannot be synced at all. Its error is a [broker.ErrStorage].
func SyncFolder(path string) error {
	if err := syncFolder(filepath.Dir(path)); err != nil {
		return fmt.Errorf("%w: %q is complete, but a loss of power may remove it: %w", broker.ErrStorage, path, err)
	}
	return nil
}
