package disk

import (
	"os"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// errLocked is the error of lockFile if another handle has the lock.
const errLocked = windows.ERROR_LOCK_VIOLATION

// lockedByte returns the position of the lock, 2^61-1. A lock of Windows forbids reads and writes, so it lies far
// behind the end of the file. An event broker locks the same byte of its file.
func lockedByte() *windows.Overlapped {
	return &windows.Overlapped{Offset: 1<<32 - 1, OffsetHigh: 1<<29 - 1}
}

func handle(file *os.File) windows.Handle { return windows.Handle(file.Fd()) }

func lockFile(file *os.File) error {
	const flags = windows.LOCKFILE_EXCLUSIVE_LOCK | windows.LOCKFILE_FAIL_IMMEDIATELY
	return windows.LockFileEx(handle(file), flags, 0, 1, 0, lockedByte())
}

func unlockFile(file *os.File) error {
	return windows.UnlockFileEx(handle(file), 0, 1, 0, lockedByte())
}

// resolve sets the paths of the open file.
func (l *lock) resolve(path string) (err error) {
	l.path = path
	if l.absolute, err = osfile.RealPath(path); err != nil {
		return openError(path, err)
	}
	return nil
}

// checkLocal fails if the path is on a network share, whose locks and syncs are not reliable.
func checkLocal(path string) error {
	if path != "" && osfile.NetworkShare(path) {
		return osfile.InvalidPath(path, "is on a network share; use a local disk")
	}
	return nil
}

// sizeOnDisk returns the size of the file without its holes.
func (l *lock) sizeOnDisk() int64 {
	var info struct{ allocated, _, _ int64 } // FILE_STANDARD_INFO
	err := windows.GetFileInformationByHandleEx(handle(l.file), windows.FileStandardInfo,
		(*byte)(unsafe.Pointer(&info)), uint32(unsafe.Sizeof(info)))
	attributes := l.info.Sys().(*syscall.Win32FileAttributeData).FileAttributes
	if err != nil || attributes&windows.FILE_ATTRIBUTE_REPARSE_POINT != 0 { // deduplicated data lies elsewhere
		return l.info.Size()
	}
	return info.allocated
}

// copyPermissions gives a new file the access list of the locked one, as far as the process may.
func (l *lock) copyPermissions(to *os.File) {
	const access = windows.DACL_SECURITY_INFORMATION
	descriptor, err := windows.GetSecurityInfo(handle(l.file), windows.SE_FILE_OBJECT, access)
	if err != nil {
		return
	}
	list, _, err := descriptor.DACL()
	if err != nil {
		return
	}
	what := windows.SECURITY_INFORMATION(access)
	if control, _, _ := descriptor.Control(); control&windows.SE_DACL_PROTECTED != 0 {
		what |= windows.PROTECTED_DACL_SECURITY_INFORMATION // it inherits nothing from the folder
	}
	_ = windows.SetNamedSecurityInfo(to.Name(), windows.SE_FILE_OBJECT, what, nil, nil, list, nil)
}

// moveIn replaces the locked file with the file of this name. It releases the lock first, because Windows replaces no
// open file. For the same reason it fails while a broker has the file open.
func (l *lock) moveIn(name string) error {
	l.release()
	return osfile.Retry(func() error { return osfile.Rename(name, l.absolute) })
}

// remove releases the lock and removes the file, unless another process has filled it meanwhile.
func (l *lock) remove() error {
	l.release()
	if info, err := os.Stat(l.absolute); err != nil || info.Size() > 0 {
		return err
	}
	return os.Remove(l.absolute)
}
