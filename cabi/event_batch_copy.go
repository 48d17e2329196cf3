package main

// #include "shim.h"
import "C"

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A recordForm says which frame of eventbroker.h holds the records.
type recordForm int

const (
	shortRecords recordForm = iota // of eb_event_send_many
	fullRecords                    // of eb_event_send_records: each also has an id, a delay and replace
	fullRecord                     // of eb_event_send_record: errors name the field, as for eb_event_send
)

// argument returns the name of the frame in errors.
func (f recordForm) argument() string {
	if f == fullRecord {
		return "record"
	}
	return "records"
}

// A batchCopy holds the records of a frame. They are copied before the broker validates them, because the caller's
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
	maxRecordsFrame = event.MaxBatch * (broker.MaxMaxPayload + 12*wordSize)
	// maxPooledFrame keeps a rare large batch from occupying memory as long as small batches follow.
	maxPooledFrame = 4 << 20
)

// withRecords calls send with a copy of the records in the frame.
func withRecords(
	e *entry, form recordForm, frame string, count C.int64_t, send func([]event.ProducerRecord) error,
) error {
	if err := e.checkOpen(); err != nil {
		return err
	}
	if err := broker.CheckCount("records", int(count), event.MaxBatch); err != nil {
		return err
	}
	if len(frame) > maxRecordsFrame {
		return &broker.ArgumentError{
			Argument: form.argument(),
			Reason:   "the frame is longer than the option max_payload allows",
		}
	}
	c := batchCopies.Get().(*batchCopy)
	err := c.read(form, frame, int(count))
	if err == nil {
		err = send(c.records)
	}
	// Only a broker in memory has finished with the strings. A file or a cluster may keep them for a later call.
	if e.handle&connected == 0 && len(frame) <= maxPooledFrame {
		batchCopies.Put(c)
	}
	return err
}

// withRecord calls send with a copy of the record in the frame that eb_event_send_record describes.
func withRecord(e *entry, frame string, timeout C.int64_t, send func(string, event.SendOptions) error) error {
	return withRecords(e, fullRecord, frame, 1, func(copies []event.ProducerRecord) error {
		r := &copies[0]
		return send(r.Payload, event.SendOptions{
			Key:       r.Key,
			Headers:   r.Headers,
			Time:      r.Time,
			Partition: r.Partition,
			Timeout:   readTimeout(timeout),
			Delay:     r.Delay,
			NotBefore: r.NotBefore,
			ID:        r.ID,
			Latest:    r.Latest,
		})
	})
}

func (c *batchCopy) read(form recordForm, frame string, count int) error {
	c.frame = append(c.frame[:0], frame...)
	c.headers = c.headers[:0]
	c.records = slices.Grow(c.records[:0], count)[:count]
	c.partitions = slices.Grow(c.partitions[:0], count)[:count]
	r := recordReader{wordReader: wordReader{name: form.argument(), left: c.frame}, form: form}
	for i := range c.records {
		r.index = i
		record := &c.records[i]
		*record = event.ProducerRecord{}
		c.partitions[i] = int(r.readNumber())
		if c.partitions[i] != -1 {
			record.Partition = &c.partitions[i]
		}
		record.Payload = r.readField("payload", "payload")
		if ms := r.readNumber(); ms != C.EB_EVENT_NOW {
			record.Time = timeOf(ms)
		}
		record.Key = r.readField("key", "key")
		first := len(c.headers)
		for range r.readCount(2 * wordSize) {
			name := r.readField("headers", "a header's name")
			c.headers = append(c.headers, event.Header{Name: name, Value: r.readField("headers", "a header's value")})
		}
		record.Headers = c.headers[first:]
		if form != shortRecords {
			record.ID = r.readField("id", "id")
			record.Delay = duration(C.int64_t(r.readNumber()))
			record.NotBefore = optionalTime(r.readNumber())
			record.Latest = r.readLatest()
		}
	}
	return r.end()
}

// A recordReader reads the fields of records, and names the record and the field in errors.
type recordReader struct {
	wordReader
	form  recordForm
	index int // of the current record
}

// readField returns a string that shares the memory of the frame.
func (r *recordReader) readField(argument, field string) string {
	bytes, ok := r.readBytes()
	if !ok {
		r.failField(argument, field, "is null")
	}
	return unsafe.String(unsafe.SliceData(bytes), len(bytes))
}

func (r *recordReader) readLatest() bool {
	n := r.readNumber()
	if n != 0 && n != C.EB_EVENT_LATEST {
		r.failField("latest", "latest", "must be 0 or EB_EVENT_LATEST")
	}
	return n == C.EB_EVENT_LATEST
}

// failField names the argument of eb_event_send for a single record, and the field and its record for a batch.
func (r *recordReader) failField(argument, field, reason string) {
	if r.form == fullRecord {
		r.fail(argument, "%s %s", field, reason)
		return
	}
	r.failFrame("%s of record %d: %s", field, r.index, reason)
}
