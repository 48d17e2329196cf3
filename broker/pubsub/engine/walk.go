package engine

import "github.com/eventbroker/eventbroker/broker"

// A Walk is a drain with the dispatcher [Synchronous]. It returns the waiting
// messages one at a time. Only one goroutine may use it, but any may settle its
// deliveries.
type Walk struct {
	engine    *Engine
	finish    *finish  // nil unless the walk is a part of closing
	isForOwed bool     // whether that walk offers only owed messages
	topics    []*topic // those that existed when the walk began

	nextTopic int     // the place in topics from which the walk looks for a due topic
	topic     *topic  // the current one; nil between topics
	roster    *roster // of the current topic; nil before the walk has arrived
	place     int     // of the current cursor in roster
	end       int     // the length of roster when the walk arrived

	last  *Delivery // of the current cursor, or nil
	ended bool      // guarded by the lock of the last delivery's topic
}

// Next returns the next delivery, or nil at the end of the walk. The previous
// delivery must be settled first. Next fails with a [RoomError] if the topic and
// the payload need more bytes than room, and with [broker.ErrClosed] if the
// engine is closed. If it fails with an error of the journal, call it again to
// continue with the next subscription.
func (w *Walk) Next(room int) (*Delivery, error) {
	if w.last != nil && !w.last.Settled() {
		return nil, &broker.ArgumentError{Argument: "walk", Reason: "has a delivery that is not settled"}
	}
	for !w.ended && (w.topic != nil || w.advance()) {
		d, err := w.offer(room)
		if d != nil || err != nil {
			return d, err
		}
		w.topic, w.roster = nil, nil
	}
	if !w.ended && w.nextTopic < len(w.topics) && w.engine.Closed() { // the idle topics were not asked
		return nil, broker.ErrClosed
	}
	w.nextTopic = len(w.topics)
	return nil, nil
}

// advance moves to the next due topic, and reports whether there is any.
func (w *Walk) advance() bool {
	if w.nextTopic == len(w.topics) {
		return false
	}
	place, found := w.engine.due.next(w.nextTopic)
	if !found || place >= len(w.topics) {
		return false
	}
	w.topic, w.nextTopic = w.topics[place], place+1
	return true
}

// offer returns the next delivery of the current topic, or nil at its end.
func (w *Walk) offer(room int) (*Delivery, error) {
	t := w.topic
	if err := t.lock(); err != nil {
		return nil, err
	}
	defer t.unlockAndLog()
	if w.roster == nil {
		w.roster = t.currentRoster()
		w.place, w.end = 0, len(w.roster.cursors)
	}
	for {
		if w.last == nil {
			w.place = t.nextUnsettled(w.roster, w.place)
		}
		if w.place >= w.end {
			return nil, nil
		}
		d, err := w.offerFrom(t, w.roster.cursors[w.place], room)
		if d != nil || isRoomError(err) {
			return d, err
		}
		w.last = nil
		w.place++
		if err != nil {
			return nil, err
		}
	}
}

// offerFrom returns the next delivery of a cursor, or nil if another call or
// walk uses the cursor (PS-10).
func (w *Walk) offerFrom(t *topic, c *cursor, room int) (*Delivery, error) {
	mine := w.last != nil
	isTurnOver := mine && !w.last.turnContinues
	isUsedByOther := !mine && c.busy
	if isTurnOver || isUsedByOther {
		return nil, nil
	}
	if w.finish != nil && !w.admits(c) {
		c.busy = false
		return nil, nil
	}
	d, err := t.offer(c, room)
	if d == nil {
		c.busy = mine && isRoomError(err) // the walk keeps the cursor until there is room
		return nil, err
	}
	d.walk = w
	w.last = d
	return d, nil
}

// moveOn reuses the confirmed delivery for the walk's next message in the current topic. If that message is not ready,
// it changes nothing and returns false.
func (w *Walk) moveOn(room int) bool {
	cursors := w.roster.cursors[:w.end]
	for place := w.place; place < len(cursors); place = w.roster.next(place + 1) {
		c := cursors[place]
		isUsedByOther := place > w.place && c.busy
		if isUsedByOther || !c.hasMessage() {
			continue
		}
		if !c.isReady(room) {
			return false
		}
		cursors[w.place].busy = false
		w.place = place
		c.begin(w.last)
		return true
	}
	return false
}

// End stops the walk. Its last delivery can still be settled. Calling End twice,
// or at the end of the walk, is allowed.
func (w *Walk) End() {
	if w.last == nil {
		w.ended = true
		return
	}
	w.last.topic.mu.Lock()
	defer w.last.topic.mu.Unlock()
	if !w.ended && w.last.settled && w.last.turnContinues {
		w.last.cursor.busy = false
	}
	w.ended = true
}
