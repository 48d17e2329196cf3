package metrics

import (
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/eventbroker/eventbroker/broker"
)

// callTimeout limits the wait for the broker. It is half of the time for which Prometheus waits by default.
const callTimeout = 5 * time.Second

// share returns a function that waits for the call in progress, and starts a call if none is running. So any number of
// requests cause one call at a time, even if that call hangs.
func share[Value any](call func() (Value, error)) func() (Value, error) {
	var calls singleflight.Group
	return func() (none Value, err error) {
		select {
		case result := <-calls.DoChan("", func() (any, error) { return call() }):
			return result.Val.(Value), result.Err
		case <-time.After(callTimeout):
			return none, broker.ErrTimedOut
		}
	}
}
