package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"context"
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
)

// logQueueSize is the number of entries that can wait. It exceeds what a loop may log at once (SV-32).
// eventbroker.h has that number, too.
const logQueueSize = 4096

// A logQueue holds the entries that no call has an eb_log for, until a thread of the program takes them.
type logQueue struct {
	mu      sync.Mutex // guards all fields
	isOpen  bool       // it has begun, and has not ended
	lines   []logLine
	first   int64               // the number of lines[0]; lines are counted from 0
	logging map[C.int64_t]int64 // thread => the number of the line that it has taken and is logging
	changed chan struct{}       // closed to wake the threads in await; nil if none wait
}

var processLog = logQueue{logging: map[C.int64_t]int64{}}

//export shim_go_next_log
func shim_go_next_log(timeout C.int64_t, log *C.eb_log) (result C.int64_t) {
	defer recoverPanic(&result)
	n, err := within(context.Background(), "timeout", timeout, func(ctx context.Context) (int64, error) {
		thread := C.shim_pubsub_thread()
		processLog.finishLine(thread)
		switch {
		case log == nil:
			processLog.end()
			return -1, nil
		// A call that waits never begins the queue, because its thread must notice that another thread has ended it.
		case timeout == 0 && processLog.begin():
			return 0, nil
		}
		return processLog.take(ctx, thread, log), nil
	})
	if err != nil {
		return report(err)
	}
	return C.int64_t(n)
}

//export shim_go_write_log
func shim_go_write_log(entry *C.eb_log, timeout C.int64_t) (result C.int64_t) {
	defer recoverPanic(&result)
	n, err := within(context.Background(), "timeout", timeout, func(ctx context.Context) (int64, error) {
		if entry != nil && entry.level != C.EB_LOG_NONE {
			line, err := readLogLine(entry)
			if err != nil {
				return 0, err
			}
			processLog.add(line)
		}
		return boolResult(processLog.awaitLogged(ctx, C.shim_pubsub_thread()), nil)
	})
	if err != nil {
		return report(err)
	}
	return C.int64_t(n)
}

func readLogLine(entry *C.eb_log) (logLine, error) {
	level, length := entry.level, int(entry.len)
	err := cmp.Or(broker.CheckRange("level", int(level), C.EB_LOG_NONE, C.EB_LOG_NO_STACK),
		broker.CheckRange("len", length, 0, C.EB_LOG_SIZE-1))
	if err != nil {
		return logLine{}, err
	}
	return logLine{level, string(unsafe.Slice((*byte)(unsafe.Pointer(&entry.text)), length))}, nil
}

// begin reports whether it has opened the queue.
func (q *logQueue) begin() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	wasOpen := q.isOpen
	q.isOpen = true
	if !wasOpen {
		clear(q.logging) // a thread of the last queue may have ended with its line
	}
	return !wasOpen
}

// end makes the waiting lines and all later ones go to standard error.
func (q *logQueue) end() {
	q.mu.Lock()
	q.isOpen = false
	q.mu.Unlock()
	q.print()
}

// print writes the waiting lines to standard error.
func (q *logQueue) print() {
	q.mu.Lock()
	lines := q.lines
	q.lines = nil
	q.first += int64(len(lines))
	q.wake()
	q.mu.Unlock()
	for _, line := range lines {
		line.print()
	}
}

// add writes the line to standard error if the queue is not open or has no room. It never waits for the program,
// because the caller may hold the lock of a file.
func (q *logQueue) add(line logLine) {
	q.mu.Lock()
	fits := q.isOpen && len(q.lines) < logQueueSize
	if fits {
		q.lines = append(q.lines, line)
		q.wake()
	}
	q.mu.Unlock()
	if !fits {
		line.print()
	}
}

// take gives the next line to the thread, and returns the result of eb_next_log.
func (q *logQueue) take(ctx context.Context, thread C.int64_t, log *C.eb_log) int64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !q.await(ctx, func() bool { return !q.isOpen || len(q.lines) > 0 }) {
		return 0
	}
	if !q.isOpen {
		return -1
	}
	q.lines[0].copyTo(log)
	q.logging[thread] = q.first
	q.lines = q.lines[1:]
	q.first++
	return 1
}

// finishLine records that the thread has logged the line that it took last.
func (q *logQueue) finishLine(thread C.int64_t) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.logging, thread)
	q.wake()
}

// awaitLogged reports whether the lines that the queue has got so far are logged before ctx ends.
func (q *logQueue) awaitLogged(ctx context.Context, thread C.int64_t) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if _, isLogging := q.logging[thread]; isLogging { // the program's logger has called, and would wait for itself
		return true
	}
	end := q.first + int64(len(q.lines))
	return q.await(ctx, func() bool {
		oldest := q.first
		for _, number := range q.logging {
			oldest = min(oldest, number)
		}
		return oldest >= end
	})
}

// await reports whether the condition holds before ctx ends. The caller holds the lock.
func (q *logQueue) await(ctx context.Context, holds func() bool) bool {
	for !holds() {
		if ctx.Err() != nil {
			return false
		}
		if q.changed == nil {
			q.changed = make(chan struct{})
		}
		changed := q.changed
		q.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		q.mu.Lock()
	}
	return true
}

// wake wakes the threads in await. The caller holds the lock.
func (q *logQueue) wake() {
	if q.changed != nil {
		close(q.changed)
		q.changed = nil
	}
}
