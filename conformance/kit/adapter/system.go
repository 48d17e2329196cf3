//go:build !windows

package adapter

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

// A group is the process group of a child. It has the same number as the child.
type group int

func startGroup(cmd *exec.Cmd) (group, error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	return group(cmd.Process.Pid), nil
}

func (g group) kill() { _ = syscall.Kill(-int(g), syscall.SIGKILL) }

// describe says how a process has ended.
func describe(state *os.ProcessState) string {
	status, ok := state.Sys().(syscall.WaitStatus)
	if ok && status.Signaled() {
		return fmt.Sprintf("killed by signal %d (%v)", int(status.Signal()), status.Signal())
	}
	return fmt.Sprintf("exited with status %d", state.ExitCode())
}

// tempRoot prefers a folder in memory, because each case on a file would otherwise wait for the disk several times.
func tempRoot() string {
	const inMemory = "/dev/shm"
	if os.Getenv("TMPDIR") == "" && unix.Access(inMemory, unix.W_OK) == nil {
		return inMemory
	}
	return os.TempDir()
}

// shell returns the command that runs a line in a shell.
func shell(line string) *exec.Cmd { return exec.Command("sh", "-c", line) }

// pipe returns our end of a new pipe, which has deadlines, and the end for a child.
func pipe(weWrite bool) (near, far *os.File, err error) {
	near, far, err = os.Pipe()
	if weWrite {
		near, far = far, near
	}
	return near, far, err
}
