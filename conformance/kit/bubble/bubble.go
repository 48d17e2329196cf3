// Package bubble runs tests in bubbles of [testing/synctest], also under the race detector.
//
// In Go 1.27, a timer of a bubble that is already due fires on the thread that sets or reads it.
// All timers of a bubble share one context of the race detector, so two threads can corrupt it,
// and the process crashes (https://go.dev/issue/78156). With one processor, timers fire one at a
// time. The detector still finds races, because it follows synchronization, not time.
package bubble

import (
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
)

// Test is [synctest.Test]. Under the race detector, the process has one processor until it returns.
func Test(t *testing.T, test func(*testing.T)) {
	t.Helper()
	if raceDetector {
		enter()
		defer leave()
	}
	synctest.Test(t, test) //nolint:forbidigo // the only call
}

var (
	mu         sync.Mutex
	bubbles    int // that run now
	processors int // before the first of them began
)

func enter() {
	mu.Lock()
	defer mu.Unlock()
	if bubbles++; bubbles == 1 {
		processors = runtime.GOMAXPROCS(1)
	}
}

func leave() {
	mu.Lock()
	defer mu.Unlock()
	if bubbles--; bubbles == 0 {
		runtime.GOMAXPROCS(processors)
	}
}
