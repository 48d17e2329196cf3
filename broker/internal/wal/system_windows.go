package wal

import (
	"errors"
	"io"
	"os"

	"golang.org/x/sys/windows"
)

// At returns an offset in the form that Windows takes.
func At(offset int64) *windows.Overlapped {
	return &windows.Overlapped{Offset: uint32(offset), OffsetHigh: uint32(offset >> 32)}
}

// A TwoHandleFile syncs through a second handle. Windows runs the calls of one handle in turn, so a sync would
// otherwise hold up all writes and locks.
type TwoHandleFile struct {
	*os.File
	Second *os.File
}

// Sync implements [Device].
func (f TwoHandleFile) Sync() error { return f.Second.Sync() }

// ReadAt needs one system call. Package os needs three, because it restores the file's position.
func (f TwoHandleFile) ReadAt(data []byte, offset int64) (int, error) {
	var count uint32
	err := windows.ReadFile(windows.Handle(f.Fd()), data, &count, At(offset))
	if errors.Is(err, windows.ERROR_HANDLE_EOF) || (err == nil && int(count) < len(data)) {
		err = io.EOF
	}
	return int(count), err
}

// WriteAt needs one system call, like ReadAt.
func (f TwoHandleFile) WriteAt(data []byte, offset int64) (int, error) {
	var count uint32
	err := windows.WriteFile(windows.Handle(f.Fd()), data, &count, At(offset))
	if err == nil && int(count) < len(data) {
		return f.File.WriteAt(data, offset) // writes the rest, or tells why it cannot
	}
	return int(count), err
}

var reOpenFile = windows.NewLazySystemDLL("kernel32.dll").NewProc("ReOpenFile")

// OpenDevice returns the device of a file that is written during its syncs.
func OpenDevice(file *os.File) (Device, error) {
	const share = windows.FILE_SHARE_READ | windows.FILE_SHARE_WRITE
	second, _, err := reOpenFile.Call(file.Fd(), windows.GENERIC_WRITE, share, 0)
	if windows.Handle(second) == windows.InvalidHandle {
		return nil, err
	}
	return TwoHandleFile{file, os.NewFile(second, file.Name())}, nil
}

// CloseDevice frees the result of [OpenDevice], and leaves the file open.
func CloseDevice(d Device) {
	if f, ok := d.(TwoHandleFile); ok {
		_ = f.Second.Close()
	}
}
