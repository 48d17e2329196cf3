package main

// #include "shim.h"
import "C"

import (
	"time"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
)

//export shim_go_event_describe
func shim_go_event_describe(handle C.uint64_t, topic string, buf unsafe.Pointer, room C.int64_t) C.int64_t {
	return call(handle, func(b *event.Broker) (int64, error) {
		d, err := b.Describe(topic)
		var w wordWriter
		w.addDescription(d)
		return putBytes(buf, room, w.bytes, err)
	})
}

func (w *wordWriter) addDescription(d event.TopicDescription) {
	w.addNumber(int64(len(d.Partitions)))
	for _, p := range d.Partitions {
		w.addNumbers(p.Earliest, p.Next, int64(p.Retained))
	}
	w.addNumber(int64(len(d.Groups)))
	for _, g := range d.Groups {
		w.addText(g.Name)
		w.addTexts(g.Members)
		w.addNumber(int64(len(g.Partitions)))
		for i := range g.Partitions {
			w.addGroupPartition(&g.Partitions[i])
		}
	}
}

func (w *wordWriter) addGroupPartition(p *event.GroupPartition) {
	inFlight, _ := boolResult(p.InFlight, nil)
	w.addNullable(p.Owner)
	w.addNumbers(p.Committed, int64(p.Lag), int64(p.Attempts), int64(p.DeadLetters), inFlight, milliseconds(p.Since))
}

// milliseconds returns the milliseconds since 1970, or 0 for the zero time.
func milliseconds(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}
