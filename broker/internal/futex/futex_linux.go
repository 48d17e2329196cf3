package futex

import (
	"syscall"
	"time"
	"unsafe"
)

// Supported reports whether this system has futexes.
const Supported = true

const waitPrivate, wakePrivate = 128, 129

// Wait waits until the flag is set, and clears it. It also returns after the limit, or after a signal.
func (f *Flag) Wait(limit time.Duration) {
	if f.state.CompareAndSwap(unset, awaited) {
		timeout := syscall.NsecToTimespec(int64(min(limit, longest)))
		_, _, _ = syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&f.state)), waitPrivate, awaited, uintptr(unsafe.Pointer(&timeout)), 0, 0)
	}
	f.state.Store(unset)
}

// Set sets the flag. It never blocks.
func (f *Flag) Set() {
	if f.state.Swap(set) == awaited {
		_, _, _ = syscall.RawSyscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&f.state)), wakePrivate, 1)
	}
}

// Values of Flag.state.
const unset, awaited, set = 0, 1, 2

// longest keeps a limit within the seconds that a system with 32 bits can count.
const longest = 365 * 24 * time.Hour
