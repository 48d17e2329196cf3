package metrics

import (
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// patience is half of the time for which Prometheus waits by default.
const patience = 5 * time.Second

// share returns a function that waits for the call under way, or else starts one. So any number of
// requests cause one call at a time, even if that call hangs.
func share[Value any](call func() (Value, error)) func() (Value, error) {
	type flight struct {
		done  chan struct{} // closed when value and err are set
		value Value
		err   error
	}
	var mu sync.Mutex // guards current
	var current *flight
	run := func(f *flight) {
		f.value, f.err = call()
		mu.Lock()
		current = nil
		mu.Unlock()
		close(f.done)
	}
	return func() (none Value, err error) {
		mu.Lock()
		if current == nil {
			current = &flight{done: make(chan struct{})}
			go run(current)
		}
		f := current
		mu.Unlock()
		select {
		case <-f.done:
			return f.value, f.err
		case <-time.After(patience):
			return none, broker.ErrTimedOut
		}
	}
}
