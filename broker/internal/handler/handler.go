// Package handler has what brokers need to call the handlers of users.
package handler

import (
	"bytes"
	"fmt"
	"runtime"
	"strconv"
)

// Text returns the text of a user's value. fmt handles a String method that
// panics, but not one whose panic value also panics when printed.
func Text(value any) (text string) {
	defer func() {
		if recover() != nil {
			text = fmt.Sprintf("a %T, whose text panics", value)
		}
	}()
	return fmt.Sprint(value)
}

// PanicText returns the text of a panic.
func PanicText(cause any) string { return "panic: " + Text(cause) }

// GoroutineID returns the number of the caller's goroutine, which no other goroutine ever has. It
// takes about a microsecond.
func GoroutineID() uint64 {
	var trace [64]byte // begins with "goroutine 17 [running]:"
	id, _ := strconv.ParseUint(string(bytes.Fields(trace[:runtime.Stack(trace[:], false)])[1]), 10, 64)
	return id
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
