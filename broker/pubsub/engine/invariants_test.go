package engine

import (
	"errors"
	"fmt"
	"slices"
)

// check returns an error if an invariant does not hold. It may run during other calls, because it holds all locks.
//
// A cursor is the progress of a subscription or of a group. Its dead letters include those that are being redelivered.
// These invariants hold between any two calls; some need checkIdle or state:
//
//  1. The next offset of a cursor is at most the end of the log. The message at that offset has fewer failed attempts
//     than the limit; at the end of the log, the number of failed attempts is 0 (PS-04, PS-07).
//  2. The dead letters are in the order in which they were added, those being redelivered first. Each failed as often
//     as the limit allows before it became a dead letter. A redelivery counts its failed attempts from 0 again, and
//     they stay below the limit (PS-07, PS-17).
//  3. Each subscription is found by its name and is a member of one cursor. The members of a group are in the order in
//     which they subscribed; one of them is selected to get the next message (PS-02, PS-14).
//  4. A topic with the option Retain keeps that many messages, and those from the lowest position of its keepers on.
//     It lists the keepers, and knows a floor of their positions. A cursor with members holds messages if and only if
//     its policy is Keep. The topic counts its subscriptions with the policy Block (PS-13).
//  5. A cursor is busy if and only if a handler is running for it, even one that has timed out, or a walk is about to
//     continue with it (PS-10).
//  6. With Lanes and Pool, a cursor with members is in exactly one state: busy; once in the queue of its worker; in
//     back-off; or idle, which means that it has no message. With Synchronous, it is busy or in no state (PS-11).
//  7. The count of running calls equals the number of deliveries that are neither settled nor timed out. In a pool it
//     is at most the number of workers; with a handler timeout, at least one more thread is waiting (PS-11).
//  8. A topic keeps the reason for a disconnection only while the name is not subscribed, and at most maxReasons
//     of them (PS-17).
//  9. The journal has the same state as the memory, but it removes released messages only with the next one (PS-15).
//  10. No call of WaitIdle waits for a cursor that has no message left (PS-18).
//  11. A cursor with an unsettled message is due, and so is its topic. A roster has the cursors that have members, in
//     the order of their first members (PS-23).
func (e *Engine) check() error {
	e.mu.RLock()
	defer e.mu.RUnlock()
	for _, t := range e.order {
		t.mu.Lock()
		defer t.mu.Unlock()
	}
	if len(e.topics) != len(e.order) {
		return fmt.Errorf("%d topics in order, %d by name", len(e.order), len(e.topics))
	}
	var errs []error
	for _, t := range e.order {
		if e.topics[t.name] != t {
			return fmt.Errorf("topic %s is not found by its name", t.name)
		}
		if err := t.check(); err != nil {
			errs = append(errs, fmt.Errorf("topic %s: %w", t.name, err))
		}
	}
	if e.pool != nil {
		errs = append(errs, e.pool.check())
	}
	return errors.Join(errs...)
}

func (t *topic) check() error {
	if err := errors.Join(t.checkRetention(), t.checkSubscriptions(), t.checkDue(), t.reasons.check()); err != nil {
		return err
	}
	for id, c := range t.cursors {
		err := errors.Join(t.checkProgress(c), c.checkDeadLetters(t.engine.options.MaxAttempts),
			t.checkMembers(id, c), t.checkTurn(c))
		if err != nil {
			return fmt.Errorf("cursor %+v: %w", id, err)
		}
	}
	for i, c := range t.idle {
		if c.idleIndex != i+1 || t.cursors[c.id] != c {
			return fmt.Errorf("cursor %+v has the idle index %d instead of %d", c.id, c.idleIndex, i+1)
		}
	}
	return nil
}

func (t *topic) checkRetention() error {
	first, keepers, atFloor := t.earliest(), 0, 0
	h := &t.keepers
	for id, c := range t.cursors {
		p := c.progress
		if c.hasMembers() && p.Keeps != (c.policy == Keep) {
			return fmt.Errorf("cursor %+v has the policy %d and the progress %+v", id, c.policy, p)
		}
		if !p.Keeps || t.retain == 0 {
			continue
		}
		if slices.Index(h.cursors, c) != c.keeperIndex || p.Next < h.floor {
			return fmt.Errorf("cursor %+v at %d is not among the keepers, whose floor is %d", id, p.Next, h.floor)
		}
		first = min(first, p.Next)
		keepers++
		if p.Next == h.floor {
			atFloor++
		}
	}
	if keepers != len(h.cursors) || atFloor != h.atFloor {
		return fmt.Errorf("%d keepers, counted as %d; %d at the floor, counted as %d", keepers, len(h.cursors),
			atFloor, h.atFloor)
	}
	if t.log.Base() != first {
		return fmt.Errorf("the log begins at %d instead of %d", t.log.Base(), first)
	}
	return nil
}

