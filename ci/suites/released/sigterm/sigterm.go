// Package sigterm helps to stop the programs of pages.
package sigterm

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"syscall"
	"time"
)

var caughtSignals = regexp.MustCompile(`SigCgt:\s*(\w+)`)

// AwaitHandler waits until the process catches SIGTERM, because a service may print before its program has called run.
// It gives up if the process has ended, or after a minute.
func AwaitHandler(pid int) {
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(time.Millisecond) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		found := caughtSignals.FindSubmatch(status)
		if found == nil {
			return
		}
		if mask, _ := strconv.ParseUint(string(found[1]), 16, 64); mask&(1<<(syscall.SIGTERM-1)) != 0 {
			return
		}
	}
}
