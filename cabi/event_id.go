package main

// #include "shim.h"
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_send_record
func shim_go_event_send_record(
	handle C.uint64_t, topic, record string, timeout C.int64_t, receipt *C.eb_event_receipt,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecord(e, record, timeout, func(payload string, o event.SendOptions) error {
			sent, err := b.SendWithReceipt(contextOf(handle), topic, payload, o)
			if err == nil {
				putReceipt(receipt, sent)
			}
			return err
		})
	})
}

//export shim_go_event_topic_send_record
func shim_go_event_topic_send_record(
	handle C.uint64_t, record string, timeout C.int64_t, receipt *C.eb_event_receipt,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, t *event.Topic) (int64, error) {
		return C.EB_OK, withRecord(e, record, timeout, func(payload string, o event.SendOptions) error {
			sent, err := t.SendWithReceipt(contextOf(handle), payload, o)
			if err == nil {
				putReceipt(receipt, sent)
			}
			return err
		})
	})
}

//export shim_go_event_send_records
func shim_go_event_send_records(
	handle C.uint64_t, topic, records string, count, timeout C.int64_t, receipts *C.eb_event_receipt,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecords(e, fullRecords, records, count, func(copies []event.ProducerRecord) error {
			sent, err := b.SendManyWithReceipts(contextOf(handle), topic, copies,
				event.SendManyOptions{Timeout: readTimeout(timeout)})
			putReceipts(receipts, count, sent)
			return err
		})
	})
}

//export shim_go_event_topic_send_records
func shim_go_event_topic_send_records(
	handle C.uint64_t, records string, count, timeout C.int64_t, receipts *C.eb_event_receipt,
) C.int64_t {
	return callEntry(handle&^callBits, func(e *entry, t *event.Topic) (int64, error) {
		return C.EB_OK, withRecords(e, fullRecords, records, count, func(copies []event.ProducerRecord) error {
			sent, err := t.SendManyWithReceipts(contextOf(handle), copies,
				event.SendManyOptions{Timeout: readTimeout(timeout)})
			putReceipts(receipts, count, sent)
			return err
		})
	})
}

//export shim_go_event_sender_record
func shim_go_event_sender_record(
	handle C.uint64_t, topic, record string, timeout C.int64_t, out *C.uint64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecord(e, record, 0, func(payload string, o event.SendOptions) error {
			s, err := b.StartSendWithin(topic, payload, o, readTimeout(timeout))
			return putSender(out, e, s, err)
		})
	})
}

//export shim_go_event_sender_records
func shim_go_event_sender_records(
	handle C.uint64_t, topic, records string, count, timeout C.int64_t, out *C.uint64_t,
) C.int64_t {
	return startBatch(handle, topic, fullRecords, records, count, timeout, out)
}

//export shim_go_event_sender_stop_receipts
func shim_go_event_sender_stop_receipts(handle C.uint64_t, receipts *C.eb_event_receipt, count C.int64_t) C.int64_t {
	return call(handle, func(s *event.Sender) (int64, error) {
		sent, err := s.StopWithReceipts()
		handles.remove(uint64(handle))
		putReceipts(receipts, count, sent)
		return int64(len(sent)), err
	})
}

// putReceipts writes at most room receipts to the caller's array.
func putReceipts(receipts *C.eb_event_receipt, room C.int64_t, sent []event.Receipt) {
	out := unsafe.Slice(receipts, min(int(room), len(sent)))
	for i := range out {
		putReceipt(&out[i], sent[i])
	}
}

func putReceipt(out *C.eb_event_receipt, r event.Receipt) {
	*out = C.eb_event_receipt{partition: C.int64_t(r.Partition), offset: C.int64_t(r.Offset)}
	if r.Duplicate {
		out.duplicate = 1
	}
}
