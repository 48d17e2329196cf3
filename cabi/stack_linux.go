package main

// #cgo LDFLAGS: -Wl,--wrap=pthread_create -Wl,--wrap=pthread_getattr_np -Wl,--wrap=pthread_setspecific
import "C"

// shim_go_grow_stack enlarges the stack of the calling thread's goroutine to 128 KB, so that it has room for the
// program's signal handlers; see shim_signals_linux.c. The stack keeps that size, because package godebug turns
// shrinking off.
//
// The argument is always false. The frame is reserved anyway, and takes no memory as long as nothing writes to it.
//
//export shim_go_grow_stack
func shim_go_grow_stack(writes bool) {
	if writes {
		var frame [100 << 10]byte
		keep(frame[:])
	}
}

// keep prevents the compiler from removing a variable.
//
//go:noinline
func keep([]byte) {}
