//go:build !windows

package adaptertest

import "syscall"

// Segfault is how the kit describes the end of the stub "dies" at request 2.
const Segfault = "killed by signal 11 (segmentation fault)"

// segfault replaces this process with sh, because Go would handle the signal.
func segfault() {
	panic(syscall.Exec("/bin/sh", []string{"sh", "-c", "kill -SEGV $$"}, nil))
}
