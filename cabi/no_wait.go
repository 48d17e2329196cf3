package main

// #include "shim.h"
import "C"

import (
	"context"
	"sync"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

// errNoWait is the error of the functions that do not take EB_NO_WAIT. The others remove the bit from the handle.
var errNoWait = &broker.ArgumentError{Argument: "handle", Reason: "this function does not take EB_NO_WAIT"}

var (
	withoutWaiting = private.WithoutWaiting(context.Background())
	withSyncLater  = private.WithSyncLater(context.Background())
)

// hasNoWait reports whether the number is an open handle with EB_NO_WAIT.
func hasNoWait(handle C.uint64_t) bool {
	return handle&noWait != 0 && handles.get(uint64(handle&^callBits)) != nil
}

// refuseNoWait ends a function that does nothing for an unknown handle. It returns EB_OK, or reports errNoWait.
func refuseNoWait(handle C.uint64_t) C.int64_t {
	if hasNoWait(handle) {
		return report(errNoWait)
	}
	return C.EB_OK
}

// mustNotWait reports whether the handle has EB_NO_WAIT, and belongs to a file or a cluster.
func mustNotWait(handle C.uint64_t) bool { return handle&(noWait|connected) == noWait|connected }

// contextOf returns the context for a call with this handle.
func contextOf(handle C.uint64_t) context.Context {
	switch {
	case !mustNotWait(handle):
		return context.Background()
	case handle&syncLater != 0:
		return withSyncLater
	}
	return withoutWaiting
}

//export shim_go_event_sync_waiter
func shim_go_event_sync_waiter(handle C.uint64_t, out *C.uint64_t) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		w := &serviceWait{done: make(chan struct{})}
		w.begin = sync.OnceFunc(func() {
			go func() {
				defer close(w.done)
				w.err = private.AwaitSends(b)
			}()
		})
		*out = C.uint64_t(handles.addWaiter(e, w))
		return C.EB_OK, nil
	})
}
