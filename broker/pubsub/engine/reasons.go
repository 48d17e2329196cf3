package engine

import (
	"container/list"
	"fmt"
)

// maxReasons is how many reasons a topic keeps. Clients often subscribe under new names, which never come back (PS-17).
const maxReasons = 1000

// reasons says why the latest subscriptions of a topic were disconnected. The zero value is empty.
type reasons struct {
	byName map[string]*list.Element
	order  list.List // of reason, oldest first
}

type reason struct{ name, text string }

// add keeps the reason for a name that has none.
func (r *reasons) add(name, text string) {
	if r.byName == nil {
		r.byName = map[string]*list.Element{}
	}
	if r.order.Len() == maxReasons {
		r.remove(r.order.Front().Value.(reason).name)
	}
	r.byName[name] = r.order.PushBack(reason{name, text})
}

func (r *reasons) remove(name string) {
	if e := r.byName[name]; e != nil {
		r.order.Remove(e)
		delete(r.byName, name)
	}
}

// of returns "" if the name has no reason.
func (r *reasons) of(name string) string {
	if e := r.byName[name]; e != nil {
		return e.Value.(reason).text
	}
	return ""
}

func disconnectReason(next, earliest int64) string {
	return fmt.Sprintf("its next message, %d, is no longer kept; the earliest is %d", next, earliest)
}