func (t *topic) checkDue() error {
	place, found := t.engine.due.next(t.place)
	if t.engine.order[t.place] != t || t.isDue != (found && place == t.place) {
		return fmt.Errorf("it is due: %v, but the next due topic from %d on is %d", t.isDue, t.place, place)
	}
	var served []*cursor
	for s := range subscriptions(&t.subs) {
		if !slices.Contains(served, s.cursor) {
			served = append(served, s.cursor)
		}
	}
	r := t.roster
	isGap := func(c *cursor) bool { return c == &r.gap }
	if r != nil && !slices.Equal(served, slices.DeleteFunc(slices.Clone(r.cursors), isGap)) {
		return errors.New("its roster is out of date")
	}
	for _, c := range served {
		if r != nil && r.cursors[c.place] != c {
			return fmt.Errorf("cursor %+v is not at its place %d", c.id, c.place)
		}
		isDue := t.isDue && (r == nil || r.next(c.place) == c.place)
		if c.unsettled() > 0 && !isDue {
			return fmt.Errorf("cursor %+v has a message, but is not due", c.id)
		}
	}
	return nil
}

func (r *reasons) check() error {
	if len(r.byName) != r.order.Len() || len(r.byName) > maxReasons {
		return fmt.Errorf("%d reasons in order, %d by name", r.order.Len(), len(r.byName))
	}
	return nil
}

func (t *topic) checkSubscriptions() error {
	blocking := 0
	for s := range subscriptions(&t.subs) {
		isListed := s.inTopic.Value == s && s.inCursor.Value == s
		if t.byName[s.name] != s || t.cursors[s.cursor.id] != s.cursor || !isListed {
			return fmt.Errorf("subscription %s is not found by its name or in its cursor", s.name)
		}
		if s.cursor.policy == Block {
			blocking++
		}
		if t.reasons.of(s.name) != "" {
			return fmt.Errorf("subscription %s has a reason why it was disconnected", s.name)
		}
	}
	if len(t.byName) != t.subs.Len() || blocking != t.blocking {
		return fmt.Errorf("%d subscriptions, %d by name; %d block, counted as %d", t.subs.Len(), len(t.byName),
			blocking, t.blocking)
	}
	return nil
}

func (t *topic) checkProgress(c *cursor) error {
	p := c.progress
	if p.Next < 0 || p.Next > t.log.Next() || p.Lost < 0 || p.Lost > t.earliest() {
		return fmt.Errorf("%+v in a log from %d to %d", p, t.log.Base(), t.log.Next())
	}
	countsWithoutMessage := p.Attempts > 0 && p.Next == t.log.Next()
	if p.Attempts < 0 || p.Attempts >= t.engine.options.MaxAttempts || countsWithoutMessage {
		return fmt.Errorf("%+v with a limit of %d attempts", p, t.engine.options.MaxAttempts)
	}
	return nil
}

func (c *cursor) checkDeadLetters(limit int) error {
	last := int64(noDeadLetter)
	for _, l := range c.deadLetters {
		if l.ID <= last || l.ID > c.lastID {
			return fmt.Errorf("dead letter %+v after %d, the last one being %d", l, last, c.lastID)
		}
		if l.Attempts != limit {
			return fmt.Errorf("dead letter %+v with a limit of %d attempts", l, limit)
		}
		last = l.ID
	}
	p := c.progress
	isOutOfRange := p.Again < 0 || p.Again > c.lastID || p.Retries < 0 || p.Retries >= limit
	if isOutOfRange || (p.Retries > 0 && !c.hasRedelivery()) {
		return fmt.Errorf("%+v, the last dead letter being %d, with a limit of %d attempts", p, c.lastID, limit)
	}
	return nil
}

func (t *topic) checkMembers(id CursorID, c *cursor) error {
	listed := slices.Collect(subscriptions(&c.members))
	isSharedWithoutGroup := len(listed) > 1 && !id.Group
	if c.id != id || c.topic != t || c.removed || isSharedWithoutGroup {
		return fmt.Errorf("it has %d members and is %+v, removed: %v", len(listed), c.id, c.removed)
	}
	if (c.turn != nil || len(listed) > 0) && !slices.Contains(listed, c.turn) {
		return errors.New("the turn is that of no member")
	}
	var members []*Subscription
	for s := range subscriptions(&t.subs) {
		if s.cursor == c {
			members = append(members, s)
		}
	}
	hasWrongName := !id.Group && len(members) > 0 && members[0].name != id.Name
	if !slices.Equal(members, listed) || hasWrongName {
		return errors.New("its members are not its subscriptions in their order")
	}
	return nil
}

