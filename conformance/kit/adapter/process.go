package adapter

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// MaxLine is the longest line that an adapter may write, in bytes. The largest valid
// result of a poll has about 400 KiB.
const MaxLine = 64 << 20

// grace is the time limit for two things: for a process to end after it closed its output,
// and for its streams to end after the process. A busy machine may need a second.
var grace = 10 * time.Second // shorter in a test

// A Command says how to start an adapter.
type Command struct {
	Args []string
	Line string   // sh runs this line instead of Args, or cmd on Windows; "" for none
	Dir  string   // "" is the current one
	Env  []string // nil is the current one
}

func (c Command) String() string { return cmp.Or(c.Line, strings.Join(c.Args, " ")) }

// A process is a child process with its own process group. Only kill may be called from
// another goroutine.
type process struct {
	cmd    *exec.Cmd
	group  group
	folder string // see surface.FolderVariable
	stdin  *os.File
	stdout *os.File
	stderr *os.File
	lines  *textfile.Lines
	tail   *tail
	exited chan struct{} // closed after the child has ended
}

func start(c Command) (*process, error) {
	var cmd *exec.Cmd
	if c.Line != "" {
		cmd = shell(c.Line)
	} else {
		cmd = exec.Command(c.Args[0], c.Args[1:]...)
	}
	cmd.Dir, cmd.Env = c.Dir, c.Env
	p := &process{cmd: cmd, exited: make(chan struct{})}
	if err := p.spawn(); err != nil {
		return nil, &Break{Reason: fmt.Sprintf("cannot be started: %v", err)}
	}
	p.lines = linesOf(p.stdout)
	p.tail = drain(p.stderr)
	go p.reap()
	return p, nil
}

// spawn starts the child. It creates the pipes itself, because reads and writes need
// deadlines, which the pipes of exec.Cmd do not offer.
func (p *process) spawn() (err error) {
	if p.folder, err = nameFolder(); err != nil {
		return err
	}
	p.cmd.Env = append(p.cmd.Environ(), surface.FolderVariable+"="+p.folder)
	var near, far [3]*os.File
	defer func() { closeAll(far[:]) }()
	for i := range near {
		if near[i], far[i], err = pipe(i == 0); err != nil {
			closeAll(near[:])
			return err
		}
	}
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = far[0], far[1], far[2]
	if p.group, err = startGroup(p.cmd); err != nil {
		closeAll(near[:])
		return err
	}
	p.stdin, p.stdout, p.stderr = near[0], near[1], near[2]
	return nil
}

func closeAll(files []*os.File) {
	for _, f := range files {
		if f != nil {
			_ = f.Close()
		}
	}
}

// reap waits for the child, and then kills the rest of its group, which might hold the
// pipes open.
func (p *process) reap() {
	_ = p.cmd.Wait() // the state has all details
	p.group.kill()
	close(p.exited)
}

// kill kills the group, unless the child has ended: another process may have its number
// by then.
func (p *process) kill() {
	select {
	case <-p.exited:
	default:
		p.group.kill()
	}
}

// write writes a line.
func (p *process) write(line []byte, deadline time.Time) error {
	_ = p.stdin.SetWriteDeadline(deadline)
	_, err := p.stdin.Write(append(line, '\n'))
	return err
}

// read reads a line that is not blank, without its end. The error is io.EOF, perhaps after part of a
// line, or os.ErrDeadlineExceeded, or a Break if the line is longer than MaxLine or badly encoded.
func (p *process) read(deadline time.Time) ([]byte, error) {
	_ = p.stdout.SetReadDeadline(deadline)
	line, err := p.lines.Next()
	switch {
	case errors.Is(err, textfile.ErrLongLine):
		return nil, broken(line, "its response is too large: a line above %d MiB", MaxLine>>20)
	case errors.Is(err, textfile.ErrEncoding):
		return nil, broken(line, "its output begins as UTF-16, but does not go on so: write UTF-8")
	}
	return line, err
}

// linesOf returns the lines of an adapter. A CR inside an object is white space of JSON.
func linesOf(stdout io.Reader) *textfile.Lines {
	lines := textfile.NewLines(stdout, MaxLine)
	lines.Nesting = openBraces
	return lines
}

// openBraces returns how many more objects a piece of JSON opens than it closes. The piece begins
// outside a string, because a string cannot have a CR.
func openBraces(piece []byte) (open int) {
	quoted := false
	for i := 0; i < len(piece); i++ {
		switch c := piece[i]; {
		case c == '"':
			quoted = !quoted
		case c == '\\':
			i++
		case c == '{' && !quoted:
			open++
		case c == '}' && !quoted:
			open--
		}
	}
	return open
}

// end waits until the deadline, kills what still runs, and describes how the child
// ended. It may be called again.
func (p *process) end(deadline time.Time) (how string, err error) {
	select {
	case <-p.exited:
	case <-time.After(time.Until(deadline)):
		err = os.ErrDeadlineExceeded
		p.kill()
		<-p.exited
	}
	p.release()
	removeFolder(p.folder)
	return describe(p.cmd.ProcessState), err
}

// release closes the streams after the rest of standard error has been read. A process
// that left the group may keep it open, so there is a limit.
func (p *process) release() {
	_ = p.stderr.SetReadDeadline(time.Now().Add(grace))
	<-p.tail.done
	closeAll([]*os.File{p.stdin, p.stdout, p.stderr})
}
