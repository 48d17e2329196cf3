// Package holder is for the bindings of other languages. It finds the handlers that a thread runs, in all brokers of
// the process. A send that waits for room asks for them, because a stop must be able to end their waits (SV-35).
package holder

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/internal/handler"
)

// A Thread identifies a thread, coroutine or task of this process.
type Thread uint64

// Current returns the calling thread, which in Go is a goroutine. The C interface replaces it when it is loaded.
var Current = func() Thread { return Thread(handler.GoroutineID()) }

// Key is the key under which a handler's context has its Thread.
type Key struct{}

// Of returns the thread for which the caller works. A goroutine that has the context of a handler counts as that
// handler.
func Of(ctx context.Context) Thread {
	if thread, ok := ctx.Value(Key{}).(Thread); ok {
		return thread
	}
	return Current()
}

// HoldsKey is the key under which the context of a pub-sub handler has a func() []Hold that finds the handler. A drain
// does not register its goroutine, because that takes longer than a delivery.
type HoldsKey struct{}

// In returns the handlers to which the context belongs.
func In(ctx context.Context) []Hold {
	if find, ok := ctx.Value(HoldsKey{}).(func() []Hold); ok {
		return find()
	}
	return nil
}

// A Hold is a running handler.
type Hold struct {
	// Stopping ends when a stop begins to wait for the handler.
	Stopping context.Context
	// Closing ends when the handler's service or broker begins to close. In memory, that is before the stop.
	Closing context.Context
	// GiveBack makes the handler's records come again. What the handler does afterwards costs no attempt.
	GiveBack func()

	// Only pub-sub sets the following fields.

	// Delivery is the engine's delivery.
	Delivery any
	// Closer returns the thread that waits for the handler, once Closing has ended. That thread may be running the
	// handler, so the send itself must notice that it is stalled.
	Closer func() Thread
}

var finders []func(Thread) []Hold

// Register adds a kind of handlers. Call it only in a function init.
func Register(find func(Thread) []Hold) { finders = append(finders, find) }

// Find returns the handlers that the thread runs.
func Find(thread Thread) (holds []Hold) {
	for _, find := range finders {
		holds = append(holds, find(thread)...)
	}
	return holds
}
