package disk

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// damagedError returns a [broker.ErrDamaged].
func damagedError(path string, reason error) error {
	if errors.Is(reason, broker.ErrDamaged) {
		return reason
	}
	return fmt.Errorf("%w: %s: %w", broker.ErrDamaged, path, reason)
}

// readError returns the error for a file whose check failed: a
// [broker.ErrDamaged], unless the file has a newer layout or could not be read.
func readError(path string, err error) error {
	if errors.As(err, new(newerError)) {
		return osfile.InvalidPath(path, err.Error())
	}
	if pathError := (*fs.PathError)(nil); errors.As(err, &pathError) {
		return openError(path, err)
	}
	return damagedError(path, err)
}

func inUseError(path string) error { return fmt.Errorf("%w: %s", broker.ErrInUse, path) }

// openError returns the error for a path that could not be opened or created: a
// [broker.ErrInvalidArgument] if another path would do, otherwise what writeError returns.
func openError(path string, err error) error {
	if errors.Is(err, errPanic) {
		return damagedError(path, err)
	}
	if osfile.InUse(err) {
		return inUseError(path)
	}
	if cause := osfile.WrongPath(err); cause != nil {
		return osfile.InvalidPath(path, "cannot be opened: "+cause.Error())
	}
	return writeError(path, err)
}

// writeError returns the error for a write that failed: a [broker.ErrDiskFull] if the disk,
// a quota or the maximum file size is exhausted, otherwise a [broker.ErrStorage].
func writeError(path string, err error) error {
	return osfile.WriteError(path, cmp.Or(growthError(err), err))
}

// nothingWritten reports whether a change failed without any effect on the file,
// so that the next one may succeed. After a failed fdatasync it is unknown what
// the disk has, and another fdatasync does not help, because the kernel
// considers the pages clean.
func nothingWritten(err error) bool {
	var write *fs.PathError
	return errors.As(err, &write) && write.Op != "sync" // on macOS and Windows, bbolt's syncs fail with this type, too
}
