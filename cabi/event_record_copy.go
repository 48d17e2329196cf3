package main

// #include "shim.h"
import "C"

import (
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A recordCopy holds the arguments of a send. They are copied before the broker validates them, because
// the caller's memory may change meanwhile. Copies are used again, so that the stored record is the only allocation.
type recordCopy struct {
	payload   string            // shares the memory of bytes, unless it is too long to copy
	options   event.SendOptions // its strings share the memory of bytes; its Partition is nil or &partition
	partition int
	bytes     []byte // the attributes, and then the payload
}

var recordCopies = sync.Pool{New: func() any { return new(recordCopy) }}

// copyRecord returns a copy with the partition, the payload and the attributes.
func copyRecord(e *entry, partition C.int64_t, payload, attributes string) (*recordCopy, error) {
	if err := e.checkOpen(); err != nil {
		return nil, err
	}
	if len(attributes) > broker.MaxMaxPayload+C.EB_EVENT_MIN_ATTRIBUTES {
		return nil, &broker.ArgumentError{
			Argument: "attributes",
			Reason:   "key and headers are longer than the option max_payload allows",
		}
	}
	r := recordCopies.Get().(*recordCopy)
	r.bytes = append(r.bytes[:0], attributes...)
	r.payload = payload
	if len(payload) <= broker.MaxMaxPayload { // the broker refuses a longer payload unread
		r.bytes = append(r.bytes, payload...)
		r.payload = unsafe.String(unsafe.SliceData(r.bytes[len(attributes):]), len(payload))
	}
	r.options = event.SendOptions{Headers: r.options.Headers[:0]}
	if partition != -1 {
		r.partition = int(partition)
		r.options.Partition = &r.partition
	}
	return r, readAttributes(&r.options, r.bytes[:len(attributes)])
}

func (r *recordCopy) setTimes(delay, notBefore, timeout C.int64_t) {
	r.options.NotBefore = optionalTime(int64(notBefore))
	r.options.Delay = duration(delay)
	r.options.Timeout = readTimeout(timeout)
}

// release lets a later call use the copy, if the broker is in memory. Such a broker stores the payload and the
// attributes in one new string. A file or a cluster may keep the strings themselves, for a call that is carried out
// later.
func (r *recordCopy) release(e *entry) {
	if e.handle&connected == 0 {
		r.payload = "" // may point to the caller's memory
		recordCopies.Put(r)
	}
}

// readAttributes adds the time, the key and the headers in the frame that eb_event_send describes to the options.
// Their strings share the memory of the frame.
func readAttributes(options *event.SendOptions, frame []byte) error {
	if len(frame) == 0 {
		return nil
	}
	r := wordReader{name: "attributes", left: frame}
	if ms := r.readNumber(); ms != C.EB_EVENT_NOW {
		options.Time = timeOf(ms)
	}
	options.Key = r.readView("key", "the key")
	for range r.readCount(2 * wordSize) {
		options.Headers = append(options.Headers,
			event.Header{Name: r.readView("headers", "a name"), Value: r.readView("headers", "a value")})
	}
	if len(r.left) > 0 && isID(r.left) { // the attributes of a delivered record are forwarded
		return nil
	}
	return r.end()
}

// isID reports whether the frame consists of one string that has the length of an id.
func isID(frame []byte) bool {
	r := wordReader{left: frame}
	id, _ := r.readBytes()
	return r.end() == nil && len(id) > 0 && len(id) <= event.MaxID
}
