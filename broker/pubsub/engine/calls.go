package engine

import (
	"sync"
	"time"
)

// loggerWait is how long a logger can delay the end of a call.
const loggerWait = 10 * time.Second

// calls counts the running handlers, so that the engine can wait for them.
type calls struct {
	mu      sync.Mutex
	running int
	closed  bool
	done    chan struct{} // closed when the engine is closed and no handler runs
	atEnd   func()        // called just before done is closed
}

func (c *calls) begin() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.running++
}

func (c *calls) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.running--
	c.finish()
}

func (c *calls) areRunning() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.running > 0
}

// endAfter logs, and then ends a call, so that the line precedes the return of Close. The wait has a limit, because the
// logger may call Close, or need a lock that the caller of Close holds.
func (c *calls) endAfter(log func()) {
	limit := time.AfterFunc(loggerWait, c.end)
	log()
	if limit.Stop() {
		c.end()
	}
}

// close is called once, when no more calls can begin.
func (c *calls) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	c.finish()
}

func (c *calls) finish() {
	if c.closed && c.running == 0 {
		c.atEnd()
		close(c.done)
	}
}
