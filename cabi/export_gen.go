// Code generated from eventbroker.h by cabi/generate. DO NOT EDIT.

package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/message"
)

//export shim_go_event_create
func shim_go_event_create(handle C.uint64_t, topic string, partition_count C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Create(topic, int(partition_count)))
	})
}

//export shim_go_event_leave
func shim_go_event_leave(handle C.uint64_t, topic string, group string, member string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Leave(topic, group, member))
	})
}

//export shim_go_event_publish
func shim_go_event_publish(handle C.uint64_t, topic string, partition C.int64_t, payload string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return v.Publish(topic, int(partition), copyString(payload))
	})
}

//export shim_go_event_ack
func shim_go_event_ack(handle C.uint64_t, topic string, group string, member string, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Ack(topic, group, member, int(partition), int64(offset)))
	})
}

//export shim_go_event_retry
func shim_go_event_retry(handle C.uint64_t, topic string, group string, member string, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Retry(topic, group, member, int(partition), int64(offset)))
	})
}

//export shim_go_message_create_topic
func shim_go_message_create_topic(handle C.uint64_t, topic string) C.int64_t {
	return call(handle, func(v *message.Broker) (int64, error) {
		return boolResult(v.CreateTopic(topic))
	})
}

//export shim_go_message_publish
func shim_go_message_publish(handle C.uint64_t, topic string, payload string) C.int64_t {
	return call(handle, func(v *message.Broker) (int64, error) {
		return v.Publish(topic, copyString(payload))
	})
}

//export shim_go_message_ack
func shim_go_message_ack(handle C.uint64_t, topic string, group string, offset C.int64_t, attempt C.int64_t) C.int64_t {
	return call(handle, func(v *message.Broker) (int64, error) {
		return boolResult(v.Ack(topic, group, int64(offset), int(attempt)))
	})
}

//export shim_go_message_nack
func shim_go_message_nack(handle C.uint64_t, topic string, group string, offset C.int64_t, attempt C.int64_t) C.int64_t {
	return call(handle, func(v *message.Broker) (int64, error) {
		return boolResult(v.Nack(topic, group, int64(offset), int(attempt)))
	})
}

//export shim_go_event_cancel
func shim_go_event_cancel(handle C.uint64_t, topic string, id string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Cancel(topic, copyString(id)))
	})
}

//export shim_go_event_cancel_keeping_id
func shim_go_event_cancel_keeping_id(handle C.uint64_t, topic string, id string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.CancelKeepingID(topic, copyString(id)))
	})
}

//export shim_go_event_end_delay
func shim_go_event_end_delay(handle C.uint64_t, topic string, id string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.EndDelay(topic, copyString(id)))
	})
}

//export shim_go_event_end_delays
func shim_go_event_end_delays(handle C.uint64_t, topic string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		n, err := v.EndDelays(topic)
		return int64(n), err
	})
}

//export shim_go_event_forget
func shim_go_event_forget(handle C.uint64_t, topic string, id string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Forget(topic, copyString(id)))
	})
}

//export shim_go_event_set_id_window
func shim_go_event_set_id_window(handle C.uint64_t, topic string, window_ms C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		d, err := v.SetIDWindow(topic, duration(window_ms))
		return d.Milliseconds(), err
	})
}

//export shim_go_event_seek_to
func shim_go_event_seek_to(handle C.uint64_t, topic string, group string, start_ms C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return v.SeekTo(topic, group, event.Start(start_ms))
	})
}

//export shim_go_event_problems
func shim_go_event_problems(handle C.uint64_t, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		result, err := v.Problems()
		return putBytes(buf, room, resultFrame(result), err)
	})
}

//export shim_go_event_history
func shim_go_event_history(handle C.uint64_t, topic string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		result, err := v.History(topic)
		return putBytes(buf, room, resultFrame(result), err)
	})
}

//export shim_go_event_topics
func shim_go_event_topics(handle C.uint64_t, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		result, err := v.Topics()
		return putBytes(buf, room, resultFrame(result), err)
	})
}

//export shim_go_event_groups
func shim_go_event_groups(handle C.uint64_t, topic string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		result, err := v.Groups(topic)
		return putBytes(buf, room, resultFrame(result), err)
	})
}

//export shim_go_event_find
func shim_go_event_find(handle C.uint64_t, topic string, id string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		result, err := v.Find(topic, copyString(id))
		return putBytes(buf, room, resultFrame(result), err)
	})
}

//export shim_go_event_reject
func shim_go_event_reject(handle C.uint64_t, topic string, group string, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Reject(topic, group, int(partition), int64(offset)))
	})
}

//export shim_go_event_reject_id
func shim_go_event_reject_id(handle C.uint64_t, topic string, group string, id string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.RejectID(topic, group, copyString(id)))
	})
}

//export shim_go_event_pause
func shim_go_event_pause(handle C.uint64_t, topic string, group string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Pause(topic, group))
	})
}

//export shim_go_event_resume
func shim_go_event_resume(handle C.uint64_t, topic string, group string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Resume(topic, group))
	})
}

//export shim_go_event_is_paused
func shim_go_event_is_paused(handle C.uint64_t, topic string, group string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.IsPaused(topic, group))
	})
}

//export shim_go_event_retry_now
func shim_go_event_retry_now(handle C.uint64_t, topic string, group string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		n, err := v.RetryNow(topic, group)
		return int64(n), err
	})
}

//export shim_go_event_retry_record_now
func shim_go_event_retry_record_now(handle C.uint64_t, topic string, group string, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.RetryRecordNow(topic, group, int(partition), int64(offset)))
	})
}

//export shim_go_event_seek
func shim_go_event_seek(handle C.uint64_t, topic string, group string, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.Seek(topic, group, int(partition), int64(offset)))
	})
}

//export shim_go_event_delete_group
func shim_go_event_delete_group(handle C.uint64_t, topic string, group string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.DeleteGroup(topic, group))
	})
}

//export shim_go_event_delete_topic
func shim_go_event_delete_topic(handle C.uint64_t, topic string) C.int64_t {
	return call(handle, func(v *event.Broker) (int64, error) {
		return boolResult(v.DeleteTopic(topic))
	})
}

//export shim_go_event_topic_publish
func shim_go_event_topic_publish(handle C.uint64_t, partition C.int64_t, payload string) C.int64_t {
	return call(handle, func(v *event.Topic) (int64, error) {
		return v.Publish(int(partition), copyString(payload))
	})
}

//export shim_go_event_consumer_leave
func shim_go_event_consumer_leave(handle C.uint64_t) C.int64_t {
	return call(handle, func(v *event.Consumer) (int64, error) {
		return boolResult(v.Leave())
	})
}

//export shim_go_event_consumer_ack
func shim_go_event_consumer_ack(handle C.uint64_t, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Consumer) (int64, error) {
		return boolResult(v.Ack(int(partition), int64(offset)))
	})
}

//export shim_go_event_consumer_retry
func shim_go_event_consumer_retry(handle C.uint64_t, partition C.int64_t, offset C.int64_t) C.int64_t {
	return call(handle, func(v *event.Consumer) (int64, error) {
		return boolResult(v.Retry(int(partition), int64(offset)))
	})
}
