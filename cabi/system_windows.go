package main

import (
	"os"
	"syscall"

	"github.com/eventbroker/eventbroker/broker"
)

// maxPath is the length in bytes of the longest path: 32,767 characters of UTF-16, each with up to 3 bytes in UTF-8.
const maxPath = 3 * 32767

// refreshEnvironment does nothing, because on Windows Go keeps no copy of the environment.
func refreshEnvironment() {}

// writeStandardError avoids os.Stderr. If the program has redirected its standard error, that handle is closed, and
// its number may belong to another file. Only a console gets an os.File, which converts UTF-8: closing one for a pipe
// would cancel the writes of other threads.
func writeStandardError(text string) {
	handle, err := syscall.GetStdHandle(syscall.STD_ERROR_HANDLE)
	if err != nil {
		return
	}
	if syscall.GetConsoleMode(handle, new(uint32)) != nil {
		_, _ = syscall.Write(handle, []byte(text))
		return
	}
	process, _ := syscall.GetCurrentProcess()
	if syscall.DuplicateHandle(process, handle, process, &handle, 0, false, syscall.DUPLICATE_SAME_ACCESS) != nil {
		return
	}
	file := os.NewFile(uintptr(handle), "standard error")
	_, _ = file.WriteString(text)
	_ = file.Close()
}

// signalThrough refuses every descriptor, because each C runtime on Windows has its own.
func signalThrough(int64) (func(), error) {
	return nil, &broker.ArgumentError{Argument: "fd", Reason: "must be EB_EVENT_NO_DESCRIPTOR on Windows"}
}
