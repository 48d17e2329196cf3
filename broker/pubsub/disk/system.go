//go:build !windows

package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// errLocked is the error of lockFile if another descriptor has the lock.
const errLocked = syscall.EWOULDBLOCK

func lockFile(file *os.File) error {
	return syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
}

func unlockFile(file *os.File) error { return syscall.Flock(int(file.Fd()), syscall.LOCK_UN) }

// resolve sets the paths of the open file.
func (l *lock) resolve(path string) (err error) {
	if l.path, err = filepath.EvalSymlinks(path); err != nil {
		return errReplaced
	}
	if l.absolute, err = osfile.RealPath(l.path); errors.Is(err, fs.ErrNotExist) {
		return errReplaced
	} else if err != nil {
		return openError(path, err)
	}
	return nil
}

// checkLocal fails if the path is on another machine, and the system makes that unsafe.
func checkLocal(string) error { return nil }

// sizeOnDisk returns the size of the file without its holes.
func (l *lock) sizeOnDisk() int64 { return l.info.Sys().(*syscall.Stat_t).Blocks * 512 }

// copyPermissions gives a new file the permissions of the locked one, as far as the process may.
func (l *lock) copyPermissions(to *os.File) { osfile.CopyAccess(to, l.info) }

// moveIn replaces the locked file with the file of this name.
func (l *lock) moveIn(name string) error { return os.Rename(name, l.absolute) }

// remove removes the locked file.
func (l *lock) remove() error { return os.Remove(l.absolute) }
