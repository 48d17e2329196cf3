package disk

import (
	"errors"
	"io/fs"
	"os"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// OnLock is for programs whose C or Python code may fork. A forked child must close the
// descriptors that lock files; otherwise the files remain locked after its parent's death.
// OnLock is called with a descriptor and true before it locks a file, and with false before
// it unlocks the file. Set it before the first use of this package.
var OnLock = func(_ uintptr, _ bool) {}

// A lock is a locked file.
type lock struct {
	file     *os.File    // nil after release
	device   wal.Device  // reads, writes and syncs file
	info     fs.FileInfo // the file's state when it was locked
	path     string      // for error messages: relative if the user gave a relative one
	absolute string      // the absolute path, without links
	created  bool        // whether there was no file before
}

// errReplaced means that another file is now at the path.
var errReplaced = errors.New("other processes replace the file all the time")

// untilInPlace calls the function do again as long as it fails with errReplaced, but not
// for ever.
func untilInPlace(path string, do func() error) error {
	for range 100 {
		if err := do(); !errors.Is(err, errReplaced) {
			return err
		}
	}
	return osfile.WriteError(path, errReplaced)
}

// lockPath locks the file at path. If there is no file, it creates an empty one.
func lockPath(path string) (*lock, error) {
	_, err := osfile.CheckPath(path)
	if err != nil {
		return nil, err
	}
	l := &lock{}
	l.file, err = osfile.OpenFile(path, os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		l.file, err = osfile.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
		l.created = true
	}
	if errors.Is(err, fs.ErrNotExist) { // a link leads there
		return nil, osfile.InvalidPath(path, "is in a folder that does not exist")
	}
	if err != nil {
		return nil, openError(path, err)
	}
	OnLock(l.file.Fd(), true)
	if err := l.take(path); err != nil {
		l.release()
		return nil, err
	}
	return l, nil
}

// take locks the open file and checks that it is still at its path.
func (l *lock) take(path string) (err error) {
	if err := l.resolve(path); err != nil {
		return err
	}
	if err := lockFile(l.file); err != nil {
		return lockError(l.path, err)
	}
	if l.info, err = l.file.Stat(); err != nil {
		return openError(path, err)
	}
	if osfile.CheckPlace(l.file, l.info, l.absolute, 0) != nil {
		return errReplaced
	}
	if l.device, err = wal.OpenDevice(l.file); err != nil {
		return openError(path, err)
	}
	return nil
}

// removeIfNew removes the file if lockPath has created it, and it is still empty.
func (l *lock) removeIfNew() {
	if info, err := os.Stat(l.absolute); l.created && err == nil && info.Size() == 0 {
		_ = l.remove()
	}
}

// release unlocks and closes the file. Closing alone is not enough while a process that was
// just started still has a copy of the descriptor. A second call does nothing.
func (l *lock) release() {
	if l.file == nil {
		return
	}
	wal.CloseDevice(l.device)
	OnLock(l.file.Fd(), false)
	_ = unlockFile(l.file)
	_ = l.file.Close()
	l.file = nil
}

func lockError(path string, err error) error {
	if errors.Is(err, errLocked) {
		return inUseError(path)
	}
	return openError(path, err)
}
