package main

// #include "shim.h"
import "C"

import (
	"context"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_send
func shim_go_event_send(handle C.uint64_t, topic string, partition C.int64_t, payload, attributes string, timeout C.int64_t, offset *C.int64_t) C.int64_t {
	return shim_go_event_send_later(handle, topic, partition, payload, attributes, 0, 0, timeout, offset)
}

//export shim_go_event_send_later
func shim_go_event_send_later(handle C.uint64_t, topic string, partition C.int64_t, payload, attributes string, delay, notBefore, timeout C.int64_t, offset *C.int64_t) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		options, err := readSendOptions(e, partition, attributes, delay, notBefore, timeout)
		if err != nil {
			return 0, err
		}
		at, err := b.Send(context.Background(), topic, copyString(payload), options)
		return putPosition(offset, at, err)
	})
}

//export shim_go_event_sender
func shim_go_event_sender(handle C.uint64_t, topic string, partition C.int64_t, payload, attributes string, out *C.uint64_t) C.int64_t {
	return callEntry(handle, func(e *entry, b *event.Broker) (int64, error) {
		t, err := b.Topic(topic)
		if err != nil {
			return 0, err
		}
		options, err := readSendOptions(e, partition, attributes, 0, 0, 0)
		if err != nil {
			return 0, err
		}
		s, err := t.StartSend(copyString(payload), options)
		if err == nil {
			*out = C.uint64_t(handles.addWaiter(e, s))
		}
		return C.EB_OK, err
	})
}

//export shim_go_event_sender_wait
func shim_go_event_sender_wait(handle C.uint64_t, timeout C.int64_t) C.int64_t {
	return callEntry(handle, func(e *entry, s *event.Sender) (int64, error) {
		return waitFor(context.Background(), e, timeout, func(ctx context.Context) (int64, error) { return boolResult(s.Wait(ctx) == nil, nil) })
	})
}

//export shim_go_event_sender_stop
func shim_go_event_sender_stop(handle C.uint64_t, offset *C.int64_t) C.int64_t {
	return callEntry(handle, func(_ *entry, s *event.Sender) (int64, error) {
		at, err := s.Stop()
		handles.remove(uint64(handle))
		return putPosition(offset, at, err)
	})
}

//export shim_go_event_sender_check
func shim_go_event_sender_check(handle C.uint64_t) C.int64_t {
	return checkHandle[*event.Sender](handle)
}

//export shim_go_event_topic_send
func shim_go_event_topic_send(handle C.uint64_t, partition C.int64_t, payload, attributes string, timeout C.int64_t, offset *C.int64_t) C.int64_t {
	return shim_go_event_topic_send_later(handle, partition, payload, attributes, 0, 0, timeout, offset)
}

//export shim_go_event_topic_send_later
func shim_go_event_topic_send_later(handle C.uint64_t, partition C.int64_t, payload, attributes string, delay, notBefore, timeout C.int64_t, offset *C.int64_t) C.int64_t {
	return callEntry(handle, func(e *entry, t *event.Topic) (int64, error) {
		options, err := readSendOptions(e, partition, attributes, delay, notBefore, timeout)
		if err != nil {
			return 0, err
		}
		at, err := t.Send(context.Background(), copyString(payload), options)
		return putPosition(offset, at, err)
	})
}

// putPosition writes the offset and returns the partition.
func putPosition(offset *C.int64_t, at event.Position, err error) (int64, error) {
	if err == nil {
		*offset = C.int64_t(at.Offset)
	}
	return int64(at.Partition), err
}

func readSendOptions(e *entry, partition C.int64_t, attributes string, delay, notBefore, timeout C.int64_t) (event.SendOptions, error) {
	if err := e.checkOpen(); err != nil {
		return event.SendOptions{}, err
	}
	options, err := readAttributes(attributes)
	if err != nil {
		return options, err
	}
	if partition != -1 {
		options.Partition = new(int(partition))
	}
	if notBefore != 0 {
		options.NotBefore = timeOf(int64(notBefore))
	}
	options.Delay, options.Timeout = duration(delay), readTimeout(timeout)
	return options, nil
}

// readAttributes reads the frame that eb_event_send describes.
func readAttributes(frame string) (event.SendOptions, error) {
	var options event.SendOptions
	if frame == "" {
		return options, nil
	}
	if len(frame) > broker.MaxMaxPayload+C.EB_EVENT_MIN_ATTRIBUTES { // before the frame is copied
		return options, &broker.ArgumentError{Argument: "attributes", Reason: "key and headers are longer than the option max_payload allows"}
	}
	r := &wordReader{name: "attributes", left: []byte(frame)}
	if ms := r.readNumber(); ms != C.EB_EVENT_NOW {
		options.Time = timeOf(ms)
	}
	options.Key = r.readText("key", "the key")
	options.Headers = readList(r, 2*wordSize, func() event.Header {
		return event.Header{Name: r.readText("headers", "a name"), Value: r.readText("headers", "a value")}
	})
	return options, r.end()
}
