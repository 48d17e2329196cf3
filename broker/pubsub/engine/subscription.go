package engine

import (
	"container/list"
	"iter"
)

// A Subscription is a subscription of a topic.
type Subscription struct {
	name   string
	tag    any     // nil after the end
	cursor *cursor // its own or its group's cursor
	lane   *queue  // queue of its worker with Lanes; nil with other dispatchers

	// Its elements in two linked lists, from which it is removed in constant time.
	inTopic  *list.Element
	inCursor *list.Element // nil after the removal
}

// An Ender is a tag whose End method is called when its subscription ends. Locks
// are held then, so End must neither wait nor call the engine.
type Ender interface{ End() }

func (s *Subscription) close() {
	if e, ok := s.tag.(Ender); ok { // first, because the thread of the lane may ask what has ended
		e.End()
	}
	s.tag = nil // the pool's queue, or a walk, may outlive the subscription (PS-23)
	if s.lane != nil {
		s.lane.close()
	}
}

// subscriptions returns the values of a list of subscriptions.
func subscriptions(l *list.List) iter.Seq[*Subscription] {
	return func(yield func(*Subscription) bool) {
		for e := l.Front(); e != nil; e = e.Next() {
			if !yield(e.Value.(*Subscription)) {
				return
			}
		}
	}
}
