package main

// #include "shim.h"
import "C"

import (
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/holder"
)

// This file tells package holder which handlers the threads of C run.

func init() {
	holder.Current = func() holder.Thread { return holder.Thread(C.shim_thread()) }
	holder.Register(findDeliveries)
}

// findDeliveries knows only the calling thread, because pub-sub gives the threads numbers of its own. A handler that
// moves between threads passes the token of its delivery instead.
func findDeliveries(thread holder.Thread) (holds []holder.Hold) {
	var found []*delivery
	if thread == holder.Current() {
		found = insideHandler.of(int64(C.shim_pubsub_thread()))
	} else if e := handles.get(uint64(thread)); e != nil {
		if d, isToken := e.value.(*delivery); isToken {
			found = append(found, d)
		}
	}
	for _, d := range found {
		d.mu.Lock()
		holds = append(holds, d.current.Hold())
		d.mu.Unlock()
	}
	return holds
}

//export shim_go_event_sender_follow
func shim_go_event_sender_follow(handle, thread C.uint64_t) C.int64_t {
	return call(handle, func(s *event.Sender) (int64, error) {
		private.Follow(s, holder.Thread(thread))
		return C.EB_OK, nil
	})
}
