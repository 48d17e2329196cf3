package service

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// closings has the work of the closings that are in progress. Each send in memory reads the list, so it has no lock,
// and a change replaces it.
var closings closingList

type closingList struct {
	mu   sync.Mutex
	list atomic.Pointer[[]*lastWork] // nil if it is empty
}

func (c *closingList) add(w *lastWork) (remove func()) {
	c.change(func(list []*lastWork) []*lastWork { return append(list, w) })
	return func() {
		c.change(func(list []*lastWork) []*lastWork {
			return slices.DeleteFunc(list, func(other *lastWork) bool { return other == w })
		})
	}
}

func (c *closingList) change(f func([]*lastWork) []*lastWork) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if list := f(slices.Clone(c.read())); len(list) > 0 {
		c.list.Store(&list)
	} else {
		c.list.Store(nil)
	}
}

func (c *closingList) read() []*lastWork {
	if list := c.list.Load(); list != nil {
		return *list
	}
	return nil
}

// HasClosings reports whether sends must call [NoteSend].
func HasClosings() bool { return closings.list.Load() != nil }

// NoteSend must precede each send to a topic in memory, on the sender's thread. b is as in [Group].
func NoteSend(ctx context.Context, b any, topic string) {
	for _, w := range closings.read() {
		w.noteSend(ctx, b, topic)
	}
}
