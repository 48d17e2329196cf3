package stopwatch

import (
	"sync"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	kernel32         = windows.NewLazySystemDLL("kernel32.dll")
	counter          = kernel32.NewProc("QueryPerformanceCounter")
	counterFrequency = sync.OnceValue(func() int64 { return askCounter(kernel32.NewProc("QueryPerformanceFrequency")) })
)

// Now returns the time since a fixed instant. The clock of package time moves only in steps of up to 16 ms.
func Now() time.Duration {
	seconds := float64(askCounter(counter)) / float64(counterFrequency())
	return time.Duration(seconds * float64(time.Second))
}

func askCounter(function *windows.LazyProc) (value int64) {
	_, _, _ = syscall.SyscallN(function.Addr(), uintptr(unsafe.Pointer(&value))) // neither function can fail
	return value
}
