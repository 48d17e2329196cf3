// Package osfile has what all writers of files share: how a new file gets its name, and what the system's errors mean.
package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

const (
	maxName = 200             // leaves room for a suffix in the name of a file
	maxHold = 2 * time.Second // how long Retry waits for another program
)

// CreateTemp creates the file NAME.making-NUMBER beside the path. The caller moves it to the path when it is complete.
func CreateTemp(path string) (*os.File, error) {
	name := filepath.Base(path)
	return os.CreateTemp(filepath.Dir(path), strings.ToValidUTF8(name[:min(len(name), maxName)], "")+".making-*")
}

// Retry repeats do for a short time while its error is [InUse], because virus scanners and indexers open each new file.
func Retry(do func() error) error {
	began := time.Now()
	for pause := time.Millisecond; ; pause = min(2*pause, maxHold/20) {
		if err := do(); !InUse(err) || time.Since(began) > maxHold {
			return err
		}
		time.Sleep(pause)
	}
}

// OpenFile is [os.OpenFile] with [Retry]. It passes O_CREATE only for a missing file, because Linux may refuse that
// flag for another user's file in a sticky folder, also to root.
func OpenFile(path string, flags int, mode fs.FileMode) (file *os.File, err error) {
	if flags&(os.O_CREATE|os.O_EXCL) == os.O_CREATE {
		if file, err = OpenFile(path, flags&^os.O_CREATE, mode); !errors.Is(err, fs.ErrNotExist) {
			return file, err
		}
	}
	err = Retry(func() (err error) {
		file, err = os.OpenFile(path, flags, mode)
		return err
	})
	return file, err
}

// CopyAccess gives a file the owner, group and mode of another file, as far as the process may.
func CopyAccess(file *os.File, like fs.FileInfo) {
	CopyOwner(file.Name(), like)
	_ = file.Chmod(like.Mode().Perm())
}

// TakeAccess is [CopyAccess] for a file that will replace the one at the path. It returns false if the path is free.
func TakeAccess(file *os.File, path string) bool {
	prepared, err := os.Stat(path)
	if err == nil {
		CopyAccess(file, prepared)
	}
	return err == nil
}

// Remove is [os.Remove] with [Retry].
func Remove(path string) error {
	return Retry(func() error { return explainDenial(os.Remove(path), path) })
}

// Rename is [os.Rename], but its error is [InUse] if the cause is an open file. It makes one attempt, because the file
// at the new path may change: call it in [Retry], together with the check that this file may be replaced.
func Rename(from, to string) error { return explainDenial(os.Rename(from, to), to) }

// InUse reports whether the system has refused a call because a program has the file open. Only Windows does that.
func InUse(err error) bool { return find(err, inUseErrors) != nil }

// NoRoom returns the system's error in err if the disk, a quota or the maximum size of a file is exhausted. Otherwise
// it returns nil.
func NoRoom(err error) error { return find(err, noRoomErrors) }

// WrongPath returns the system's error in err if the path is the cause, so that another path might work. Otherwise it
// returns nil.
func WrongPath(err error) error { return find(err, wrongPathErrors) }

// Unreadable reports whether a read has failed because the disk has lost these bytes.
func Unreadable(err error) bool { return find(err, unreadableErrors) != nil }

func find(err error, numbers []syscall.Errno) error {
	for _, number := range numbers {
		if errors.Is(err, number) {
			return number
		}
	}
	return nil
}
