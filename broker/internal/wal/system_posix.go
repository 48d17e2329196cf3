//go:build !windows

package wal

import "os"

// OpenDevice returns the device of a file that is written during its syncs.
func OpenDevice(file *os.File) (Device, error) { return DataFile{file}, nil }

// CloseDevice frees the result of [OpenDevice], and leaves the file open.
func CloseDevice(Device) {}
