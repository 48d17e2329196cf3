// Package handler has what brokers need to call the handlers of users.
package handler

import (
	"bytes"
	"fmt"
	"runtime"
)

// PanicText returns the text of a panic. fmt handles a String method that
// panics, but not one whose panic value also panics when printed.
func PanicText(cause any) (text string) {
	defer func() {
		if recover() != nil {
			text = fmt.Sprintf("panic: a %T, whose text panics", cause)
		}
	}()
	return fmt.Sprint("panic: ", cause)
}

// GoroutineID returns the number of the caller's goroutine, which no other goroutine ever has. It
// takes about a microsecond.
func GoroutineID() string {
	var trace [64]byte // begins with "goroutine 17 [running]:"
	return string(bytes.Fields(trace[:runtime.Stack(trace[:], false)])[1])
}

// OnStack reports whether the caller runs inside a handler, that is, whether the function
// that calls handlers is on the stack. Such a call must not wait for handlers, because it might
// wait for itself. The name of the function has its import path, for example
// "example.com/p.(*T).f".
func OnStack(function string) bool {
	pcs := make([]uintptr, 64)
	for skip := 2; ; skip += len(pcs) {
		n := runtime.Callers(skip, pcs)
		if n == 0 {
			return false
		}
		if contains(pcs[:n], function) {
			return true
		}
	}
}

func contains(pcs []uintptr, function string) bool {
	frames := runtime.CallersFrames(pcs)
	for {
		frame, more := frames.Next()
		if frame.Function == function {
			return true
		}
		if !more {
			return false
		}
	}
}
