package osfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"golang.org/x/sys/windows"
)

// RenamesOpenFiles reports whether a file can be renamed, replaced or removed while it is open.
const RenamesOpenFiles = false

var (
	inUseErrors  = []syscall.Errno{windows.ERROR_SHARING_VIOLATION, windows.ERROR_USER_MAPPED_FILE}
	noRoomErrors = []syscall.Errno{
		windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL, windows.ERROR_DISK_QUOTA_EXCEEDED,
		windows.ERROR_FILE_TOO_LARGE, windows.ERROR_FILE_SYSTEM_LIMITATION, syscall.ENOSPC,
	}
	wrongPathErrors = []syscall.Errno{
		windows.ERROR_FILE_NOT_FOUND, windows.ERROR_PATH_NOT_FOUND, windows.ERROR_ACCESS_DENIED,
		windows.ERROR_WRITE_PROTECT, windows.ERROR_INVALID_DRIVE, windows.ERROR_NOT_READY, windows.ERROR_INVALID_NAME,
		windows.ERROR_BAD_PATHNAME, windows.ERROR_FILENAME_EXCED_RANGE, windows.ERROR_DIRECTORY,
		windows.ERROR_CANT_RESOLVE_FILENAME, windows.ERROR_CANT_ACCESS_FILE, windows.ERROR_BAD_NETPATH,
		windows.ERROR_BAD_NET_NAME, windows.ERROR_NETWORK_ACCESS_DENIED,
		syscall.EISDIR, syscall.EINVAL, // Go's own errors for a folder and for a zero byte
	}
	unreadableErrors = []syscall.Errno{windows.ERROR_CRC, windows.ERROR_IO_DEVICE, windows.ERROR_DATA_CHECKSUM_ERROR}
)

// The prefixes of paths that Windows takes literally, and of devices.
const (
	literalPrefix = `\\?\`
	devicePrefix  = `\\.\`
)

// explainDenial returns a sharing violation if access was denied because the file is open. Windows reports an open
// target of a rename like a missing permission.
func explainDenial(err error, path string) error {
	if !errors.Is(err, windows.ERROR_ACCESS_DENIED) {
		return err
	}
	if info, statErr := os.Stat(path); statErr != nil || info.IsDir() || info.Mode().Perm()&0o200 == 0 {
		return err
	}
	handle, openErr := openHandle(path, windows.DELETE)
	if openErr == nil { // the permission is there, so the other program allows a deletion, or has just left
		_ = windows.CloseHandle(handle)
	} else if !InUse(openErr) {
		return err
	}
	return &fs.PathError{Op: "replace", Path: path, Err: windows.ERROR_SHARING_VIOLATION}
}

// openHandle opens an existing file or folder, without shutting out any other program.
func openHandle(path string, access uint32) (windows.Handle, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return 0, err
	}
	if !strings.HasPrefix(path, `\\`) {
		path = literalPrefix + path // lifts the limit of 260 characters
	}
	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		return 0, err
	}
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE | windows.FILE_SHARE_DELETE
	return windows.CreateFile(name, access, share, nil, windows.OPEN_EXISTING, windows.FILE_FLAG_BACKUP_SEMANTICS, 0)
}

// Sync is [os.File.Sync].
func Sync(file *os.File) error { return file.Sync() }

// syncFolder reports no error, because not every file system of Windows can do that, and not every user may.
func syncFolder(path string) error {
	if folder, err := openHandle(path, windows.FILE_APPEND_DATA); err == nil {
		_ = windows.FlushFileBuffers(folder)
		_ = windows.CloseHandle(folder)
	}
	return nil
}

// CopyOwner does nothing, because a new file inherits the permissions of its folder.
func CopyOwner(string, fs.FileInfo) {}

// Absolute returns a path that keeps its meaning when the process changes its folder.
func Absolute(path string) (string, error) { return filepath.Abs(path) }

// RealPath returns the absolute path of an existing file, without links, junctions, mapped drives and short names.
func RealPath(path string) (string, error) {
	handle, err := openHandle(path, 0)
	if err != nil {
		return "", &fs.PathError{Op: "open", Path: path, Err: err}
	}
	defer windows.CloseHandle(handle) //nolint:errcheck // nothing was written
	buffer := make([]uint16, windows.MAX_LONG_PATH)
	size, err := windows.GetFinalPathNameByHandle(handle, &buffer[0], windows.MAX_LONG_PATH, 0)
	if err != nil || size >= windows.MAX_LONG_PATH { // some RAM disks have no such names
		return filepath.Abs(path)
	}
	literal := windows.UTF16ToString(buffer[:size])
	plain := strings.TrimPrefix(strings.Replace(literal, literalPrefix+`UNC\`, `\\`, 1), literalPrefix)
	if same, _ := filepath.Abs(plain); same != plain { // for example, the name ends with a dot
		return literal, nil
	}
	return plain, nil
}

// Reserved returns why the system gives the path another meaning than a file, or "".
func Reserved(path string) string {
	full, _ := filepath.Abs(path) // turns NUL into \\.\NUL
	volume := filepath.VolumeName(full)
	switch {
	case strings.HasPrefix(full, devicePrefix) && (full == volume || strings.EqualFold(volume, devicePrefix+"pipe")):
		return "is the name of a device"
	case strings.Contains(full[len(volume):], ":"):
		return "has a colon, which names a hidden stream of another file"
	}
	return ""
}

// NetworkShare reports whether the path is on another machine. The file need not exist.
func NetworkShare(path string) bool {
	if isRemote(path) { // without a wait for that machine
		return true
	}
	if Reserved(path) != "" { // to open a device may have an effect
		return false
	}
	resolved, err := RealPath(path)
	if err != nil {
		resolved, err = RealPath(filepath.Dir(path))
	}
	return err == nil && isRemote(resolved)
}

// isRemote reports whether the path begins with the name of a server or with a mapped drive.
func isRemote(path string) bool {
	path, _ = filepath.Abs(path)
	if strings.HasPrefix(path, literalPrefix) || strings.HasPrefix(path, devicePrefix) {
		path = path[len(literalPrefix):]
	}
	if strings.HasPrefix(path, `\\`) || strings.HasPrefix(strings.ToUpper(path), `UNC\`) {
		return true
	}
	drive := filepath.VolumeName(path)
	root, err := windows.UTF16PtrFromString(drive + `\`)
	return drive != "" && err == nil && windows.GetDriveType(root) == windows.DRIVE_REMOTE
}

// StatPath asks the handle, because Windows lets no program rename, replace or delete the file while it is open.
func StatPath(file *os.File, _ string) (fs.FileInfo, error) { return file.Stat() }
