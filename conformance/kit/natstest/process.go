package natstest

import (
	"os"
	"os/exec"
	"runtime"
)

// A Process is a child process. On Linux and Windows it never outlives its parent, even if the parent is
// killed. One goroutine at a time may use it.
type Process struct {
	Args []string // the program and its arguments
	Log  string   // the file to which its output is appended

	cmd    *exec.Cmd
	exited chan struct{}
}

// Start starts the process, or starts it again after Kill. It does not wait until the
// process is ready; for servers, [Cluster.Ready] does.
func (p *Process) Start() error {
	log, err := os.OpenFile(p.Log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer func() { _ = log.Close() }()
	cmd, started, exited := exec.Command(p.Args[0], p.Args[1:]...), make(chan error), make(chan struct{})
	cmd.Stdout, cmd.Stderr = log, log
	p.cmd, p.exited = cmd, exited
	go func() {
		defer close(exited)
		runtime.LockOSThread() // Linux kills the child when the thread that started it ends
		defer runtime.UnlockOSThread()
		started <- start(cmd)
		_ = cmd.Wait()
	}()
	return <-started
}

// Running reports whether the process has started and not ended.
func (p *Process) Running() bool {
	select {
	case <-p.exited:
		return false
	default:
		return p.cmd != nil && p.cmd.Process != nil
	}
}

// Kill kills the process if it is running, and waits for its end.
func (p *Process) Kill() {
	if p.Running() {
		_ = p.cmd.Process.Kill()
		<-p.exited
	}
}

// Terminate sends SIGTERM, or Ctrl-Break on Windows, and does not wait.
func (p *Process) Terminate() error { return terminate(p.cmd.Process) }

// ExitCode waits for the end of the process, and returns -1 if a signal has ended it.
func (p *Process) ExitCode() int {
	<-p.exited
	return p.cmd.ProcessState.ExitCode()
}

// Pause stops the process until Resume. Its connections stay open.
func (p *Process) Pause() error { return pause(p.cmd.Process) }

// Resume continues the process after Pause.
func (p *Process) Resume() error { return resume(p.cmd.Process) }

// Output returns the end of the log.
func (p *Process) Output() string {
	text := p.WholeOutput()
	return text[max(0, len(text)-4096):]
}

// WholeOutput returns the log of all starts of the process.
func (p *Process) WholeOutput() string {
	text, _ := os.ReadFile(p.Log)
	return string(text)
}
