package main

// #include "shim.h"
import "C"

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A sendCopy holds the records of a send. They are copied before the broker validates them, because the caller's
// memory may change meanwhile. Copies are used again, so that the stored record is the only allocation.
//
// First, read checks the caller's structs and borrows their strings. Then own copies each string into one buffer.
type sendCopy struct {
	payload string                 // of a single record
	options event.SendOptions      // of the record that was read last
	records []event.ProducerRecord // of a batch

	// The fields above point into these.
	headers    []event.Header
	partition  int   // of a single record
	partitions []int // one for each record of a batch
	bytes      []byte

	size      int  // bytes of all strings
	isTooLong bool // a record or the batch exceeds its limit, so the broker refuses it, and no string is copied
}

var sendCopies = sync.Pool{New: func() any { return new(sendCopy) }}

const (
	// maxHeaders is the most headers that fit into a record, because each counts at least two words.
	maxHeaders = broker.MaxMaxPayload / (2 * wordSize)
	// maxPooledBytes keeps a rare large batch from occupying memory as long as small batches follow.
	maxPooledBytes = 4 << 20
	tooLong        = "is longer than the option max_payload allows"
)

// A wrongField says what is wrong with a record.
type wrongField struct {
	argument string // "key"
	part     string // of a header: "name" or "value"; otherwise empty
	reason   string // "is null"
}

// ofSend returns the error for a single record, whose fields count as arguments.
func (w *wrongField) ofSend() error {
	if w.part != "" {
		return &broker.ArgumentError{Argument: w.argument, Reason: "a " + w.part + " " + w.reason}
	}
	return &broker.ArgumentError{Argument: w.argument, Reason: w.reason}
}

// ofBatch returns the error for the record with this index.
func (w *wrongField) ofBatch(index int) error {
	field := w.argument
	if w.part != "" {
		field = "a header's " + w.part
	}
	reason := fmt.Sprintf("%s of record %d: %s", field, index, w.reason)
	return &broker.ArgumentError{Argument: "records", Reason: reason}
}

// copyRecord returns a copy with one record. options may be nil.
func copyRecord(e *entry, payload string, options *C.eb_event_send_options) (*sendCopy, error) {
	if err := e.checkOpen(); err != nil {
		return nil, err
	}
	c := newSendCopy()
	if wrong := c.read(payload, options, &c.partition); wrong != nil {
		return nil, wrong.ofSend()
	}
	c.payload = payload
	if !c.isTooLong {
		c.bytes = slices.Grow(c.bytes[:0], c.size)
		c.own(&c.payload)
		if c.size > len(payload) {
			c.ownOptions(&c.options.Key, &c.options.ID, c.options.Headers)
		}
	}
	return c, nil
}

// copyBatch returns a copy of the caller's array.
func copyBatch(e *entry, records *C.eb_event_producer_record, count C.int64_t) (*sendCopy, error) {
	if err := cmp.Or(e.checkOpen(), broker.CheckCount("records", int(count), event.MaxBatch)); err != nil {
		return nil, err
	}
	c := newSendCopy()
	c.records = slices.Grow(c.records[:0], int(count))[:count]
	c.partitions = slices.Grow(c.partitions[:0], int(count))[:count]
	for i, given := range unsafe.Slice(records, count) {
		if wrong := c.readOfBatch(i, given); wrong != nil {
			return nil, wrong.ofBatch(i)
		}
		if c.size+len(c.headers)*2*wordSize > event.MaxBatchBytes { // the broker counts at least that
			c.records = c.records[:i+1]
			c.isTooLong = true
			break
		}
	}
	if !c.isTooLong {
		c.bytes = slices.Grow(c.bytes[:0], c.size)
		for i := range c.records {
			r := &c.records[i]
			c.own(&r.Payload)
			c.ownOptions(&r.Key, &r.ID, r.Headers)
		}
	}
	return c, nil
}

func newSendCopy() *sendCopy {
	c := sendCopies.Get().(*sendCopy)
	c.headers = c.headers[:0]
	c.size = 0
	return c
}

// readOfBatch sets the record with this index. Its strings are still the caller's.
func (c *sendCopy) readOfBatch(index int, given C.eb_event_producer_record) *wrongField {
	payload, problem := borrow(given.payload, given.payload_len)
	if problem != "" {
		return &wrongField{argument: "payload", reason: problem}
	}
	if wrong := c.read(payload, given.options, &c.partitions[index]); wrong != nil {
		return wrong
	}
	r, o := &c.records[index], &c.options // set field by field, because a composite literal would be copied
	r.Payload = payload
	r.Key, o.Key = o.Key, "" // a pooled copy must not point to the caller's memory
	r.ID, o.ID = o.ID, ""
	r.Headers = o.Headers
	r.Time = o.Time
	r.Partition = o.Partition
	r.Delay = o.Delay
	r.NotBefore = o.NotBefore
	r.Latest = o.Latest
	return nil
}

// read sets c.options, and adds the record to c.size. partition is the memory for the record's partition.
func (c *sendCopy) read(payload string, options *C.eb_event_send_options, partition *int) *wrongField {
	c.options = event.SendOptions{}
	size := uint(len(payload)) // unsigned, so that the lengths of the payload and the id cannot overflow
	if options != nil {
		if wrong := c.readOptions(options, partition); wrong != nil {
			return wrong
		}
		size = min(size+uint(len(c.options.ID)), broker.MaxMaxPayload+1) + uint(len(c.options.Key))
		for _, h := range c.options.Headers {
			size += uint(len(h.Name) + len(h.Value))
		}
	}
	if size > broker.MaxMaxPayload {
		c.isTooLong = true
	}
	c.size += int(size)
	return nil
}

