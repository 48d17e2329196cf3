package main

// #include "shim.h"
import "C"

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
)

//export shim_go_event_consumer_next
func shim_go_event_consumer_next(
	handle C.uint64_t, settlements *C.eb_event_settlement, count, maxRecords, timeout C.int64_t, buf unsafe.Pointer,
	room C.int64_t,
) C.int64_t {
	return next(handle, settlements, count, maxRecords, &private.NextOptions{Timeout: readTimeout(timeout)}, buf, room)
}

//export shim_go_event_consumer_next_at
func shim_go_event_consumer_next_at(
	handle C.uint64_t, settlements *C.eb_event_settlement, count, maxRecords, now C.int64_t, buf unsafe.Pointer,
	room C.int64_t,
) C.int64_t {
	return next(handle, settlements, count, maxRecords, &private.NextOptions{Now: timeOf(int64(now))}, buf, room)
}

func next(
	handle C.uint64_t, settlements *C.eb_event_settlement, count, maxRecords C.int64_t, options *private.NextOptions,
	buf unsafe.Pointer, room C.int64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, c *event.Consumer) (int64, error) {
		if err := e.checkOpen(); err != nil {
			return 0, err
		}
		if need := private.MaxRecordOfConsumer(c); maxRecords > 0 && int(room) < need {
			return 0, needError(need)
		}
		if err := broker.CheckCount("settlements", int(count), event.MaxBatch); err != nil {
			return 0, err
		}
		var scratch struct { // a worker mostly handles one record at a time
			settlements [1]event.Settlement
			settled     [1]int
			records     [1]event.ConsumerRecord
		}
		given := unsafe.Slice(settlements, count)
		options.Room = int(room)
		options.BlockThread = true
		taken, err := private.Next(e.open, c, event.Taken{Settled: scratch.settled[:0], Records: scratch.records[:0]},
			readSettlements(scratch.settlements[:0], given), int(maxRecords), options)
		for i, result := range taken.Settled {
			given[i].result = C.int64_t(result)
		}
		putConsumerRecords(buf, taken.Records)
		return int64(len(taken.Records)), err
	})
}

var outcomes = []event.Outcome{
	C.EB_EVENT_ACK:     event.Ack,
	C.EB_EVENT_RETRY:   event.Retry,
	C.EB_EVENT_REJECT:  event.Reject,
	C.EB_EVENT_RELEASE: event.Release,
	C.EB_EVENT_KEEP:    event.Keep,
	C.EB_EVENT_FAIL:    event.Fail,
}

// readSettlements copies the settlements, like readPositions.
func readSettlements(dst []event.Settlement, settlements []C.eb_event_settlement) []event.Settlement {
	dst = slices.Grow(dst, len(settlements))[:len(settlements)]
	for i := range dst {
		s := &settlements[i]
		copied := &dst[i] // set field by field, because a composite literal would be copied
		copied.Partition = int(s.partition)
		copied.Delivery = int64(s.delivery)
		copied.Rest = duration(s.rest_ms)
		if outcome := int(s.outcome); 0 <= outcome && outcome < len(outcomes) {
			copied.Outcome = outcomes[outcome]
		} else {
			copied.Outcome = event.Outcome(strconv.Itoa(outcome)) // for the error
		}
	}
	return dst
}

// duration converts milliseconds. If the number would overflow, the result is another duration
// that is out of range for every argument.
func duration(ms C.int64_t) time.Duration {
	return time.Duration(min(max(ms, -1<<40), 1<<40)) * time.Millisecond
}

// readTimeout converts milliseconds, of which -1 means without limit.
func readTimeout(ms C.int64_t) time.Duration {
	if ms == -1 {
		return event.Forever
	}
	return duration(ms)
}

// timeOf converts milliseconds since 1970. All negative numbers are out of range, but one of them
// is the zero time, which the broker would replace by the current time.
func timeOf(ms int64) time.Time { return time.UnixMilli(max(ms, -1)) }

// optionalTime is timeOf, but returns the zero time for 0.
func optionalTime(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return timeOf(ms)
}

func putConsumerRecords(buf unsafe.Pointer, records []event.ConsumerRecord) {
	const size = C.sizeof_eb_event_consumer_record
	payloads := unsafe.Add(buf, len(records)*size)
	for i := range records {
		r := &records[i]
		putRecordHeader(unsafe.Slice((*byte)(unsafe.Add(buf, i*size)), size), r)
		text := unsafe.Slice((*byte)(payloads), len(r.Payload)+len(r.Attributes))
		copy(text[copy(text, r.Payload):], r.Attributes)
		payloads = unsafe.Add(payloads, len(text))
	}
}

