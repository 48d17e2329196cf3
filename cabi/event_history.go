package main

// #include "shim.h"
import "C"

import "github.com/eventbroker/eventbroker/broker/event"

//export shim_go_event_retain
func shim_go_event_retain(handle C.uint64_t, topic string, ms, maxBytes C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.Retain(topic, event.Retention{Duration: duration(ms), MaxBytes: int64(maxBytes)}))
	})
}