// readOptions leaves the length of the id to the broker, which refuses a long payload or id unread.
func (c *sendCopy) readOptions(o *C.eb_event_send_options, partition *int) *wrongField {
	const size = C.sizeof_eb_event_send_options
	if !isAligned(unsafe.Pointer(o)) || o.size != size { // only then, because a call of C is slow
		if problem := C.shim_check_options(unsafe.Pointer(o), size); problem != nil {
			return &wrongField{argument: "options", reason: C.GoString(problem)}
		}
	}
	r := &c.options
	var problem string
	if r.Key, problem = borrowOptional(o.key, o.key_len); problem != "" {
		return &wrongField{argument: "key", reason: problem}
	}
	if len(r.Key) > broker.MaxMaxPayload { // the broker would read it first
		return &wrongField{argument: "key", reason: tooLong}
	}
	if r.ID, problem = borrowOptional(o.id, o.id_len); problem != "" {
		return &wrongField{argument: "id", reason: problem}
	}
	if wrong := readSendNumbers(r, partition, o); wrong != nil {
		return wrong
	}
	if count := o.header_count; count != 0 {
		return c.readHeaders(o.headers, count)
	}
	return nil
}

// readSendNumbers adds the options that are numbers to r.
func readSendNumbers(r *event.SendOptions, partition *int, o *C.eb_event_send_options) *wrongField {
	const notTruth = "is neither 0 nor 1"
	switch {
	case o.has_partition&^1 != 0:
		return &wrongField{argument: "has_partition", reason: notTruth}
	case o.has_time&^1 != 0:
		return &wrongField{argument: "has_time", reason: notTruth}
	case o.latest&^1 != 0:
		return &wrongField{argument: "latest", reason: notTruth}
	case o.partition != 0 && o.has_partition == 0:
		return &wrongField{argument: "partition", reason: "is set, but has_partition is 0"}
	case o.time_ms != 0 && o.has_time == 0:
		return &wrongField{argument: "time", reason: "is set, but has_time is 0"}
	}
	if o.has_partition == 1 {
		*partition = int(o.partition)
		r.Partition = partition
	}
	if o.has_time == 1 {
		r.Time = timeOf(int64(o.time_ms))
	}
	if o.delay_ms != 0 {
		r.Delay = duration(o.delay_ms)
	}
	if o.not_before_ms != 0 {
		r.NotBefore = timeOf(int64(o.not_before_ms))
	}
	r.Latest = o.latest == 1
	return nil
}

func (c *sendCopy) readHeaders(headers *C.eb_event_header, count C.int64_t) *wrongField {
	switch {
	case count < 0:
		return &wrongField{argument: "header_count", reason: "is negative"}
	case headers == nil:
		return &wrongField{argument: "headers", reason: "is null"}
	case !isAligned(unsafe.Pointer(headers)):
		return &wrongField{argument: "headers", reason: "is not aligned to 8"}
	case count > maxHeaders:
		return &wrongField{argument: "headers", reason: tooLong}
	}
	first := len(c.headers)
	for _, h := range unsafe.Slice(headers, count) {
		name, wrong := borrowOfHeader("name", h.name, h.name_len)
		if wrong != nil {
			return wrong
		}
		value, wrong := borrowOfHeader("value", h.value, h.value_len)
		if wrong != nil {
			return wrong
		}
		c.headers = append(c.headers, event.Header{Name: name, Value: value})
	}
	c.options.Headers = c.headers[first:]
	return nil
}

func borrowOfHeader(part string, text *C.char, length C.int64_t) (string, *wrongField) {
	s, problem := borrow(text, length)
	if len(s) > broker.MaxMaxPayload { // the broker would read it first
		problem = tooLong
	}
	if problem != "" {
		return "", &wrongField{argument: "headers", part: part, reason: problem}
	}
	return s, nil
}

func (c *sendCopy) ownOptions(key, id *string, headers []event.Header) {
	c.own(key)
	c.own(id)
	for i := range headers {
		c.own(&headers[i].Name)
		c.own(&headers[i].Value)
	}
}

// own replaces a string of the caller by a copy. c.bytes has room for it.
func (c *sendCopy) own(text *string) {
	if start := len(c.bytes); *text != "" {
		c.bytes = append(c.bytes, *text...)
		*text = unsafe.String(&c.bytes[start], len(*text))
	}
}

// release lets a later call use the copy, if the broker is in memory. Such a broker stores each record in one new
// string. A file or a cluster may keep the strings themselves, for a call that is carried out later.
func (c *sendCopy) release(e *entry) {
	if e.handle&connected == 0 && !c.isTooLong && c.size <= maxPooledBytes {
		// An empty payload, and the headers that append has moved, still point to the caller's memory.
		c.payload = ""
		clear(c.headers)
		sendCopies.Put(c)
	}
}

// borrow returns a string of the caller without a copy, or what is wrong with it.
func borrow(text *C.char, length C.int64_t) (s, problem string) {
	switch {
	case text == nil:
		return "", "is null"
	case length < 0:
		return "", "has a negative length"
	case length == 0: // text may then be any number, which Go must not keep as a pointer
		return "", ""
	}
	return unsafe.String((*byte)(unsafe.Pointer(text)), length), ""
}

// borrowOptional is borrow for a string that may be NULL if it is empty.
func borrowOptional(text *C.char, length C.int64_t) (s, problem string) {
	if length == 0 {
		return "", ""
	}
	return borrow(text, length)
}

func isAligned(p unsafe.Pointer) bool { return uintptr(p)%wordSize == 0 }
