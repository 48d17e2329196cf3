package engine

import "github.com/eventbroker/eventbroker/broker"

// A Walk is a drain with the dispatcher [Synchronous]. It returns the waiting
// messages one at a time. Only one goroutine may use it, but any may settle its
// deliveries.
type Walk struct {
	topics  []*topic  // the current topic and the remaining ones
	cursors []*cursor // the current cursor and the remaining ones of the current topic
	fresh   bool      // whether cursors must still be set for the current topic
	last    *Delivery
	ended   bool // guarded by the lock of the last delivery's topic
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
	for {
		d, err := w.offer(room)
		if d != nil || err != nil {
			return d, err
		}
		if !w.advance() {
			return nil, nil
		}
	}
}

// offer returns the next delivery of the current topic, or nil at its end.
func (w *Walk) offer(room int) (*Delivery, error) {
	if w.ended || len(w.topics) == 0 {
		return nil, nil
	}
	t := w.topics[0]
	if err := t.lock(); err != nil {
		return nil, err
	}
	defer t.unlockAndLog()
	if w.fresh {
		w.fresh = false
		w.cursors = t.activeCursors()
	}
	for len(w.cursors) > 0 {
		d, err := w.offerFrom(t, w.cursors[0], room)
		if d != nil || isRoomError(err) {
			return d, err
		}
		w.last = nil
		w.cursors = w.cursors[1:]
		if err != nil {
			return nil, err
		}
	}
	return nil, nil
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
	for i, c := range w.cursors {
		isUsedByOther := i > 0 && c.busy
		if isUsedByOther || !c.hasMessage() {
			continue
		}
		if !c.isReady(room) {
			return false
		}
		w.cursors[0].busy = false
		w.cursors = w.cursors[i:]
		c.begin(w.last)
		return true
	}
	return false
}

// advance moves to the next topic.
func (w *Walk) advance() bool {
	if w.ended || len(w.topics) == 0 {
		return false
	}
	w.topics = w.topics[1:]
	w.fresh = true
	return true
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
