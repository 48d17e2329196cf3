package main

// #include "shim.h"
import "C"

import "github.com/eventbroker/eventbroker/broker/event"

//export shim_go_event_pause
func shim_go_event_pause(handle C.uint64_t, topic, group string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) { return boolResult(b.Pause(topic, group)) })
}

//export shim_go_event_resume
func shim_go_event_resume(handle C.uint64_t, topic, group string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) { return boolResult(b.Resume(topic, group)) })
}

//export shim_go_event_is_paused
func shim_go_event_is_paused(handle C.uint64_t, topic, group string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) { return boolResult(b.IsPaused(topic, group)) })
}

//export shim_go_event_retry_now
func shim_go_event_retry_now(handle C.uint64_t, topic, group string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		ended, err := b.RetryNow(topic, group)
		return int64(ended), err
	})
}

//export shim_go_event_retry_record_now
func shim_go_event_retry_record_now(handle C.uint64_t, topic, group string, partition, offset C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.RetryRecordNow(topic, group, int(partition), int64(offset)))
	})
}

//export shim_go_event_reject
func shim_go_event_reject(handle C.uint64_t, topic, group string, partition, offset C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.Reject(topic, group, int(partition), int64(offset)))
	})
}

//export shim_go_event_reject_id
func shim_go_event_reject_id(handle C.uint64_t, topic, group, id string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.RejectID(topic, group, copyString(id)))
	})
}

//export shim_go_event_forget
func shim_go_event_forget(handle C.uint64_t, topic, id string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.Forget(topic, copyString(id)))
	})
}

//export shim_go_event_cancel_keeping_id
func shim_go_event_cancel_keeping_id(handle C.uint64_t, topic, id string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.CancelKeepingID(topic, copyString(id)))
	})
}

//export shim_go_event_end_delay
func shim_go_event_end_delay(handle C.uint64_t, topic, id string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		return boolResult(b.EndDelay(topic, copyString(id)))
	})
}

//export shim_go_event_end_delays
func shim_go_event_end_delays(handle C.uint64_t, topic string) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		ended, err := b.EndDelays(topic)
		return int64(ended), err
	})
}
