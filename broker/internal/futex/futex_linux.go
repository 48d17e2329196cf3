package futex

import (
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

// Supported reports whether this system has futexes.
const Supported = true

// A Flag is set by any thread, and awaited by a single thread. The zero value is not set.
type Flag struct{ state atomic.Uint32 }

// Operations of the system call futex.
const (
	waitPrivate = 128
	wakePrivate = 129
)

// Wait waits until the flag is set, and clears it. It also returns after the limit, or after a signal.
func (f *Flag) Wait(limit time.Duration) {
	if f.state.CompareAndSwap(unset, awaited) {
		timeout := syscall.NsecToTimespec(int64(min(limit, longest)))
		Sleep(&f.state, waitPrivate, awaited, &timeout)
	}
	f.state.Store(unset)
}

// Set sets the flag. It never blocks.
func (f *Flag) Set() {
	if f.state.Swap(set) == awaited {
		_, _, _ = syscall.RawSyscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&f.state)), wakePrivate, 1)
	}
}

func wait(word *atomic.Uint32, value uint32) {
	_, _, _ = syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), waitPrivate, uintptr(value), 0, 0, 0)
}

// wakeOne lets other threads take its processor, because the woken thread often preempts the caller.
func wakeOne(word *atomic.Uint32) {
	_, _, _ = syscall.Syscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), wakePrivate, 1)
}

// Values of Flag.state.
const (
	unset   = 0
	awaited = 1
	set     = 2
)

// longest keeps a limit within the seconds that a system with 32 bits can count.
const longest = 365 * 24 * time.Hour
