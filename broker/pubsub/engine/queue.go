package engine

import (
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker/internal/offsetlog"
)

// A queue holds the cursors that have a message and wait for a worker. The pool
// has one queue, and each lane has its own. Its lock is taken after a topic's lock.
type queue struct {
	limit   int  // maximum number of running calls
	standby bool // whether there is an extra thread, which replaces one whose call times out

	mu      sync.Mutex // guards everything below
	closed  bool
	ready   offsetlog.Log[*cursor]
	idle    []chan struct{} // a channel for each waiting thread; the last one is woken first
	running int             // calls that have neither ended nor timed out
	lost    int             // threads whose call has timed out and still runs (PS-11)
	threads int             // threads that the host has

	isInterrupted bool // the next take returns nothing
}

func newQueue(limit int, standby bool) *queue {
	q := &queue{limit: limit, standby: standby}
	q.threads = q.minThreads()
	return q
}

// minThreads returns how many threads the host needs if none is lost.
func (q *queue) minThreads() int {
	if q.standby {
		return q.limit + 1
	}
	return q.limit
}

// wantedThreads returns how many threads the host needs now.
func (q *queue) wantedThreads() int { return q.minThreads() + q.lost }

func (q *queue) push(c *cursor) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.ready.Append(c)
	q.wake()
}

// putBack makes a cursor that was just taken the first one again.
func (q *queue) putBack(c *cursor) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.ready.Prepend(c)
}

// take removes and returns the first cursor, or nil if none comes in time. open is
// false if the queue is closed.
func (q *queue) take(p *waitLimit) (c *cursor, open bool) {
	for {
		c, open, woken := q.tryTake(p.limit > 0, true)
		if woken == nil {
			return c, open
		}
		select {
		case <-woken:
		case <-p.expired():
			return nil, q.stopWaiting(woken)
		}
	}
}

// tryTake returns a cursor. Without one, a caller that waits gets a channel that is closed when there may be one.
func (q *queue) tryTake(waits, isInterruptible bool) (c *cursor, open bool, woken chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return nil, false, nil
	}
	if q.isInterrupted && isInterruptible {
		q.isInterrupted = false
		q.wake() // this thread may have been woken for a cursor
		return nil, true, nil
	}
	if q.ready.Len() > 0 && q.running < q.limit {
		c = *q.ready.At(q.ready.Base())
		q.ready.TrimFront()
		q.ready.Shrink()
		q.running++
		return c, true, nil
	}
	if waits {
		woken = make(chan struct{})
		q.idle = append(q.idle, woken)
	}
	return nil, true, woken
}

func (q *queue) interrupt() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if last := len(q.idle) - 1; last >= 0 && !q.isInterrupted {
		close(q.idle[last])
		q.idle = q.idle[:last]
	}
	q.isInterrupted = true
}

func (q *queue) cancelInterrupt() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.isInterrupted = false
}

func (q *queue) isEmpty() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.ready.Len() == 0
}

// stopWaiting removes a waiting thread. If the thread has just been woken,
// another one is woken instead.
func (q *queue) stopWaiting(woken chan struct{}) (open bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if i := slices.Index(q.idle, woken); i >= 0 {
		q.idle = slices.Delete(q.idle, i, i+1)
	} else {
		q.wake()
	}
	return !q.closed
}

// wake wakes a waiting thread if a call may begin.
func (q *queue) wake() {
	if last := len(q.idle) - 1; last >= 0 && q.ready.Len() > 0 && q.running < q.limit {
		close(q.idle[last])
		q.idle = q.idle[:last]
	}
}

// needsThread reports whether the host must start another thread, and counts it.
func (q *queue) needsThread() (isNeeded bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.threads >= q.wantedThreads() {
		return false
	}
	q.threads++
	return true
}

// endCall counts the end of a call, or of a take that led to no call.
func (q *queue) endCall() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.running--
	q.wake()
}

// loseThread counts a call that has timed out. Its thread is lost until the handler
// returns.
func (q *queue) loseThread() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.lost++
	q.running--
	q.wake()
}

// returnThread counts a lost thread that has returned, and reports whether it
// must end because it has been replaced.
func (q *queue) returnThread() (surplus bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.lost--
	if q.threads <= q.wantedThreads() {
		return false
	}
	q.threads--
	return true
}

func (q *queue) close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed = true
	for _, woken := range q.idle {
		close(woken)
	}
	q.idle = nil
}
