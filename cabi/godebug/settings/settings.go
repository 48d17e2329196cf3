// Package settings has the library's defaults of GODEBUG, for package godebug and for buildlib.
package settings

// Needed has two settings:
//
//   - asyncpreemptoff keeps Go from sending SIGURG to the threads that run Go code, which include the program's
//     threads. With it, a Python program hangs less often after a SIGTERM. But Python can still miss a signal that
//     comes just before its main thread sleeps, also without this library.
//   - gcshrinkstackoff keeps the room for signal handlers that shim_go_grow_stack has made. Without it, a handler
//     overwrites memory.
const Needed = "asyncpreemptoff=1,gcshrinkstackoff=1"
