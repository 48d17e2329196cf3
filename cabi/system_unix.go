//go:build unix

package main

// #include <limits.h>
// #include "shim_unix.h"
import "C"

import (
	"encoding/binary"
	"math"
	"sync"
	"syscall"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"golang.org/x/sys/unix"
)

// maxPath is the length in bytes of the longest path.
const maxPath = C.PATH_MAX - 1

func init() {
	disk.OnLock = closeInChildren
	file.OnLock = closeInChildren
	private.ExpectThreads()
}

// closeInChildren makes forked children close the descriptor while it holds a lock.
func closeInChildren(descriptor uintptr, held bool) {
	if held {
		C.shim_hold(C.int(descriptor))
	} else {
		C.shim_release(C.int(descriptor))
	}
}

// writeStandardError survives a broken pipe. So it avoids os.Stderr, and the caller's thread, where SIGPIPE has the
// action that the program has chosen. On Linux, the threads of Go block that signal.
func writeStandardError(text string) {
	var write sync.WaitGroup
	write.Go(func() { _, _ = syscall.Write(syscall.Stderr, []byte(text)) })
	write.Wait()
}

// signalThrough returns a function that makes an eventfd or a pipe readable.
func signalThrough(fd int64) (func(), error) {
	flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFL, 0)
	switch {
	case err != nil || fd < 0 || fd > math.MaxInt32: // the system ignores the upper bits
		return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not an open file descriptor"}
	case flags&unix.O_ACCMODE == unix.O_RDONLY:
		return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not open for writing"}
	case flags&unix.O_NONBLOCK == 0:
		return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not set to O_NONBLOCK"}
	}
	one := binary.NativeEndian.AppendUint64(nil, 1)
	return func() { _, _ = syscall.Write(int(fd), one) }, nil // if a pipe is full, it is readable anyway
}
