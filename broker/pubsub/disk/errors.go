package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// readError returns the error for a file whose check failed: a
// [broker.ErrDamaged], unless the file has a newer format or could not be read.
func readError(path string, err error) error {
	if errors.As(err, new(newerError)) {
		return osfile.InvalidPath(path, err.Error())
	}
	if _, isUnread := errors.AsType[syscall.Errno](err); isUnread {
		return openError(path, err)
	}
	return fmt.Errorf("%w: %s: %w", broker.ErrDamaged, path, err)
}

func inUseError(path string) error { return fmt.Errorf("%w: %s", broker.ErrInUse, path) }

// openError returns the error for a path that could not be opened or created: a
// [broker.ErrInvalidArgument] if another path would do, otherwise what [osfile.WriteError] returns.
func openError(path string, err error) error {
	if osfile.InUse(err) {
		return inUseError(path)
	}
	if cause := osfile.WrongPath(err); cause != nil {
		return osfile.InvalidPath(path, "cannot be opened: "+cause.Error())
	}
	return osfile.WriteError(path, err)
}

// withoutPath returns the cause of a failed system call, for a message that names the file already.
func withoutPath(err error) error {
	if named, ok := errors.AsType[*fs.PathError](err); ok {
		return named.Err
	}
	return err
}
