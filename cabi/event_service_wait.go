package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// A serviceWait is a call that stops a service or waits for it, or that waits for a run, a closing or the disk.
type serviceWait struct {
	service *eventService
	until   C.int64_t
	caller  service.Caller
	closer  holder.Thread // the thread of the system that has made the call
	limit   time.Time     // when the wait ends; zero without a timeout

	// If one of these is set, the fields above are not.
	ofRun *service.Run
	begin func() // begins the wait for the disk, unless it has begun

	done     chan struct{} // closed when the results below are set
	stopped  service.Stopped
	failure  *service.Failure
	err      error
	failed   int         // the index of the run's service that has the reason err, or -1
	reported atomic.Bool // whether the caller has got the result
}

func newServiceWait(
	s *eventService, thread C.uint64_t, until, timeout C.int64_t, caller C.uint64_t, delivery C.int64_t,
) (*serviceWait, error) {
	by, wrongCaller := readCaller(thread, caller, delivery)
	w := &serviceWait{service: s, until: until, caller: by, done: make(chan struct{})}
	if until == C.EB_EVENT_UNTIL_CLOSED {
		w.closer = holder.Thread(C.shim_thread())
	}
	if timeout != -1 {
		w.limit = time.Now().Add(duration(timeout))
	}
	return w, cmp.Or(broker.CheckRange("until", int(until), C.EB_EVENT_UNTIL_STOPPED, C.EB_EVENT_UNTIL_CLOSED),
		checkLimit("timeout", timeout), wrongCaller, s.CheckWait())
}

func readCaller(thread, handle C.uint64_t, delivery C.int64_t) (service.Caller, error) {
	caller := service.Caller{Thread: holder.Thread(thread)}
	if delivery < 0 {
		return caller, &broker.ArgumentError{Argument: "caller_delivery", Reason: "is negative"}
	}
	if e := handles.get(uint64(handle)); e != nil { // nothing waits for the handlers of a closed service
		if calling, ok := e.value.(*eventService); ok {
			caller.Service = calling.Service
			caller.Delivery = int64(delivery)
		}
	}
	return caller, nil
}

// run waits. ctx ends when the wait is abandoned, and when the service's handle is closed, because its
// workers can then finish no record.
func (w *serviceWait) run(ctx context.Context) {
	limited := !w.limit.IsZero()
	if limited {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, w.limit)
		defer cancel()
	}
	switch w.until {
	case C.EB_EVENT_UNTIL_STOPPED:
		w.stopped = w.service.StopAndWait(ctx, limited, w.caller)
	case C.EB_EVENT_UNTIL_DRAINED:
		w.stopped, w.err = w.service.Drain(ctx, limited, w.caller)
	case C.EB_EVENT_UNTIL_CLOSED:
		service.NewClosing(w.service.Service, w.caller).Wait(ctx, limited, w.closer)
	case C.EB_EVENT_UNTIL_IDLE:
		w.failure, w.err = w.service.WaitIdle(ctx, w.caller)
	case C.EB_EVENT_UNTIL_ENDED:
		w.err = w.service.WaitEnd(ctx, w.caller)
	case C.EB_EVENT_UNTIL_NOTICE:
		w.service.NoticeReady(ctx)
	default:
		w.service.CallbackReady(ctx)
	}
}

// result returns the result of a wait that is over.
func (w *serviceWait) result() (flags int64, err error) {
	w.reported.Store(true)
	var crash *service.Crash
	switch {
	case w.failure != nil && errors.Is(w.failure.Err, broker.ErrTimedOut): // the caller has no exception for it
		return 0, w.failure.Explain()
	case w.failure != nil:
		return C.EB_EVENT_FAILED, nil
	case errors.As(w.err, &crash):
		return C.EB_EVENT_CRASHED, nil
	case errors.Is(w.err, context.Canceled):
		return 0, closedError[*eventService]()
	}
	if w.stopped.GaveUp {
		flags |= C.EB_EVENT_GAVE_UP
	}
	return flags, w.err
}

// Wait returns when the wait is over, or ctx has ended.
func (w *serviceWait) Wait(ctx context.Context) error {
	if w.begin != nil {
		w.begin()
	}
	select {
	case <-w.done:
	case <-ctx.Done():
	}
	return nil
}

func (w *serviceWait) isOver() bool {
	select {
	case <-w.done:
		return true
	default:
		return false
	}
}

