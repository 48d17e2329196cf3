package engine

import (
	"iter"
	"sync"
)

// A cursor is *due* if it may have an unsettled message, and a topic if it may have such a cursor. Drain, WaitIdle and
// a closing visit only these, so idle topics and subscriptions cost them nothing (PS-23).
//
// Whatever gives a cursor a message marks it. The mark stays until a visit finds no message. So handling a message pays
// nothing for it, and a busy topic does not take the lock that all topics share.

// dueTopics has the places of the due topics in Engine.order. Its lock is taken after a topic's lock.
type dueTopics struct {
	mu     sync.Mutex
	places indexSet
}

func (d *dueTopics) next(from int) (place int, found bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.places.next(from)
}

// A roster has the cursors of a topic that have members, in the order in which a drain serves them: the order in which
// their first members subscribed (PS-05, PS-14). No cursor changes its place, so a walk needs no copy. The topic's lock
// guards it.
type roster struct {
	cursors []*cursor
	gap     cursor // has no members, and takes the places of the subscriptions that have ended
	gaps    int
	dueFrom int      // all cursors from this place on are due, so that a publish marks them in one step
	due     indexSet // the places of the due cursors before dueFrom
}

// next returns the place of the first due cursor from this place on, or at least len(r.cursors) if there is none.
func (r *roster) next(from int) int {
	if from >= r.dueFrom {
		return from
	}
	if place, found := r.due.next(from); found {
		return min(place, r.dueFrom)
	}
	return r.dueFrom
}

func (r *roster) unmark(place int) {
	for ; r.dueFrom <= place; r.dueFrom++ {
		r.due.add(r.dueFrom)
	}
	r.due.remove(place)
}

// currentRoster returns the roster, and builds it if the last one was dropped.
func (t *topic) currentRoster() *roster {
	if t.roster == nil {
		t.roster = &roster{gap: cursor{topic: t}}
		for s := range subscriptions(&t.subs) {
			if s.inCursor.Prev() == nil {
				s.cursor.place = len(t.roster.cursors)
				t.roster.cursors = append(t.roster.cursors, s.cursor)
			}
		}
	}
	return t.roster
}

// enlist follows the first member of a cursor.
func (t *topic) enlist(c *cursor) {
	if r := t.roster; r != nil {
		c.place = len(r.cursors)
		r.cursors = append(r.cursors, c)
	}
}

// delist precedes the end of a cursor's first member.
func (t *topic) delist(c *cursor) {
	r := t.roster
	if r == nil {
		return
	}
	// A group goes to another place, but a walk must still find it at the old one (PS-14).
	if r.gaps++; c.id.Group || r.gaps > len(r.cursors)/2 {
		t.dropRoster()
		return
	}
	r.cursors[c.place] = &r.gap
}

// dropRoster makes the next visit build a new roster. A walk that still has the old roster visits all its cursors.
func (t *topic) dropRoster() {
	if t.roster != nil {
		t.roster.dueFrom = 0
		t.roster = nil
	}
}

// markAll follows a new message.
func (t *topic) markAll() {
	if t.roster != nil {
		t.roster.dueFrom = 0
	}
	if !t.isDue || t.engine.finish.Load() != nil { // only saves time
		t.markTopic()
	}
}

// mark follows any other change that may have given the cursor a message.
func (t *topic) mark(c *cursor) {
	if c.unsettled() == 0 {
		return
	}
	if t.roster != nil {
		t.roster.due.add(c.place)
	}
	t.markTopic()
}

func (t *topic) markTopic() {
	if t.subs.Len() == 0 {
		return
	}
	if f := t.engine.finish.Load(); f != nil {
		f.changes.Add(1)
	}
	if !t.isDue {
		t.setDue(true)
	}
}

func (t *topic) setDue(isDue bool) {
	t.isDue = isDue
	due := &t.engine.due
	due.mu.Lock()
	defer due.mu.Unlock()
	if isDue {
		due.places.add(t.place)
	} else {
		due.places.remove(t.place)
	}
}

// nextUnsettled returns the place of the first cursor with an unsettled message from this place on, or at least
// len(r.cursors). It removes the marks of the cursors that it passes, and the topic's mark after the last of them.
func (t *topic) nextUnsettled(r *roster, from int) int {
	place := r.next(from)
	for ; place < len(r.cursors); place = r.next(place + 1) {
		if r.cursors[place].unsettled() > 0 {
			return place
		}
		if r == t.roster {
			r.unmark(place)
		}
	}
	if t.isDue && r == t.roster && r.next(0) >= len(r.cursors) {
		t.setDue(false)
	}
	return place
}

// unsettledCursors yields the cursors that have an unsettled message, in the order of a drain. The body of the loop
// runs under the lock of the cursor's topic.
func (e *Engine) unsettledCursors() iter.Seq[*cursor] {
	return func(yield func(*cursor) bool) {
		topics := e.listTopics()
		place, found := e.due.next(0)
		for found && place < len(topics) && topics[place].visitUnsettled(yield) {
			place, found = e.due.next(place + 1)
		}
	}
}

func (t *topic) visitUnsettled(visit func(*cursor) bool) (goesOn bool) {
	if t.lock() != nil {
		return false
	}
	defer t.mu.Unlock()
	r := t.currentRoster()
	for place := t.nextUnsettled(r, 0); place < len(r.cursors); place = t.nextUnsettled(r, place+1) {
		if !visit(r.cursors[place]) {
			return false
		}
	}
	return true
}
