package main

// #include "shim.h"
import "C"

import (
	"math"
	"sync"
	"sync/atomic"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A subscriber is the tag of a subscription.
type subscriber struct {
	cookie uint64
	ended  *endedCookies
}

// End implements [engine.Ender].
func (s *subscriber) End() { s.ended.add(s.cookie) }

// endedCookies has the cookies of a broker's ended subscriptions, until eb_pubsub_ended takes them (PS-23).
type endedCookies struct {
	pool    *engine.Worker // nil with other dispatchers
	isAsked atomic.Bool    // a program that never asks must not get a list that only grows
	waiting atomic.Int64   // the length of cookies

	mu      sync.Mutex // locked after a topic, and before the queue of the pool
	cookies []uint64
}

func (e *endedCookies) add(cookie uint64) {
	if !e.isAsked.Load() || cookie == 0 || cookie > math.MaxInt64 {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.cookies = append(e.cookies, cookie)
	e.waiting.Add(1)
	if e.pool != nil {
		e.pool.Interrupt()
	}
}

// take returns 0 if no cookie waits.
func (e *endedCookies) take() (cookie uint64) {
	e.isAsked.Store(true)
	e.mu.Lock()
	defer e.mu.Unlock()
	last := len(e.cookies) - 1
	if last < 0 {
		return 0
	}
	cookie, e.cookies = e.cookies[last], e.cookies[:last]
	e.waiting.Add(-1)
	if last == 0 {
		e.cookies = nil
		if e.pool != nil {
			e.pool.CancelInterrupt() // otherwise the next wait would return 0 before its timeout
		}
	}
	return cookie
}

// noDelivery returns the result of a walk or worker that has no delivery.
func (e *endedCookies) noDelivery() int64 {
	if e.waiting.Load() > 0 {
		return C.EB_PUBSUB_ENDED
	}
	return 0
}

//export shim_go_pubsub_ended
func shim_go_pubsub_ended(handle C.uint64_t) C.int64_t {
	return call(handle, func(b *pubsub) (int64, error) { return int64(b.ended.take()), nil })
}
