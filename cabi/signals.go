package main

// #include "shim.h"
import "C"

import (
	"fmt"
	"os"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// A signalCatcher stops the calls of eb_event_run at Ctrl-C or SIGTERM. The library catches these signals only while a
// run has not got one. The handler is in C, and writes to a pipe, because it must not call Go.
type signalCatcher struct {
	mu     sync.Mutex            // guards what follows, and the calls of C
	writer *os.File              // of the pipe; nil before the first run, and never closed
	runs   map[*service.Run]bool // the runs that have not got a signal
}

var signals = signalCatcher{runs: map[*service.Run]bool{}}

// open creates the pipe, unless it exists. It must succeed before add.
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

func (c *signalCatcher) add(run *service.Run) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.runs[run] = true
	C.shim_catch_signals(C.uintptr_t(c.writer.Fd()))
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
	C.shim_release_signals() // a run may have begun since the signal, and it stops, too
	for run := range c.runs {
		run.Stop()
	}
	clear(c.runs)
}
