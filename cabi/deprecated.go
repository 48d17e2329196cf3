package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_topic_publish_many
func shim_go_event_topic_publish_many(
	handle C.uint64_t, messages string, count C.int64_t, offsets *C.int64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, t *event.Topic) (int64, error) {
		var scratch [64]event.Message
		copies, err := readMessages(scratch[:0], e, messages, int(count))
		if err != nil {
			return 0, err
		}
		results := unsafe.Slice((*int64)(unsafe.Pointer(offsets)), count)
		_, err = t.AppendPublishMany(results[:0], copies) //nolint:staticcheck // deprecated, too
		return C.EB_OK, err
	})
}

//export shim_go_event_consumer_ack_many
func shim_go_event_consumer_ack_many(
	handle C.uint64_t, positions *C.eb_event_position, count C.int64_t, acked *C.uint8_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, c *event.Consumer) (int64, error) {
		var scratch [64]event.Position
		copies, err := readPositions(scratch[:0], e, positions, count)
		if err != nil {
			return 0, err
		}
		_, err = c.AppendAckMany(bools(acked, count)[:0], copies) //nolint:staticcheck // deprecated, too
		return C.EB_OK, err
	})
}
