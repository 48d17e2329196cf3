//go:build unix

package main

/*
#include <stdlib.h>
#include <unistd.h>
#ifdef __APPLE__
#include <crt_externs.h>
#define environ (*_NSGetEnviron())
#else
extern char **environ;
#endif

// Returns a copy of the array environ, or NULL without memory. setenv on another thread frees no text, but may move the
// array, and the old one then has garbage.
static char **copy_environ(size_t *count) {
    char **copy = NULL;
    for (size_t room = 256;; room += room / 2) {
        free(copy);
        if ((copy = malloc(room * sizeof *copy)) == NULL)
            return NULL;
        char **const array = __atomic_load_n(&environ, __ATOMIC_SEQ_CST);
        size_t n = 0;
        while (array != NULL && n < room && (copy[n] = __atomic_load_n(&array[n], __ATOMIC_SEQ_CST)) != NULL)
            n++;
        *count = n;
        usleep(200); // setenv frees the old array before it changes environ
        if (n < room && __atomic_load_n(&environ, __ATOMIC_SEQ_CST) == array)
            return copy;
    }
}
*/
import "C"

import (
	"os"
	"slices"
	"strings"
	"sync"
	"unsafe"
)

var refreshing sync.Mutex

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

// refreshEnvironment updates Go's copy of the environment.
func refreshEnvironment() {
	refreshing.Lock()
	defer refreshing.Unlock()
	wanted := byName(programsEnvironment())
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
	var count C.size_t
	texts := C.copy_environ(&count)
	if texts == nil {
		panic("no memory for a copy of the environment")
	}
	defer C.free(unsafe.Pointer(texts))
	var entries []string
	for _, text := range unsafe.Slice(texts, count) {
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
