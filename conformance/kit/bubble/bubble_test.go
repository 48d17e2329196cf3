package bubble_test

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/conformance/kit/bubble"
)

// With synctest.Test and -race, this usually crashes.
func TestDueTimersOfManyGoroutines(t *testing.T) {
	before := runtime.GOMAXPROCS(0)
	t.Cleanup(func() { assert.Equal(t, before, runtime.GOMAXPROCS(0), "processors after the bubbles") })
	for _, name := range []string{"first", "second"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(*testing.T) {
				var all sync.WaitGroup
				for range 8 {
					all.Go(fireTimers)
				}
				all.Wait()
			})
		})
	}
}

func fireTimers() {
	for range 3000 {
		fired := make(chan struct{})
		time.AfterFunc(0, func() { close(fired) })
		<-fired
	}
}
