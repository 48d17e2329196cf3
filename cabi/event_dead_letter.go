package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"encoding/binary"
	"iter"
	"math"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

//export shim_go_event_settle_with
func shim_go_event_settle_with(
	handle C.uint64_t, topic, group, member string, settlement *C.eb_event_settlement, reason string, now C.int64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		var at time.Time
		if now != -1 {
			at = timeOf(int64(now))
		}
		copied := readSettlements(nil, unsafe.Slice(settlement, 1))[0]
		result, err := b.SettleWith(topic, group, member, copied, reason, at)
		if err == nil {
			settlement.result = C.int64_t(result)
		}
		return C.EB_OK, err
	})
}

//export shim_go_event_failures
func shim_go_event_failures(handle C.uint64_t, topic, group string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		var count int64
		var tooSmall error
		err := private.ReadFailures(b, topic, group, func(list private.FailureList) {
			count, tooSmall = putFailures(buf, room, list.All)
		})
		return count, cmp.Or(err, tooSmall)
	})
}

func putFailures(buf unsafe.Pointer, room C.int64_t, failures iter.Seq[event.Failure]) (int64, error) {
	return putFrame(buf, room, failures, C.sizeof_eb_event_failure, func(header []byte, f event.Failure) {
		putRecordHeader(header, &f.Record)
		binary.LittleEndian.PutUint64(header[32:], uint64(max(f.Time.UnixMilli(), 0)))
		binary.LittleEndian.PutUint32(header[40:], uint32(len(f.Reason)))
		binary.LittleEndian.PutUint32(header[44:], uint32(len(f.Member)))
	}, func(f event.Failure) [4]string {
		return [4]string{f.Record.Payload, string(f.Record.Attributes), f.Reason, f.Member}
	})
}

//export shim_go_event_redeliver
func shim_go_event_redeliver(handle C.uint64_t, topic, group string, deliveries *C.int64_t, count C.int64_t) C.int64_t {
	return withDeliveries(handle, topic, group, deliveries, count, (*event.Broker).Redeliver)
}

//export shim_go_event_discard
func shim_go_event_discard(handle C.uint64_t, topic, group string, deliveries *C.int64_t, count C.int64_t) C.int64_t {
	return withDeliveries(handle, topic, group, deliveries, count, (*event.Broker).Discard)
}

// withDeliveries refuses a wrong count before it makes a slice, because that could panic.
func withDeliveries(
	handle C.uint64_t, topic, group string, deliveries *C.int64_t, count C.int64_t,
	f func(*event.Broker, string, string, []int64) (int, error),
) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		if err := e.checkOpen(); err != nil {
			return 0, err
		}
		if err := broker.CheckCount("deliveries", int(count), math.MaxInt32); err != nil {
			return 0, err
		}
		n, err := f(b, topic, group, unsafe.Slice((*int64)(unsafe.Pointer(deliveries)), count))
		return int64(n), err
	})
}
