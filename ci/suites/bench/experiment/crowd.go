package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
)

// A crowd has processes that send records of 100 bytes and processes that handle them, all with one file or one Redis.
//
// Each process is a side with the arguments QUEUE 1 PLACE ROLE:TOPIC. It prints its process id when it is ready,
// and ends as soon as its input is closed. Times are in nanoseconds, and points in time count from 1970. The roles are:
//
//	send    for each line FIRST PAUSE END, sends a record at FIRST and after each pause until END, and prints the count
//	serve   for each line, prints the delay of each record that it has handled since the last line
//
// Input and output are a socket with the descriptor 3. Python would take longer to start than to measure, so one side
// gets all ROLE:TOPIC, with their sockets from 3 on, and forks a process for each.
//
// A QUEUE is file or redis, with any of these ways:
//
//	+bykey     a group in order of keys with 6 partitions, instead of one in order of partitions with 16
//	+topics    a topic for each worker and its sender, instead of one for all
//	+nosync    a file whose sync is off, or Redis with appendfsync everysec instead of always
type crowd struct {
	senders, workers []*process
	commands         []*exec.Cmd
	stopPlace        func()
}

// A process belongs to a crowd. One socket is its input and its output.
type process struct {
	role   string // ROLE:TOPIC
	pid    int
	socket *os.File
	out    *bufio.Reader
}

// startCrowd returns when all processes are ready. If traced is not empty, strace records these system calls.
func startCrowd(path, language, queue string, senders, workers int, traced string) (*crowd, error) {
	command, err := programCommand("side", language)
	if err != nil {
		return nil, err
	}
	words := strings.Split(queue, "+")
	for _, way := range words[1:] {
		if !slices.Contains([]string{"bykey", "topics", "nosync"}, way) {
			return nil, fmt.Errorf("there is no queue %q", queue)
		}
	}
	place, stopPlace, err := startPlace(path, words)
	if err != nil {
		return nil, err
	}
	topics := 1
	if slices.Contains(words, "topics") {
		topics = workers
	}
	c := &crowd{stopPlace: stopPlace}
	c.senders = withRole("send", senders, topics)
	c.workers = withRole("serve", workers, topics)
	perCommand := 1
	if language == "python" {
		perCommand = senders + workers
	}
	for processes := range slices.Chunk(c.all(), perCommand) {
		words := slices.Concat(command, []string{queue, "1", place})
		if traced != "" {
			words = append(strace(traced+","+threadStart, path, len(c.commands)), words...)
		}
		if err := c.launch(words, processes); err != nil {
			return nil, errors.Join(err, c.stop())
		}
	}
	for _, p := range c.all() {
		if p.pid, err = p.readNumber(); err != nil {
			return nil, errors.Join(err, c.stop())
		}
	}
	return c, nil
}

func withRole(role string, count, topics int) (processes []*process) {
	for i := range count {
		processes = append(processes, &process{role: fmt.Sprint(role, ":", topic, i%topics)})
	}
	return processes
}

func (c *crowd) all() []*process { return slices.Concat(c.workers, c.senders) }

// launch starts the command that becomes these processes.
func (c *crowd) launch(command []string, processes []*process) error {
	cmd := exec.Command(command[0], command[1:]...)
	for _, p := range processes {
		ends, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
		if err != nil {
			return err
		}
		theirs := os.NewFile(uintptr(ends[1]), p.role)
		defer func() { _ = theirs.Close() }()
		if err := syscall.SetNonblock(ends[0], true); err != nil { // a deadline needs this
			return err
		}
		p.socket = os.NewFile(uintptr(ends[0]), p.role)
		p.out = bufio.NewReader(p.socket)
		cmd.Args = append(cmd.Args, p.role)
		cmd.ExtraFiles = append(cmd.ExtraFiles, theirs)
	}
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // so that stop can kill its children, too
	if err := cmd.Start(); err != nil {
		return err
	}
	c.commands = append(c.commands, cmd)
	return nil
}

// stop ends all processes, and kills each process that hangs.
func (c *crowd) stop() (err error) {
	defer c.stopPlace()
	for _, p := range c.all() {
		_ = p.socket.Close() // nil if the start has failed
	}
	deadline := time.Now().Add(10 * time.Second)
	for _, cmd := range c.commands {
		watchdog := time.AfterFunc(time.Until(deadline), func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) })
		err = errors.Join(err, cmd.Wait())
		watchdog.Stop()
	}
	return err
}

// cpuMeter measures all processes, including Redis's server.
func (c *crowd) cpuMeter() func() float64 {
	pids := childProcesses()
	for _, p := range c.all() {
		if !slices.Contains(pids, p.pid) { // it was forked, or runs under strace
			pids = append(pids, p.pid)
		}
	}
	return cpuMeter(pids)
}

// A flow has the records that a crowd has sent and handled in an interval.
type flow struct {
	began, ended time.Time
	delays       []float64 // from send to the handler, one for each record
}

// send makes the senders take turns, with this pause between two records. It returns when all records are handled.
func (c *crowd) send(pause, duration time.Duration) (flow, error) {
	began := time.Now().Add(scaled(20 * time.Millisecond)) // until all senders have read their line
	for i, p := range c.senders {
		first := began.Add(time.Duration(i) * pause)
		_, err := fmt.Fprintln(p.socket, first.UnixNano(), len(c.senders)*int(pause), began.Add(duration).UnixNano())
		if err != nil {
			return flow{}, err
		}
	}
	sent := 0
	for _, p := range c.senders {
		count, err := p.readNumber()
		if err != nil {
			return flow{}, err
		}
		sent += count
	}
	f, err := c.collect(sent, timeout)
	f.began = began
	return f, err
}

// collect asks the workers until they have handled as many records as were sent. It fails if they have handled more.
func (c *crowd) collect(sent int, limit time.Duration) (f flow, _ error) {
	for deadline := time.Now().Add(limit); ; time.Sleep(10 * time.Millisecond) {
		for _, p := range c.workers {
			if _, err := io.WriteString(p.socket, "\n"); err != nil {
				return f, err
			}
		}
		for _, p := range c.workers {
			delays, err := p.read()
			if err != nil {
				return f, err
			}
			f.delays = append(f.delays, delays...)
		}
		f.ended = time.Now()
		if len(f.delays) == sent {
			return f, nil
		}
		if len(f.delays) > sent || f.ended.After(deadline) {
			return f, fmt.Errorf("%d records were sent, but %d handled", sent, len(f.delays))
		}
	}
}

// read returns the numbers of the next line.
func (p *process) read() ([]float64, error) {
	if err := p.socket.SetReadDeadline(time.Now().Add(timeout)); err != nil {
		return nil, err
	}
	line, err := p.out.ReadString('\n')
	if err != nil {
		return nil, fmt.Errorf("read from %s: %w", p.role, err)
	}
	return parseNumbers(line)
}

func (p *process) readNumber() (int, error) {
	numbers, err := p.read()
	if err != nil {
		return 0, err
	}
	if len(numbers) != 1 {
		return 0, fmt.Errorf("%s has printed %v instead of one number", p.role, numbers)
	}
	return int(numbers[0]), nil
}