// Close forgets a failure that the caller has got. It always returns nil.
func (w *serviceWait) Close() error {
	if w.reported.Load() && w.failure != nil {
		w.service.ClearFailure(w.failure)
	}
	return nil
}

//export shim_go_event_service_wait
func shim_go_event_service_wait(
	handle, thread C.uint64_t, until, timeout C.int64_t, caller C.uint64_t, delivery C.int64_t, _ *C.eb_log,
) C.int64_t {
	return callEntry(handle, func(e *entry, s *eventService) (int64, error) {
		w, err := newServiceWait(s, thread, until, timeout, caller, delivery)
		if err != nil {
			return 0, err
		}
		w.run(e.open)
		flags, err := w.result()
		return flags, cmp.Or(err, w.Close())
	})
}

//export shim_go_event_service_waiter
func shim_go_event_service_waiter(
	handle, thread C.uint64_t, until, timeout C.int64_t, caller C.uint64_t, delivery C.int64_t, out *C.uint64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, s *eventService) (int64, error) {
		w, err := newServiceWait(s, thread, until, timeout, caller, delivery)
		if err != nil {
			return 0, err
		}
		if until == C.EB_EVENT_UNTIL_STOPPED { // now, because the caller may close the waiter at once
			s.StopBy(w.caller, timeout != -1)
		}
		run := w.store(e, out, w.run)
		if until == C.EB_EVENT_UNTIL_STOPPED && s.StopsAtOnce(w.caller) {
			run() // here, so that an interrupted thread need not wait for the result
		} else {
			go run()
		}
		return C.EB_OK, nil
	})
}

// store writes a new handle for the wait, and returns the function that carries it out. The context of wait ends when
// the handle of a service is closed, and is abandoned with the new handle.
func (w *serviceWait) store(owner *entry, out *C.uint64_t, wait func(context.Context)) (run func()) {
	ctx, abandon := context.WithCancelCause(context.Background())
	*out = C.uint64_t(handles.store(&entry{
		value:  w,
		broker: owner.broker,
		poison: owner.poison,
		open:   ctx,
		close:  func() { abandon(service.ErrAbandoned) },
	}))
	return func() {
		defer close(w.done)
		var status C.int64_t
		enterCall()
		defer owner.recover(&status)
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		if owner.open != nil { // a broker has none
			defer context.AfterFunc(owner.open, cancel)()
		}
		wait(ctx)
	}
}

//export shim_go_event_close_waiter
func shim_go_event_close_waiter(handle, thread, caller C.uint64_t, delivery C.int64_t, out *C.uint64_t) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		by, err := readCaller(thread, caller, delivery)
		if err != nil {
			return 0, err
		}
		closing := private.NewClosing(b, by)
		if closing.IsEmpty() {
			return 0, nil
		}
		closer := holder.Thread(C.shim_thread())
		w := &serviceWait{done: make(chan struct{})}
		run := w.store(e, out, func(ctx context.Context) { closing.Wait(ctx, false, closer) })
		go run()
		return 1, nil
	})
}

//export shim_go_event_waiter_check
func shim_go_event_waiter_check(handle C.uint64_t) C.int64_t {
	return call(handle, func(*serviceWait) (int64, error) { return C.EB_OK, nil })
}

//export shim_go_event_waiter_wait
func shim_go_event_waiter_wait(handle C.uint64_t, slice C.int64_t, _ *C.eb_log) C.int64_t {
	return callEntry(handle, func(e *entry, w *serviceWait) (int64, error) {
		return within(e.open, "slice", slice, func(ctx context.Context) (int64, error) {
			_ = w.Wait(ctx)
			if e.open.Err() != nil {
				return 0, closedError[*serviceWait]()
			}
			if !w.isOver() {
				return C.EB_EVENT_AGAIN, nil
			}
			return w.result()
		})
	})
}

//export shim_go_event_waiter_late
func shim_go_event_waiter_late(handle C.uint64_t, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(w *serviceWait) (int64, error) {
		if !w.isOver() {
			return 0, nil
		}
		return putDeliveries(buf, room, w.stopped.Late)
	})
}

//export shim_go_event_waiter_close
func shim_go_event_waiter_close(handle C.uint64_t) C.int64_t {
	return closeBroker[*serviceWait](handle)
}
