//go:build !windows

package osfile

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// RenamesOpenFiles reports whether a file can be renamed, replaced or removed while it is open.
const RenamesOpenFiles = true

var (
	inUseErrors     []syscall.Errno
	noRoomErrors    = []syscall.Errno{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG}
	wrongPathErrors = []syscall.Errno{
		syscall.ENOENT, syscall.EACCES, syscall.EPERM, syscall.EROFS, syscall.ENOTDIR, syscall.EISDIR,
		syscall.ELOOP, syscall.ENAMETOOLONG, syscall.EINVAL, syscall.ETXTBSY,
		syscall.EILSEQ, // macOS takes only UTF-8
	}
	// Btrfs reports a wrong checksum as EIO, and other file systems as EBADMSG.
	unreadableErrors = []syscall.Errno{syscall.EIO, syscall.EBADMSG}
	// Some file systems cannot sync a folder, and a user who may not read a folder cannot open it.
	noFolderSyncErrors = []syscall.Errno{syscall.EINVAL, syscall.ENOTSUP, syscall.EACCES}
)

func explainDenial(err error, _ string) error { return err }

// Sync is [os.File.Sync], which on macOS also empties the cache of the drive (F_FULLFSYNC). If the file system does not
// know that request, Sync calls fsync.
func Sync(file *os.File) error {
	err := file.Sync()
	if errors.Is(err, syscall.ENOTTY) || errors.Is(err, syscall.EINVAL) {
		return syscall.Fsync(int(file.Fd()))
	}
	return err
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err == nil {
		err = cmp.Or(Sync(folder), folder.Close())
	}
	if find(err, noFolderSyncErrors) == nil {
		return err
	}
	return nil
}

// CopyOwner gives a file the owner and the group of another file, as far as the process may.
func CopyOwner(path string, like fs.FileInfo) {
	owner, ok := like.Sys().(*syscall.Stat_t)
	if ok && os.Lchown(path, int(owner.Uid), int(owner.Gid)) != nil {
		_ = os.Lchown(path, -1, int(owner.Gid))
	}
}

// Absolute returns a path that keeps its meaning when the process changes its folder.
func Absolute(path string) (string, error) {
	if filepath.IsAbs(path) {
		return path, nil
	}
	folder, err := os.Getwd()
	return folder + string(filepath.Separator) + path, err // Join would resolve ".." without regard to links
}

// RealPath returns the absolute path of an existing file, without links.
func RealPath(path string) (string, error) {
	path, err := Absolute(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// Reserved returns why the system gives the path another meaning than a file, or "".
func Reserved(string) string { return "" }

// StatPath describes the file that is now at the path at which this file was opened.
func StatPath(_ *os.File, path string) (fs.FileInfo, error) { return os.Stat(path) }