// checkTurn checks that a cursor with members is busy, queued, in backoff or
// idle, and only one of these.
func (t *topic) checkTurn(c *cursor) error {
	workers := t.engine.hasWorkers()
	states := 0
	for _, is := range []bool{c.busy, c.queued != nil, c.retryTimer != nil, c.idleIndex > 0} {
		if is {
			states++
		}
	}
	someone := c.members.Len() > 0
	switch {
	case !workers && (c.queued != nil || c.retryTimer != nil || c.idleIndex > 0):
		return errors.New("it waits for a worker, but there are none")
	case workers && someone && states != 1, states > 1:
		return fmt.Errorf("busy %v, queued %v, in backoff %v, idle index %d", c.busy, c.queued != nil,
			c.retryTimer != nil, c.idleIndex)
	case c.idleIndex > 0 && (!someone || c.hasMessage()):
		return errors.New("it is idle but has a message")
	case c.queued != nil && someone && t.queueOf(c) != c.queued:
		return errors.New("it is in the queue of another member's lane")
	case c.done != nil && c.unsettled() == 0:
		return errors.New("calls wait for it, but it has no message left")
	}
	return nil
}

func (q *queue) check() error {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.running < 0 || q.running > q.limit || q.lost < 0 {
		return fmt.Errorf("%d of %d calls, %d lost threads", q.running, q.limit, q.lost)
	}
	if q.threads < q.minThreads() || q.threads > q.wantedThreads() {
		return fmt.Errorf("%d threads, %d of them lost; wanted %d", q.threads, q.lost, q.wantedThreads())
	}
	return nil
}

// checkIdle is check for an engine without running calls. It also checks the
// counts of deliveries. underWay has the deliveries that are not settled.
func (e *Engine) checkIdle(underWay []*Delivery, walks []*Walk) error {
	if err := e.check(); err != nil {
		return err
	}
	running := map[*queue]int{}
	held := map[*cursor]bool{}
	for _, d := range underWay {
		if held[d.cursor] {
			return fmt.Errorf("cursor %+v has two calls at once", d.cursor.id)
		}
		held[d.cursor] = true
		if !d.timedOut {
			running[d.queue]++
		}
	}
	total := 0
	for _, n := range running {
		total += n
	}
	if e.calls.running != total {
		return fmt.Errorf("%d calls run, counted as %d", total, e.calls.running)
	}
	for _, w := range walks {
		if w.last != nil && w.last.settled && w.last.turnContinues {
			held[w.last.cursor] = true
		}
	}
	for _, t := range e.order {
		if err := t.checkIdle(held, running); err != nil {
			return fmt.Errorf("topic %s: %w", t.name, err)
		}
	}
	if e.pool != nil && e.pool.running != running[e.pool] {
		return fmt.Errorf("%d calls of the pool run, counted as %d", running[e.pool], e.pool.running)
	}
	return nil
}

func (t *topic) checkIdle(held map[*cursor]bool, running map[*queue]int) error {
	for id, c := range t.cursors {
		if c.busy != held[c] {
			return fmt.Errorf("cursor %+v is busy: %v, and held: %v", id, c.busy, held[c])
		}
		if c.queued != nil && c.queued.times(c) != 1 {
			return fmt.Errorf("cursor %+v is %d times in its queue", id, c.queued.times(c))
		}
	}
	for s := range subscriptions(&t.subs) {
		if s.lane != nil && (s.lane.running != running[s.lane] || s.lane.check() != nil) {
			return fmt.Errorf("%d calls of the lane of %s run, counted as %d", running[s.lane], s.name, s.lane.running)
		}
	}
	return nil
}

// times returns how often a cursor is in the queue.
func (q *queue) times(c *cursor) (n int) {
	for o := q.ready.Base(); o < q.ready.Next(); o++ {
		if *q.ready.At(o) == c {
			n++
		}
	}
	return n
}

// state returns the state that the journal should have.
func (e *Engine) state() []KeptTopic {
	topics, err := e.State()
	if err != nil {
		panic(err)
	}
	for _, k := range topics {
		slices.SortFunc(k.Cursors, byID)
	}
	return topics
}
