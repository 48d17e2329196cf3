package futex

import (
	"os"
	"runtime"
	"sync/atomic"
)

// A thread of C needs one of Go's processors each time it enters Go or returns from a system call. It takes its last
// processor back from any thread that is in C or in the kernel. If that processor is running and none is idle, the
// thread waits until Go's monitor thread frees one, which takes longer than a send to a file.
//
// So a [Gate] and a [Latch] block with a plain system call, after which the thread still knows its last processor.
// And for a crowd of threads, the runtime gets more processors, so that two running threads rarely want the same.

const (
	crowd           = 12 // threads that are blocked at once
	crowdProcessors = 8
	// maxBlocked is about how many threads block at most. The library's own goroutines also come here, for example one
	// for each waiting send at a Close. Each would get a new thread, and Go ends a process that has 10,000.
	maxBlocked = 256
)

var (
	expectsThreads bool
	blocked        atomic.Int32 // threads in block
	hasHadCrowd    atomic.Bool
)

// ExpectThreads says that most callers are threads of C. It must precede the first use of a [Gate] or a [Latch].
func ExpectThreads() { expectsThreads = Supported }

func mayBlock() bool { return expectsThreads && blocked.Load() < maxBlocked }

// block returns when the word may have changed from this value.
func block(word *atomic.Uint32, value uint32) {
	if blocked.Add(1) == crowd && !hasHadCrowd.Swap(true) && os.Getenv("GOMAXPROCS") == "" {
		if runtime.GOMAXPROCS(0) < crowdProcessors { // any other call would stop Go from following the CPU quota
			runtime.GOMAXPROCS(crowdProcessors)
		}
	}
	wait(word, value)
	blocked.Add(-1)
}

// A Gate stands before a mutex of Go, and lets one thread of C pass at a time, so that the others wait in the kernel.
// It does nothing without [ExpectThreads]. The zero value is free.
type Gate struct{ state atomic.Uint32 }

// Values of Gate.state.
const (
	free = iota
	taken
	contended // taken, and other threads may be blocked
)

// Enter waits until the gate is free, and takes it. It returns false if the caller goes on without the gate.
func (g *Gate) Enter() (isTaken bool) {
	if !mayBlock() {
		return false
	}
	if g.state.CompareAndSwap(free, taken) {
		return true
	}
	for g.state.Swap(contended) != free {
		block(&g.state, contended)
	}
	return true
}

// Leave frees the gate that Enter has taken.
func (g *Gate) Leave() {
	if g.state.Swap(free) == contended {
		wakeOne(&g.state)
	}
}

// A Latch lets one caller wait until another opens it, once. Get it from [NewLatch], and do not copy it after that.
type Latch struct {
	opened chan struct{} // nil if the thread waits in the kernel
	isOpen atomic.Uint32
	next   *Latch // the woken thread opens it
}

// NewLatch returns a latch that is not open. With inKernel, a thread waits in the kernel if threads are expected.
func NewLatch(inKernel bool) Latch {
	if inKernel && mayBlock() {
		return Latch{}
	}
	return Latch{opened: make(chan struct{})}
}

// Wait returns when the latch is open. Each latch needs this call.
func (l *Latch) Wait() {
	if l.opened != nil {
		<-l.opened
		return
	}
	for l.isOpen.Load() == 0 {
		block(&l.isOpen, 0)
	}
	if l.next != nil {
		l.next.Open()
	}
}

// Open ends the wait.
func (l *Latch) Open() {
	if l.opened != nil {
		close(l.opened)
		return
	}
	l.isOpen.Store(1)
	wakeOne(&l.isOpen)
}

// OpenAll ends the waits. Threads in the kernel wake each other in this order. Woken at once, they would only compete
// for processors and locks, and most would have to sleep again. Go's scheduler has a queue of its own for the others.
func OpenAll(latches []*Latch) {
	var first *Latch
	last := &first
	for _, l := range latches {
		if l.opened != nil {
			l.Open()
		} else {
			*last, last = l, &l.next
		}
	}
	if first != nil {
		first.Open()
	}
}
