package web

import (
	"context"
	"time"
)

// A call is work that runs in its own goroutine, so that a request can stop waiting for it.
type call struct {
	done   chan struct{} // closed when the other fields are set
	answer any
	err    error
	ended  time.Time
}

func start(work func() (any, error)) *call {
	c := &call{done: make(chan struct{})}
	go func() {
		defer close(c.done)
		c.answer, c.err = work()
		c.ended = time.Now()
	}()
	return c
}

func (c *call) wait(ctx context.Context) (any, error) {
	select {
	case <-c.done:
		return c.answer, c.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// endedBefore reports whether the call has ended, and did so before the time.
func (c *call) endedBefore(t time.Time) bool {
	select {
	case <-c.done:
		return c.ended.Before(t)
	default:
		return false
	}
}
