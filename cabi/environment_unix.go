//go:build unix

package main

// #ifdef __APPLE__
// #include <crt_externs.h>
// static char **environment(void) { return *_NSGetEnviron(); }
// #else
// extern char **environ;
// static char **environment(void) { return environ; }
// #endif
import "C"

import (
	"os"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

var (
	startEnvironment = os.Environ()
	refreshing       sync.Mutex
)

// os.Setenv and os.Unsetenv pass each change on to C through these, unless they are nil. Go keeps both names for
// linkname.
var (
	//go:linkname setInC runtime._cgo_setenv
	setInC unsafe.Pointer
	//go:linkname unsetInC runtime._cgo_unsetenv
	unsetInC unsafe.Pointer
)

// The environment belongs to the program, whose other threads may be using it.
func init() { setInC, unsetInC = nil, nil }

// refreshEnvironment updates Go's copy of the environment, which is from the start of the process. A variable that the
// program has removed has its value from the start, because the program may only be hiding a password.
func refreshEnvironment() {
	refreshing.Lock()
	defer refreshing.Unlock()
	wanted := byName(slices.Concat(programsEnvironment(), startEnvironment))
	for name := range byName(os.Environ()) {
		if _, stays := wanted[name]; !stays {
			_ = os.Unsetenv(name) // never fails
		}
	}
	for name, value := range wanted {
		if old, exists := os.LookupEnv(name); !exists || old != value {
			_ = os.Setenv(name, value) // refuses only an empty name
		}
	}
}

func programsEnvironment() []string {
	var entries []string
	// The pointers are copied first, because setenv on another thread may free their array, but frees no text.
	texts := make([]*C.char, 0, 256)
	for next := C.environment(); next != nil && *next != nil; {
		texts = append(texts, *next)
		next = (**C.char)(unsafe.Add(unsafe.Pointer(next), unsafe.Sizeof(*next)))
	}
	for _, text := range texts {
		entries = append(entries, C.GoString(text))
	}
	return entries
}

// byName maps names to values. The first entry of a name wins, as in getenv.
func byName(entries []string) map[string]string {
	values := map[string]string{}
	for _, entry := range slices.Backward(entries) {
		if name, value, ok := strings.Cut(entry, "="); ok {
			values[name] = value
		}
	}
	return values
}
