// Package godebug adapts Go's runtime to the signals of the program that loads the library. Importing it sets two
// defaults of GODEBUG:
//
//   - asyncpreemptoff keeps Go from sending SIGURG to the threads that run Go code, which include the program's
//     threads. With it, a Python program hangs less often after a SIGTERM. But Python can still miss a signal that
//     comes just before its main thread sleeps, also without this library.
//   - gcshrinkstackoff keeps the room for signal handlers that shim_go_grow_stack has made. Without it, a handler
//     overwrites memory.
//
// They are in the source, so that a plain `go build -buildmode=c-shared` has them, too. Go refuses both in //go:debug,
// and may overwrite a variable with //go:linkname. So godebug.s defines the runtime's variable. A package with cgo
// cannot have such a file.
package godebug
