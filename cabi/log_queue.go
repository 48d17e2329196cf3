package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A logLine is a log entry that waits for eb_next_log.
type logLine struct {
	level slog.Level
	text  string
}

// A logQueue holds the entries of one broker that no call has an eb_log for. It outlives the handle of the broker,
// because closing logs, too. logQueues.mu guards its fields.
type logQueue struct {
	lines    []logLine
	hasEnded bool          // it takes no more lines
	changed  chan struct{} // closed to wake the readers; may be nil
}

// logQueueSize is the number of entries that can wait. It exceeds what a loop may log at once (SV-32).
// eventbroker.h has that number, too.
const logQueueSize = 4096

// processLog stands in logQueues for all brokers that have no queue of their own.
const processLog = uint64(C.EB_PROCESS_LOG)

// logQueues has a queue for each broker from its first eb_next_log, until the broker is closed and the queue is empty.
var logQueues = struct {
	mu sync.Mutex
	of map[uint64]*logQueue // by the handle of the broker
}{of: map[uint64]*logQueue{}}

//export shim_go_next_log
func shim_go_next_log(handle C.uint64_t, timeout C.int64_t, log *C.eb_log) (result C.int64_t) {
	defer recoverPanic(&result)
	if err := checkLimit("timeout", timeout); err != nil {
		return report(err)
	}
	if hasNoWait(handle) {
		return report(errNoWait)
	}
	q := openLogQueue(uint64(handle), timeout)
	if q == nil {
		return -1
	}
	if log == nil {
		q.end()
		q.flush()
		return -1
	}
	return q.take(timeout, log)
}

// openLogQueue returns the queue of a broker, and creates it if the broker is open. It returns nil if the broker is
// closed and no entry is left.
func openLogQueue(handle uint64, timeout C.int64_t) *logQueue {
	logQueues.mu.Lock()
	defer logQueues.mu.Unlock()
	if handle == processLog {
		// A call that waits never begins the queue, because its thread must notice that another thread has ended it.
		if q := logQueues.of[handle]; timeout == 0 && (q == nil || q.hasEnded) {
			logQueues.of[handle] = &logQueue{}
		}
		return logQueues.of[handle]
	}
	isOpen := isOpenBroker(handle) // false before endLogQueue takes the lock, so every queue is ended
	q := logQueues.of[handle]
	switch {
	case q == nil && isOpen:
		q = &logQueue{}
		logQueues.of[handle] = q
	case q != nil && !isOpen && q.hasEnded && len(q.lines) == 0:
		delete(logQueues.of, handle)
		return nil
	}
	return q
}

// isOpenBroker reports whether the handle belongs to an open broker that logs. It takes no lock of the broker, because
// a panic may have left it locked.
func isOpenBroker(handle uint64) bool {
	e := handles.get(handle)
	if e == nil {
		return false
	}
	switch b := e.value.(type) {
	case *event.Broker:
		return true
	case *pubsub: // its handle remains until the last delivery
		return !b.isClosed.Load()
	}
	return false
}

// endLogQueue ends the waits for the entries of a broker that is no longer open.
func endLogQueue(handle uint64) {
	logQueues.mu.Lock()
	defer logQueues.mu.Unlock()
	if q := logQueues.of[handle]; q != nil {
		q.endLocked()
		if len(q.lines) == 0 {
			delete(logQueues.of, handle)
		}
	}
}

// queueEntry is [queueLine] for an entry. It does nothing if e is nil.
func queueEntry(broker uint64, e *notice.Entry) {
	if e != nil {
		queueLine(broker, logLine{e.Level, e.String()})
	}
}

// queueLine adds a line to the queue of a broker. It writes the line to standard error if there is no queue or no room.
// It never waits for the program, because the caller may hold the lock of a file.
func queueLine(broker uint64, line logLine) {
	logQueues.mu.Lock()
	q := cmp.Or(logQueues.of[broker], logQueues.of[processLog])
	fits := q != nil && !q.hasEnded && len(q.lines) < logQueueSize
	if fits {
		q.lines = append(q.lines, line)
		q.wake()
	}
	logQueues.mu.Unlock()
	if !fits {
		putLine(nil, line.level, line.text)
	}
}

// flushLogQueues writes the entries that wait in all queues to standard error.
func flushLogQueues() {
	logQueues.mu.Lock()
	all := slices.Collect(maps.Values(logQueues.of))
	logQueues.mu.Unlock()
	for _, q := range all {
		q.flush()
	}
}

// take gives the next line to the caller, like [putLine], and returns the result of eb_next_log.
func (q *logQueue) take(timeout C.int64_t, log *C.eb_log) C.int64_t {
	result, changed := q.tryTake(log)
	if result != 0 || timeout == 0 {
		return result
	}
	var timedOut <-chan time.Time
	if timeout != -1 {
		timedOut = time.After(duration(timeout))
	}
	for result == 0 {
		select {
		case <-changed:
			result, changed = q.tryTake(log)
		case <-timedOut:
			return 0
		}
	}
	return result
}

// tryTake is take without a wait. If the result is 0, the channel is closed when another try is worth it.
func (q *logQueue) tryTake(log *C.eb_log) (result C.int64_t, changed <-chan struct{}) {
	logQueues.mu.Lock()
	defer logQueues.mu.Unlock()
	if len(q.lines) > 0 {
		// Under the lock, so that a line is always in the queue or in its reader's eb_log. Python and Java check both
		// to see that their thread has logged everything.
		putLine(log, q.lines[0].level, q.lines[0].text)
		q.lines = q.lines[1:]
		return 1, nil
	}
	if q.hasEnded {
		return -1, nil
	}
	if q.changed == nil {
		q.changed = make(chan struct{})
	}
	return 0, q.changed
}

// flush writes the lines that wait to standard error.
func (q *logQueue) flush() {
	logQueues.mu.Lock()
	lines := q.lines
	q.lines = nil
	logQueues.mu.Unlock()
	for _, line := range lines {
		putLine(nil, line.level, line.text)
	}
}

func (q *logQueue) end() {
	logQueues.mu.Lock()
	defer logQueues.mu.Unlock()
	q.endLocked()
}

func (q *logQueue) endLocked() {
	q.hasEnded = true
	q.wake()
}

// wake lets the readers that wait try again. The caller holds the lock.
func (q *logQueue) wake() {
	if q.changed != nil {
		close(q.changed)
		q.changed = nil
	}
}
