//go:build !windows

package adapter_test

import (
	"os"
	"strconv"
	"strings"
	"syscall"
)

// noSuchProgram is a part of the error if the shell does not find the program.
const noSuchProgram = "exited with status 127 before its hello"

// ended reports whether a process has ended. In a container, it may remain as a zombie (state Z).
func ended(pid int) bool {
	stat, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	return syscall.Kill(pid, 0) != nil || strings.Contains(string(stat), ") Z ")
}
