package main

// #include "shim.h"
import "C"

import (
	"context"
	"slices"
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_send_many
func shim_go_event_send_many(
	handle C.uint64_t, topic, records string, count, timeout C.int64_t, positions *C.eb_event_position,
) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		return C.EB_OK, withRecords(e, records, count, func(copies []event.ProducerRecord) error {
			sent, err := b.SendMany(context.Background(), topic, copies,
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
	return callEntry(handle, func(e *entry, t *event.Topic) (int64, error) {
		return C.EB_OK, withRecords(e, records, count, func(copies []event.ProducerRecord) error {
			sent, err := t.SendMany(context.Background(), copies, event.SendManyOptions{Timeout: readTimeout(timeout)})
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
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		t, err := b.Topic(topic)
		if err != nil {
			return 0, err
		}
		return C.EB_OK, withRecords(e, records, count, func(copies []event.ProducerRecord) error {
			s, err := t.StartSendManyWithin(copies, readTimeout(timeout))
			if err == nil {
				*out = C.uint64_t(handles.addWaiter(e, s))
			}
			return err
		})
	})
}

//export shim_go_event_sender_stop_many
func shim_go_event_sender_stop_many(handle C.uint64_t, positions *C.eb_event_position, count C.int64_t) C.int64_t {
	return callEntry(handle, func(_ *entry, s *event.Sender) (int64, error) {
		sent, err := s.StopMany()
		handles.remove(uint64(handle))
		putPositions(positions, count, sent)
		return int64(len(sent)), err
	})
}

// putPositions writes at most room positions to the caller's array.
func putPositions(positions *C.eb_event_position, room C.int64_t, sent []event.Position) {
	copy(unsafe.Slice((*event.Position)(unsafe.Pointer(positions)), min(int(room), len(sent))), sent)
}

// A batchCopy holds the records of a send_many. They are copied before the broker validates them, because the caller's
// memory may change meanwhile.
type batchCopy struct {
	records    []event.ProducerRecord // they point into the other fields
	headers    []event.Header
	partitions []int
	frame      []byte
}

var batchCopies = sync.Pool{New: func() any { return new(batchCopy) }}

const (
	// maxRecordsFrame is more than the length of any valid frame of records.
	maxRecordsFrame = event.MaxBatch * (broker.MaxMaxPayload + 8*wordSize)
	// maxPooledFrame keeps a rare large batch from occupying memory as long as small batches follow.
	maxPooledFrame = 4 << 20
)

// withRecords calls send with a copy of the records in the frame that eb_event_send_many describes.
func withRecords(e *entry, frame string, count C.int64_t, send func([]event.ProducerRecord) error) error {
	if err := e.checkOpen(); err != nil {
		return err
	}
	if err := broker.CheckCount("records", int(count), event.MaxBatch); err != nil {
		return err
	}
	if len(frame) > maxRecordsFrame {
		return &broker.ArgumentError{Argument: "records", Reason: "are longer than the option max_payload allows"}
	}
	c := batchCopies.Get().(*batchCopy)
	err := c.read(frame, int(count))
	if err == nil {
		err = send(c.records)
	}
	// Only a broker in memory has finished with the strings. A file or a cluster may keep them for a later call.
	if e.handle&connected == 0 && len(frame) <= maxPooledFrame {
		batchCopies.Put(c)
	}
	return err
}

func (c *batchCopy) read(frame string, count int) error {
	c.frame = append(c.frame[:0], frame...)
	c.headers = c.headers[:0]
	c.records = slices.Grow(c.records[:0], count)[:count]
	c.partitions = slices.Grow(c.partitions[:0], count)[:count]
	r := wordReader{name: "records", left: c.frame}
	for i := range c.records {
		record := &c.records[i]
		*record = event.ProducerRecord{}
		text := func(field string) string {
			bytes, ok := r.readBytes()
			if !ok {
				r.failFrame("%s of record %d: is null", field, i)
			}
			return unsafe.String(unsafe.SliceData(bytes), len(bytes))
		}
		c.partitions[i] = int(r.readNumber())
		if c.partitions[i] != -1 {
			record.Partition = &c.partitions[i]
		}
		record.Payload = text("payload")
		if ms := r.readNumber(); ms != C.EB_EVENT_NOW {
			record.Time = timeOf(ms)
		}
		record.Key = text("key")
		first := len(c.headers)
		for range r.readCount(2 * wordSize) {
			c.headers = append(c.headers, event.Header{Name: text("a header's name"), Value: text("a header's value")})
		}
		record.Headers = c.headers[first:]
	}
	return r.end()
}
