package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_send_many
func shim_go_event_send_many(
	handle C.uint64_t, topic, records string, count, timeout C.int64_t, positions *C.eb_event_position,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecords(e, shortRecords, records, count, func(copies []event.ProducerRecord) error {
			sent, err := b.SendManyWithReceipts(contextOf(handle), topic, copies,
				event.SendManyOptions{Timeout: readTimeout(timeout)})
			putPositions(positions, count, sent)
			return err
		})
	})
}

//export shim_go_event_topic_send_many
func shim_go_event_topic_send_many(
	handle C.uint64_t, records string, count, timeout C.int64_t, positions *C.eb_event_position,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, t *event.Topic) (int64, error) {
		return C.EB_OK, withRecords(e, shortRecords, records, count, func(copies []event.ProducerRecord) error {
			sent, err := t.SendManyWithReceipts(contextOf(handle), copies,
				event.SendManyOptions{Timeout: readTimeout(timeout)})
			putPositions(positions, count, sent)
			return err
		})
	})
}

//export shim_go_event_sender_many
func shim_go_event_sender_many(handle C.uint64_t, topic, records string, count C.int64_t, out *C.uint64_t) C.int64_t {
	return shim_go_event_sender_many_within(handle, topic, records, count, -1, out)
}

//export shim_go_event_sender_many_within
func shim_go_event_sender_many_within(
	handle C.uint64_t, topic, records string, count, timeout C.int64_t, out *C.uint64_t,
) C.int64_t {
	return startBatch(handle, topic, shortRecords, records, count, timeout, out)
}

func startBatch(
	handle C.uint64_t, topic string, form recordForm, records string, count, timeout C.int64_t, out *C.uint64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecords(e, form, records, count, func(copies []event.ProducerRecord) error {
			s, err := b.StartSendManyWithin(topic, copies, readTimeout(timeout))
			return putSender(out, e, s, err)
		})
	})
}

//export shim_go_event_sender_stop_many
func shim_go_event_sender_stop_many(handle C.uint64_t, positions *C.eb_event_position, count C.int64_t) C.int64_t {
	return callEntry(handle, func(_ *entry, s *event.Sender) (int64, error) {
		sent, err := s.StopWithReceipts()
		handles.remove(uint64(handle))
		putPositions(positions, count, sent)
		return int64(len(sent)), err
	})
}

// putPositions writes at most room positions to the caller's array. It takes receipts, which saves a list of positions.
func putPositions(positions *C.eb_event_position, room C.int64_t, sent []event.Receipt) {
	out := unsafe.Slice(positions, min(int(room), len(sent)))
	for i := range out {
		out[i] = C.eb_event_position{partition: C.int64_t(sent[i].Partition), offset: C.int64_t(sent[i].Offset)}
	}
}
