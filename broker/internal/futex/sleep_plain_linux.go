//go:build eventbroker_nolinkname

package futex

import (
	"sync/atomic"
	"syscall"
	"unsafe"
)

// Sleep makes a call of futex that waits while the word has the value. This form uses only Go's public interface, and
// takes more CPU.
func Sleep(word *atomic.Uint32, operation uintptr, value uint32, timeout *syscall.Timespec) {
	_, _, _ = syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), operation, uintptr(value),
		uintptr(unsafe.Pointer(timeout)), 0, 0)
}
