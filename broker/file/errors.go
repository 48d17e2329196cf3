package file

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A fatalError ends the connection, like every [broker.ErrStorage].
type fatalError struct{ error }

func (e fatalError) Unwrap() error { return e.error }

func endsConnection(err error) bool {
	_, found := errors.AsType[fatalError](err)
	return found || errors.Is(err, broker.ErrStorage)
}

// A movedError means that the file is intact, but no longer at its path.
type movedError struct{ error }

func (e movedError) Error() string {
	return e.error.Error() + "; until you close the broker, backup can save it"
}

func (e movedError) Unwrap() error { return e.error }

// lossAfter returns the error of Close for a connection that has made changes, and has ended for this reason or not.
func lossAfter(reason error) error {
	if reason == nil {
		return nil
	}
	if moved, ok := errors.AsType[movedError](reason); ok { // it is too late for its advice
		reason = moved.error
	}
	return fmt.Errorf("%w; the file may lack the last calls", reason)
}

// A busyError means that the call has done nothing, and should be repeated after a pause. Its text is the cause.
type busyError string

func (e busyError) Error() string { return string(e) }

func isBusy(err error) bool {
	_, found := errors.AsType[busyError](err)
	return found
}

// A foreignError is a [broker.ErrDamaged] for a file that belongs to another program. Its value is the path.
type foreignError string

func (e foreignError) Error() string {
	return strconv.Quote(string(e)) + " is not the file of an event broker"
}

func (foreignError) Unwrap() error { return broker.ErrDamaged }

// hopelessError returns the [broker.ErrDamaged] for a file of which nothing can be salvaged.
func hopelessError(path string) error {
	return fmt.Errorf("%w: %q has no intact checkpoint, which is needed to find its records", broker.ErrDamaged, path)
}

func damagedError(path, format string, arguments ...any) error {
	return &remote.DamageError{Path: path, Cause: fmt.Sprintf(format, arguments...)}
}

func storageError(path, reason string) error {
	return fmt.Errorf("%w: %q: %s", broker.ErrStorage, path, reason)
}

func newerError(path, what string, has, known int) error {
	const reason = "was written by a newer version of the library: it has the %s %d, and this version knows %d"
	return fatalError{osfile.InvalidPath(path, fmt.Sprintf(reason, what, has, known))}
}

// systemError converts the error of a read or write to [broker.ErrDiskFull] or [broker.ErrStorage]. It keeps nil.
func systemError(path string, err error) error {
	if err == nil {
		return nil
	}
	return osfile.WriteError(strconv.Quote(path), err)
}

// openError is systemError, but returns [broker.ErrInvalidArgument] if another path would do, and
// [broker.ErrInUse] if another program keeps the file to itself.
func openError(path string, err error) error {
	if osfile.InUse(err) {
		return fmt.Errorf("%w: %q: another program has the file open", broker.ErrInUse, path)
	}
	if cause := osfile.WrongPath(err); cause != nil {
		return osfile.InvalidPath(path, "cannot be opened for writing: "+cause.Error())
	}
	return systemError(path, err)
}

// catching calls do, and turns a panic into an error. A state machine panics if it cannot read a block, and the shared
// page faults if another program truncates the lock file.
func catching(path string, do func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = panicError(path, p)
		}
	}()
	return do()
}

// panicError converts a recovered panic to an error, or panics again.
func panicError(path string, p any) error {
	switch p := p.(type) {
	case remote.BlockError:
		return p.Err
	case interface{ Addr() uintptr }:
		return lockFileError(path)
	case runtime.Error: // the checksums are right, but the content is not
		return fatalError{damagedError(path, "its content is malformed: %s", p.Error())}
	}
	panic(p)
}

func lockFileError(path string) error {
	return storageError(path, "another program has changed its lock file while it was open")
}

// runSteps runs the steps until one fails.
func runSteps(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
