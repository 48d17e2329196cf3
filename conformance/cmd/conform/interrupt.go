package main

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// A shell's exit codes for a program that a signal has ended.
const (
	exitInterrupted = 130
	exitClosedPipe  = 141
)

// timeToEnd limits the time after a signal. A command may be blocked, for example in reading a named pipe, and a
// closed terminal sends no second signal.
const timeToEnd = 10 * time.Second

// interruptible returns a context that a signal or a closed pipe cancels, and the program's output streams. Without
// it, the program would end at once. Adapters would then keep running, because each has its own process group.
func interruptible() (ctx context.Context, stdout, stderr io.Writer) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	context.AfterFunc(ctx, func() {
		time.AfterFunc(time.Second, stop) // a later Ctrl-C ends the program at once
		time.AfterFunc(timeToEnd, func() { os.Exit(exitInterrupted) })
	})

	// SIGPIPE must not cancel, because a write to a crashed adapter raises it, too. It must not be ignored either,
	// because adapters would inherit that.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	ctx, cancel := context.WithCancelCause(ctx)
	watch := func(file *os.File) io.Writer {
		if isTerminal(file) {
			return file
		}
		return watchedPipe{file, cancel}
	}
	return ctx, watch(os.Stdout), watch(os.Stderr)
}

// A watchedPipe cancels the command with EPIPE if a write finds the reader gone.
type watchedPipe struct {
	file   *os.File
	cancel context.CancelCauseFunc
}

func (p watchedPipe) Write(data []byte) (int, error) {
	n, err := p.file.Write(data)
	if errors.Is(err, syscall.EPIPE) {
		p.cancel(syscall.EPIPE)
	}
	return n, err
}