func putRecordHeader(header []byte, r *event.ConsumerRecord) {
	binary.LittleEndian.PutUint64(header, uint64(r.Offset))
	binary.LittleEndian.PutUint64(header[8:], uint64(r.Delivery))
	binary.LittleEndian.PutUint32(header[16:], uint32(r.Partition))
	binary.LittleEndian.PutUint32(header[20:], uint32(r.Attempt))
	binary.LittleEndian.PutUint32(header[24:], uint32(len(r.Payload)))
	binary.LittleEndian.PutUint32(header[28:], uint32(len(r.Attributes)))
}

//export shim_go_event_consumer_next_rebalance
func shim_go_event_consumer_next_rebalance(
	handle C.uint64_t, timeout C.int64_t, revoked, assigned *C.uint64_t,
) C.int64_t {
	return callEntry(handle, func(e *entry, c *event.Consumer) (int64, error) {
		return waitFor(e.open, e, timeout, func(ctx context.Context) (int64, error) {
			r, err := c.NextRebalance(ctx)
			if err != nil {
				if errors.Is(err, ctx.Err()) {
					err = nil
				}
				return 0, err
			}
			*revoked = partitionSet(r.Revoked)
			*assigned = partitionSet(r.Assigned)
			return 1, nil
		})
	})
}

// waitFor is within for a call that needs an open broker.
func waitFor(
	parent context.Context, e *entry, timeout C.int64_t, f func(context.Context) (int64, error),
) (int64, error) {
	if err := e.checkOpen(); err != nil {
		return 0, err
	}
	return within(parent, "timeout", timeout, f)
}

// within calls f with a context that ends after the argument's milliseconds; -1 means no limit.
func within(
	parent context.Context, argument string, ms C.int64_t, f func(context.Context) (int64, error),
) (int64, error) {
	if ms == -1 {
		return f(parent)
	}
	if err := checkMilliseconds(argument, ms); err != nil {
		return 0, err
	}
	ctx, cancel := context.WithTimeout(parent, duration(ms))
	defer cancel()
	return f(ctx)
}

// partitionSet returns a number in which bit p stands for partition p.
func partitionSet(partitions []int) (set C.uint64_t) {
	for _, p := range partitions {
		set |= 1 << p
	}
	return set
}

//export shim_go_event_wait_idle
func shim_go_event_wait_idle(handle C.uint64_t, topic, group string, timeout C.int64_t) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		return waitFor(context.Background(), e, timeout, func(ctx context.Context) (int64, error) {
			return C.EB_OK, b.WaitIdle(ctx, topic, group)
		})
	})
}

// putAllRecords writes the records and returns their number, unless the buffer is too small.
func putAllRecords(buf unsafe.Pointer, room C.int64_t, records []event.ConsumerRecord) (int64, error) {
	size := 0
	for i := range records {
		size += records[i].Size()
	}
	if size > int(room) {
		return 0, needError(size)
	}
	putConsumerRecords(buf, records)
	return int64(len(records)), nil
}

//export shim_go_event_join_with
func shim_go_event_join_with(
	handle C.uint64_t, topic, group, member string, rules C.eb_event_rules, partitions *C.uint64_t,
) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		if _, err := readSwitch("jitter", rules.jitter); err != nil {
			return 0, err
		}
		owned, err := b.JoinWith(topic, group, member, event.Rules{
			MaxAttempts: int(rules.max_attempts),
			Backoff:     duration(rules.backoff_ms),
			MaxBackoff:  duration(rules.max_backoff_ms),
			Jitter:      rules.jitter == C.EB_ON,
			HandOver:    duration(rules.hand_over_ms),
			Order:       readOrder(rules.order),
		})
		if err == nil {
			*partitions = partitionSet(owned)
		}
		return C.EB_OK, err
	})
}

// orders has the omitted order at 0.
var orders = []event.Order{C.EB_EVENT_BY_PARTITION: event.ByPartition, C.EB_EVENT_BY_KEY: event.ByKey}

// readOrder converts an unknown number to its digits, which the broker refuses.
func readOrder(order C.int64_t) event.Order {
	if order < 0 || int(order) >= len(orders) {
		return event.Order(strconv.Itoa(int(order)))
	}
	return orders[order]
}
