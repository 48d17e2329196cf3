package main

// #include "shim.h"
import "C"

import (
	"context"
	"encoding/binary"
	"math"
	"sync"
	"syscall"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
)

// A waiter is a consumer, a sender, a service, or the wait for a service. Wait returns when a call of it need not wait.
type waiter interface{ Wait(context.Context) error }

// A poller tells an event loop which waiters need not wait any more.
type poller struct {
	mu      sync.Mutex                    // guards what follows, and writes to fd
	fd      int                           // the caller closes it after the poller
	ready   []uint64                      // handles that the caller has not taken yet
	watched map[uint64]context.CancelFunc // handle => ends the wait; nil once the poller is closed
}

//export shim_go_event_poller
func shim_go_event_poller(fd C.int64_t, out *C.uint64_t) C.int64_t {
	return openBroker(out, func() (any, error) {
		flags, _, failed := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), syscall.F_GETFL, 0)
		if failed != 0 || fd < 0 || fd > math.MaxInt32 { // the system ignores the upper bits
			return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not an open file descriptor"}
		}
		if flags&syscall.O_ACCMODE == syscall.O_RDONLY {
			return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not open for writing"}
		}
		if flags&syscall.O_NONBLOCK == 0 {
			return nil, &broker.ArgumentError{Argument: "fd", Reason: "is not set to O_NONBLOCK"}
		}
		return &poller{fd: int(fd), watched: map[uint64]context.CancelFunc{}}, nil
	})
}

//export shim_go_event_poller_close
func shim_go_event_poller_close(handle C.uint64_t) C.int64_t { return closeBroker[*poller](handle) }

//export shim_go_event_poller_check
func shim_go_event_poller_check(handle C.uint64_t) C.int64_t { return checkHandle[*poller](handle) }

// Close returns when no more bytes will be written to the file descriptor.
func (p *poller) Close() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, cancel := range p.watched {
		cancel()
	}
	p.watched = nil
	p.ready = nil
	return nil
}

//export shim_go_event_poller_watch
func shim_go_event_poller_watch(handle, watched C.uint64_t) C.int64_t {
	return call(handle, func(p *poller) (int64, error) {
		return int64(callEntry(watched, func(e *entry, w waiter) (int64, error) {
			p.watch(e, w)
			return C.EB_OK, nil
		})), nil
	})
}

// watch starts to wait, unless the poller already does.
func (p *poller) watch(e *entry, w waiter) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.watched == nil || p.watched[e.handle] != nil {
		return
	}
	ctx, cancel := context.WithCancel(e.open)
	p.watched[e.handle] = cancel
	go func() {
		wait(ctx, e, w)
		cancel()
		p.add(e.handle)
	}()
}

// wait returns when the next call need not wait. That call reports errors.
func wait(ctx context.Context, e *entry, w waiter) {
	var status C.int64_t
	enterCall()
	defer e.recover(&status)
	_ = w.Wait(ctx)
}

// add adds a handle to the list, and makes fd readable if the list was empty.
func (p *poller) add(handle uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.watched == nil {
		return
	}
	delete(p.watched, handle)
	p.ready = append(p.ready, handle)
	if len(p.ready) == 1 {
		_, _ = syscall.Write(p.fd, binary.NativeEndian.AppendUint64(nil, 1)) // if a pipe is full, it is readable anyway
	}
}

//export shim_go_event_poller_take
func shim_go_event_poller_take(handle C.uint64_t, taken *C.uint64_t, room C.int64_t) C.int64_t {
	return call(handle, func(p *poller) (int64, error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		n := min(int(room), len(p.ready))
		copy(unsafe.Slice((*uint64)(unsafe.Pointer(taken)), n), p.ready)
		p.ready = append(p.ready[:0], p.ready[n:]...)
		return int64(n), nil
	})
}
