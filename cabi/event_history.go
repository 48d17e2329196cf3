package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_retain
func shim_go_event_retain(handle C.uint64_t, topic string, ms, maxBytes C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.Retain(topic, event.Retention{Duration: duration(ms), MaxBytes: int64(maxBytes)}))
	})
}

//export shim_go_event_history
func shim_go_event_history(handle C.uint64_t, topic string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		h, err := b.History(topic)
		return putBytes(buf, room, resultFrame(h), err)
	})
}

//export shim_go_event_create_group_at
func shim_go_event_create_group_at(handle C.uint64_t, topic, group string, start, order C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.CreateGroupAt(topic, group, event.Start(start), readOrder(order)))
	})
}

//export shim_go_event_seek_to
func shim_go_event_seek_to(handle C.uint64_t, topic, group string, start C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) { return b.SeekTo(topic, group, event.Start(start)) })
}
