package metrics

import (
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// callTimeout limits the wait for the broker. It is half of the time for which Prometheus waits by default.
const callTimeout = 5 * time.Second

// share returns a function that waits for the call in progress, and starts a call if none is running. So any number of
// requests cause one call at a time, even if that call hangs.
func share[Value any](call func() (Value, error)) func() (Value, error) {
	type sharedCall struct {
		done  chan struct{} // closed when value and err are set
		value Value
		err   error
	}
	var mu sync.Mutex // guards current
	var current *sharedCall
	run := func(f *sharedCall) {
		f.value, f.err = call()
		mu.Lock()
		current = nil
		mu.Unlock()
		close(f.done)
	}
	return func() (none Value, err error) {
		mu.Lock()
		if current == nil {
			current = &sharedCall{done: make(chan struct{})}
			go run(current)
		}
		f := current
		mu.Unlock()
		select {
		case <-f.done:
			return f.value, f.err
		case <-time.After(callTimeout):
			return none, broker.ErrTimedOut
		}
	}
}
