package main

// #include <stdint.h>
import "C"

import (
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

//export shim_go_event_reason
func shim_go_event_reason(
	text, cause, file string, line C.int64_t, function string, buf unsafe.Pointer, room C.int64_t,
) (result C.int64_t) {
	defer recoverPanic(&result)
	reason := service.Reason{Text: text, Cause: cause, File: file, Line: int(line), Function: function}
	size, err := putBytes(buf, room, []byte(reason.Format(event.MaxReason)), nil)
	if err != nil {
		return report(err)
	}
	return C.int64_t(size)
}
