//go:build !eventbroker_nolinkname

package futex

import (
	"sync/atomic"
	"syscall"
	"unsafe"
)

// Sleep makes a call of futex that waits while the word has the value. It gives up its processor before the system
// call. After [syscall.Syscall6], Go's monitor thread would have to take the processor away, and other threads would
// wait for that. The stack must not grow until exitsyscall.
//
//go:nosplit
//go:norace
func Sleep(word *atomic.Uint32, operation uintptr, value uint32, timeout *syscall.Timespec) {
	entersyscallblock()
	_, _, _ = syscall.RawSyscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), operation, uintptr(value),
		uintptr(unsafe.Pointer(timeout)), 0, 0)
	exitsyscall()
}

// Go's runtime keeps these two functions for other packages; see go.dev/issue/67401. If a later version drops them,
// the build tag eventbroker_nolinkname is the remedy.

//go:linkname entersyscallblock runtime.entersyscallblock
func entersyscallblock()

//go:linkname exitsyscall runtime.exitsyscall
func exitsyscall()
