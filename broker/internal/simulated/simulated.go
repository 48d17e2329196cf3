// Package simulated has the hooks with which package progress runs files and clusters for hours of a fake clock. They
// are unset in all other programs. Change them only while no broker is open.
package simulated

import (
	"sync/atomic"
	"time"
)

// A Kernel replaces the sleeps of the connections to one file, because a thread that sleeps in the real kernel stops a
// fake clock. Each connection maps the shared page at its own address, so the offset in the page identifies a word.
type Kernel interface {
	// Sleep returns after a Wake or after the limit, and at once if the word has another value.
	Sleep(offset uintptr, word *atomic.Uint32, value uint32, limit time.Duration)
	// Wake ends at most count sleeps, and returns their number.
	Wake(offset uintptr, count int) int
	// Opened gets each new *event.Broker, and a function that ends its connection as the death of its process would.
	Opened(eventBroker any, kill func())
}

// FileKernel is the kernel of the files that are opened from now on, or nil.
var FileKernel Kernel

// ConnectionsAreProcesses makes each new connection count as a process of its own, so that a test can play several.
var ConnectionsAreProcesses bool

// These intervals replace the periodic times of a cluster, unless they are 0.
var (
	WatchInterval   time.Duration // after which a client repeats a watch
	TickInterval    time.Duration // between two entries of an idle log
	RenewalInterval time.Duration // between two requests of an idle client
)
