package main

// #include "shim.h"
import "C"

import (
	"encoding/binary"
	"slices"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_inspect_frames
func shim_go_event_inspect_frames(handle C.uint64_t, topic string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		status, err := b.Inspect(topic)
		return putBytes(buf, room, resultFrame(status), err)
	})
}

//export shim_go_event_pending_frames
func shim_go_event_pending_frames(
	handle C.uint64_t, topic, group string, maxRecords C.int64_t, buf unsafe.Pointer, room C.int64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		records, err := b.Pending(topic, group, int(maxRecords))
		return putBytes(buf, room, resultFrame(records), err)
	})
}

//export shim_go_event_peek
func shim_go_event_peek(
	handle C.uint64_t, topic, group string, partition, offset, maxRecords C.int64_t, buf unsafe.Pointer, room C.int64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		records, err := b.Peek(topic, group, int(partition), int64(offset), int(maxRecords))
		if err != nil {
			return 0, err
		}
		return putAllRecords(buf, room, records)
	})
}

//export shim_go_event_delayed
func shim_go_event_delayed(
	handle C.uint64_t, topic string, afterDue, afterSequence, maxRecords C.int64_t, buf unsafe.Pointer, room C.int64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		records, err := b.Delayed(topic, optionalTime(int64(afterDue)), int64(afterSequence), int(maxRecords))
		if err != nil {
			return 0, err
		}
		return putFrame(buf, room, slices.Values(records), C.sizeof_eb_event_delayed_record,
			func(header []byte, d event.DelayedRecord) {
				putRecordHeader(header, &d.Record)
				binary.LittleEndian.PutUint64(header[32:], uint64(milliseconds(d.Due)))
				binary.LittleEndian.PutUint64(header[40:], uint64(d.Sequence))
			}, func(d event.DelayedRecord) [4]string {
				return [4]string{d.Record.Payload, string(d.Record.Attributes)}
			})
	})
}

//export shim_go_event_failures_after
func shim_go_event_failures_after(
	handle C.uint64_t, topic, group string, after, maxRecords C.int64_t, buf unsafe.Pointer, room C.int64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		failures, err := b.FailuresAfter(topic, group, int64(after), int(maxRecords))
		if err != nil {
			return 0, err
		}
		return putFailures(buf, room, slices.Values(failures))
	})
}
