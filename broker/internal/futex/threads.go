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
// So once a crowd of threads has waited at latches, the runtime gets more processors, and two running threads rarely
// want the same. From then on a [Gate] and a [Latch] block with a plain system call, after which the thread still knows
// its last processor. Either step alone would be slower than Go's own waiting.

const (
	crowd           = 3 // threads that wait at once
	crowdProcessors = 8
	// maxBlocked is about how many threads block at most. The library's own goroutines also come here, for example one
	// for each waiting send at a Close. Each would get a new thread, and Go ends a process that has 10,000.
	maxBlocked = 256
)

var (
	expectsThreads bool
	waiting        atomic.Int32 // threads in the kernel, or at a latch before the first crowd
	hasHadCrowd    atomic.Bool
)

// ExpectThreads says that most callers are threads of C. It must precede the first use of a [Latch].
func ExpectThreads() { expectsThreads = Supported }

// countWaiting adds to the threads that wait, and prepares the runtime for the first crowd.
func countWaiting(by int32) {
	if waiting.Add(by) == crowd && !hasHadCrowd.Swap(true) && os.Getenv("GOMAXPROCS") == "" {
		if runtime.GOMAXPROCS(0) < crowdProcessors { // any other call would stop Go from following the CPU quota
			runtime.GOMAXPROCS(crowdProcessors)
		}
	}
}

func mayBlock() bool { return hasHadCrowd.Load() && waiting.Load() < maxBlocked }

// block returns when the word may have changed from this value.
func block(word *atomic.Uint32, value uint32) {
	countWaiting(1)
	wait(word, value)
	countWaiting(-1)
}

// A Gate stands before a mutex of Go, and lets one thread of C pass at a time, so that the others wait in the kernel.
// The zero value is free.
type Gate struct{ state atomic.Uint32 }

// Values of Gate.state.
const (
	free = iota
	taken
	contended // taken, and other threads may be blocked
)

// Enter waits until the gate is free, and takes it. It returns false if the caller goes on without the gate.
func (g *Gate) Enter() bool {
	if !mayBlock() {
		return false
	}
	if !g.state.CompareAndSwap(free, taken) {
		for g.state.Swap(contended) != free {
			block(&g.state, contended)
		}
	}
	return true
}

// Leave frees the gate after Enter has returned true.
func (g *Gate) Leave() {
	if g.state.Swap(free) == contended {
		wakeOne(&g.state)
	}
}

// A Latch lets one caller wait until another opens it, once. Get it from [NewLatch], and do not copy it after that.
type Latch struct {
	opened chan struct{} // nil if the thread waits in the kernel
	counts bool          // for the first crowd
	isOpen atomic.Uint32
	next   *Latch // the woken thread opens it
}

// NewLatch returns a latch that is not open. Only with inKernel may the thread wait in the kernel.
func NewLatch(inKernel bool) Latch {
	if inKernel && mayBlock() {
		return Latch{}
	}
	return Latch{opened: make(chan struct{}), counts: inKernel && expectsThreads}
}

// Wait returns when the latch is open. Each latch needs this call.
func (l *Latch) Wait() {
	if l.counts {
		countWaiting(1)
		defer countWaiting(-1)
	}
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
