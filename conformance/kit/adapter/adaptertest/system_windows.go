package adaptertest

import "golang.org/x/sys/windows"

// Segfault is how the kit describes the end of the stub "dies" at request 2.
const Segfault = "exited with status 0xC0000005 (access violation)"

// segfault exits with the code of a fault, because Go would handle a real one.
func segfault() { windows.ExitProcess(uint32(windows.STATUS_ACCESS_VIOLATION)) }
