//go:build !windows

package disk

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// errLocked is the error of lockFile if another descriptor has the lock.
const errLocked = syscall.EWOULDBLOCK

func lockFile(file *os.File) error {
	return syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
}

func unlockFile(file *os.File) error { return syscall.Flock(int(file.Fd()), syscall.LOCK_UN) }

// lend lets bbolt lock the file through its own descriptor. If another process gets the lock
// meanwhile, the file is in use, or has changed, which checkFormat finds.
func (l *lock) lend() error { return unlockFile(l.file) }

// takeBack ends what lend began.
func (l *lock) takeBack(from *os.File) error { return cmp.Or(unlockFile(from), lockFile(l.file)) }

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

// statAtPath describes the file that is now at the path.
func (l *lock) statAtPath() (fs.FileInfo, error) { return os.Stat(l.absolute) }

// sizeOnDisk returns the size of the file without its holes.
func (l *lock) sizeOnDisk() int64 { return l.info.Sys().(*syscall.Stat_t).Blocks * 512 }

// copyPermissions gives a new file the permissions of the locked one, as far as the process may.
func (l *lock) copyPermissions(to *os.File) { osfile.CopyAccess(to, l.info) }

// create puts a new journal in the place of the locked, empty file.
func (l *lock) create() error { return l.replace(nil, l.moveIn) }

// moveIn replaces the locked file with the file of this name.
func (l *lock) moveIn(name string) error { return os.Rename(name, l.absolute) }

// remove removes the locked file.
func (l *lock) remove() error { return os.Remove(l.absolute) }

// growthError returns the system's error if bbolt found no room to enlarge its mapping of the file.
// Here a mapping needs no room.
func growthError(error) error { return nil }

// abandon frees the file of a database that cannot be closed. Here the file is free once it is unlocked.
func abandon(*bbolt.DB, *os.File) {}
