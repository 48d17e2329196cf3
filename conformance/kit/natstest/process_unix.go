//go:build unix

package natstest

import (
	"os"
	"os/exec"
	"syscall"
)

// listensBesideConnection is whether a server can listen on a port that a connection still has.
const listensBesideConnection = true

func start(cmd *exec.Cmd) error {
	cmd.SysProcAttr = dieWithParent
	return cmd.Start()
}

func terminate(p *os.Process) error { return p.Signal(syscall.SIGTERM) }

func pause(p *os.Process) error { return p.Signal(syscall.SIGSTOP) }

func resume(p *os.Process) error { return p.Signal(syscall.SIGCONT) }
