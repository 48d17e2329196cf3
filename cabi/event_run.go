package main

// #include "shim.h"
import "C"

import (
	"context"
	"math"
	"sync/atomic"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// newRunWait returns the wait for a run of the services, whose waitForRun must be called, or nil and a status.
func newRunWait(list *C.uint64_t, count C.int64_t, caller C.uint64_t, delivery C.int64_t) (*serviceWait, C.int64_t) {
	if err := broker.CheckRange("count", int(count), 0, math.MaxInt32); err != nil {
		return nil, report(err)
	}
	var services []*service.Service
	for _, handle := range unsafe.Slice(list, count) {
		status := call(handle, func(s *eventService) (int64, error) {
			services = append(services, s.Service)
			return C.EB_OK, nil
		})
		if status != C.EB_OK {
			return nil, status
		}
	}
	by, err := readCaller(C.shim_thread(), caller, delivery)
	if err != nil {
		return nil, report(err)
	}
	run, err := service.NewRun(services, by)
	if err != nil {
		return nil, report(err)
	}
	return &serviceWait{ofRun: run, done: make(chan struct{})}, C.EB_OK
}

func (w *serviceWait) waitForRun(ctx context.Context) {
	w.failed, w.err = w.ofRun.Wait(ctx)
	close(w.done)
}

//export shim_go_event_run
func shim_go_event_run(
	services *C.uint64_t, count C.int64_t, caller C.uint64_t, delivery C.int64_t, failed *C.int64_t,
) (result C.int64_t) {
	defer recoverPanic(&result)
	if err := signals.open(); err != nil {
		return report(err)
	}
	w, status := newRunWait(services, count, caller, delivery)
	if w == nil {
		return status
	}
	signals.catchDuring(w.ofRun, func() { w.waitForRun(context.Background()) })
	*failed = C.int64_t(w.failed)
	flags, err := w.result()
	if err != nil {
		return report(err)
	}
	return C.int64_t(flags)
}

//export shim_go_event_run_waiter
func shim_go_event_run_waiter(
	services *C.uint64_t, count C.int64_t, caller C.uint64_t, delivery C.int64_t, out *C.uint64_t,
) (result C.int64_t) {
	defer recoverPanic(&result)
	w, status := newRunWait(services, count, caller, delivery)
	if w == nil {
		return status
	}
	e := &entry{value: w, poison: new(atomic.Pointer[string])} // of no broker, because the services may have several
	e.open, e.close = context.WithCancel(context.Background())
	*out = C.uint64_t(handles.store(e))
	go w.waitForRun(e.open)
	return C.EB_OK
}

var errNoRun = &broker.ArgumentError{Argument: "waiter", Reason: "is not from eb_event_run_waiter"}

//export shim_go_event_waiter_stop
func shim_go_event_waiter_stop(handle C.uint64_t) C.int64_t {
	return call(handle, func(w *serviceWait) (int64, error) {
		if w.ofRun == nil {
			return 0, errNoRun
		}
		w.ofRun.Stop()
		return C.EB_OK, nil
	})
}

//export shim_go_event_waiter_failed
func shim_go_event_waiter_failed(handle C.uint64_t) C.int64_t {
	return call(handle, func(w *serviceWait) (int64, error) {
		switch {
		case w.ofRun == nil:
			return 0, errNoRun
		case !w.isOver():
			return -1, nil
		}
		return int64(w.failed), nil
	})
}
