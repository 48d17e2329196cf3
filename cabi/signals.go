package main

// #include "shim.h"
import "C"

import (
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// A signalCatcher stops the calls of eb_event_run at Ctrl-C or SIGTERM. The library catches these signals only while a
// run waits for its first signal or for the repeats of that signal. The handler is in C, and writes to a pipe, because
// it must not call Go.
type signalCatcher struct {
	mu     sync.Mutex                     // guards what follows, and the calls of C that begin and end the catching
	writer *os.File                       // of the pipe; nil before the first run, and never closed
	runs   map[*service.Run]chan struct{} // run => a channel with room for its signal
}

var signals = signalCatcher{runs: map[*service.Run]chan struct{}{}}

// How often a run checks that it has the signals.
const (
	signalCheck      = time.Second
	quickSignalCheck = 10 * time.Millisecond // at first, and while it waits to take SIGINT from system()
)

// open creates the pipe, unless it exists. It must succeed before catchDuring.
func (c *signalCatcher) open() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writer != nil {
		return nil
	}
	reader, writer, err := os.Pipe()
	if err != nil {
		return fmt.Errorf("%w: cannot wait for signals: %w", broker.ErrStorage, err)
	}
	c.writer = writer
	go func() {
		for {
			if _, err := reader.Read(make([]byte, 1)); err != nil {
				return
			}
			c.stopAll()
		}
	}()
	return nil
}

// catchDuring calls wait, and meanwhile stops the run at a signal. Call it on the thread that has called the library.
func (c *signalCatcher) catchDuring(run *service.Run, wait func()) {
	signalled := c.add(run)
	ended := make(chan struct{})
	isMain := C.shim_gets_signals() != 0
	thread := C.shim_thread()
	var all sync.WaitGroup
	all.Go(func() {
		wait()
		close(ended)
	})
	all.Go(func() {
		if awaitSignal(signalled, ended) {
			awaitRepeats(ended)
		}
		c.remove(run)
		if isMain {
			C.shim_end_sigint_watch(thread)
		}
	})
	if isMain {
		C.shim_watch_sigint()
	}
	all.Wait()
}

// awaitSignal reports whether a signal comes before the run ends. It warns once of each signal that cannot come.
func awaitSignal(signalled, ended <-chan struct{}) bool {
	unreported := map[C.int]string{C.SHIM_LACKS_SIGINT: "SIGINT", C.SHIM_LACKS_SIGTERM: "SIGTERM"}
	pause := quickSignalCheck
	for {
		select {
		case <-signalled:
			return true
		case <-ended:
			return len(signalled) > 0
		case <-time.After(pause):
		}
		flags := C.shim_check_signals()
		for flag, name := range unreported {
			if flags&flag != 0 {
				slog.Warn("run does not get a signal that other code handles or ignores", "signal", name)
				delete(unreported, flag)
			}
		}
		pause = signalCheck
		if flags&C.SHIM_CHECK_SOON != 0 {
			pause = quickSignalCheck
		}
	}
}

// awaitRepeats returns when a run that has just got a signal can give the signals back.
func awaitRepeats(ended <-chan struct{}) {
	over := time.After(service.SignalRepeat)
	time.Sleep(service.SignalLinger)
	select {
	case <-ended:
	case <-over:
	}
}

func (c *signalCatcher) add(run *service.Run) (signalled <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.runs[run] = make(chan struct{}, 1)
	C.shim_catch_signals(C.uintptr_t(c.writer.Fd()))
	return c.runs[run]
}

func (c *signalCatcher) remove(run *service.Run) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.runs, run)
	if len(c.runs) == 0 {
		C.shim_release_signals()
	}
}

func (c *signalCatcher) stopAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for run, signalled := range c.runs {
		if len(signalled) == 0 {
			signalled <- struct{}{}
		}
		run.Stop()
	}
}
