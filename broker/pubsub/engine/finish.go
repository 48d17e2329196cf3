package engine

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/grace"
)

// lastOffers is how often the walks of a closing offer a subscription the same message. They have no back-offs, so
// without this limit a failing handler would be called in a hot loop.
const lastOffers = DefaultMaxAttempts

// A finish is the first step of closing: the handlers get the messages that would otherwise be lost (PS-22).
//
// The first attempts of the messages are *owed*, up to the *cut-off* of their topic. A topic gets a cut-off when a
// thread publishes to it without handling an owed message. That thread may be one that a handler has started, so the
// cut-off is lifted if the publishing ends.
type finish struct {
	closer  holder.Thread
	changes atomic.Int64 // counts the events that may have given a cursor a message

	mu    sync.Mutex // guards clock; locked after a topic's lock
	clock grace.Clock
}

// A cutOff ends the owed messages of a topic.
type cutOff struct {
	offset    int64
	published time.Time // when the topic has got its last message
}

// lastWork is what a finish knows about a cursor.
type lastWork struct {
	isStalled    bool  // the finish has ended its handler's wait for room, so it gets no more messages
	hasRecovered bool  // it has confirmed a message after a back-off; a poll may miss that call
	offers       int   // of the following message, by the finish's walks
	offset       int64 // of that message
	deadLetterID int64
}

// Finish lets the handlers get the messages that [Engine.Close] would lose. It returns nil if nothing is left to wait
// for, and fails with ctx.Err() if ctx ends first; call it again to go on. With [Synchronous], it may return a walk.
// Then deliver all its messages, and call Finish again.
//
// A caller that is in a handler might wait for itself. So it only gets walks, and only while no call is running.
func (e *Engine) Finish(ctx context.Context, isInHandler bool) (*Walk, error) {
	if e.options.Journal != nil || (isInHandler && (e.hasWorkers() || e.calls.areRunning())) {
		return nil, nil
	}
	f := e.beginFinish()
	for {
		changes := f.changes.Load()
		wasOver := f.isOver() // before the look, otherwise a pause of this thread could end owed work
		hasWork, needsWalk := f.look(e)
		if needsWalk {
			return &Walk{engine: e, topics: e.listTopics(), finish: f}, nil
		}
		// A handler may have published to a topic and returned, both after the look at that topic.
		isDone := !hasWork && changes == f.changes.Load()
		if isDone || isInHandler || e.Closed() {
			return nil, nil
		}
		clock := f.readClock()
		if wasOver && f.isOver() && !f.liftCutOffs(e, clock.Quiet()) {
			return nil, nil
		}
		select {
		case <-time.After(clock.Poll()):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (e *Engine) beginFinish() *finish {
	if e.finish.Load() == nil {
		e.finish.CompareAndSwap(nil, &finish{closer: holder.Current(), clock: grace.Start()})
		e.signalFinish()
	}
	return e.finish.Load()
}

// look reports whether a handler runs or will soon, and whether a walk would find a message.
func (f *finish) look(e *Engine) (hasWork, needsWalk bool) {
	isOwed := false
	var nextRetry time.Time
	for c := range e.unsettledCursors() {
		isAtWork := c.running != nil || c.queued != nil
		isOwed = isOwed || (c.isBeforeCutOff() && (c.last.hasRecovered || (isAtWork && c.isAtFirstAttempt())))
		c.last.hasRecovered = false
		switch {
		case c.last.isStalled:
		case isAtWork:
			hasWork = true
		case c.retryTimer != nil && (nextRetry.IsZero() || c.retryAt.Before(nextRetry)):
			nextRetry = c.retryAt
		case !e.hasWorkers() && c.hasOffersLeft():
			hasWork = true
			needsWalk = needsWalk || (!c.busy && f.admits(c))
		}
	}
	if isOwed {
		f.noteOwed()
	}
	clock := f.readClock() // only now, because owed work extends the time
	retriesInTime := !nextRetry.IsZero() && time.Until(nextRetry) < clock.Left()
	return hasWork || retriesInTime, needsWalk
}

// liftCutOffs removes the cut-offs of the topics that have messages left, and have got none for this long. It reports
// whether it has removed any.
func (f *finish) liftCutOffs(e *Engine, quiet time.Duration) (hasLifted bool) {
	for c := range e.unsettledCursors() {
		if t := c.topic; t.cutOff != nil && time.Since(t.cutOff.published) >= quiet {
			t.cutOff = nil
			hasLifted = true
		}
	}
	return hasLifted
}

// admits reports whether a walk of the finish may offer the cursor its next message. The caller holds the topic's lock.
func (f *finish) admits(c *cursor) bool {
	if c.last.isStalled || !c.hasOffersLeft() {
		return false
	}
	return c.isBeforeCutOff() || !f.isOver()
}

// isOver reports whether the time for the work that is not owed has ended.
func (f *finish) isOver() bool {
	clock := f.readClock()
	return clock.Left() < 0
}

func (f *finish) readClock() grace.Clock {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.clock
}

func (f *finish) noteOwed() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.clock.NoteOwed()
}

// noteLatePublish precedes a publish during the finish.
func (t *topic) noteLatePublish(isOwed bool) {
	if isOwed {
		t.engine.finish.Load().noteOwed() // a poll may miss a short call
	} else if t.cutOff == nil {
		t.cutOff = &cutOff{offset: t.end()}
	}
	if t.cutOff != nil {
		t.cutOff.published = time.Now()
	}
}

func (t *topic) isBeforeCutOff(offset int64) bool { return t.cutOff == nil || offset < t.cutOff.offset }

func (d *Delivery) isOwed() bool { return d.Attempt == 1 && d.topic.isBeforeCutOff(d.Offset) }

func (c *cursor) isBeforeCutOff() bool {
	offset, _ := c.nextPosition()
	return c.topic.isBeforeCutOff(offset)
}

func (c *cursor) isAtFirstAttempt() bool { return c.nextAttempt() == 1 }

// hasOffersLeft reports whether the walks of the finish may offer the cursor's next message once more.
func (c *cursor) hasOffersLeft() bool {
	offset, deadLetterID := c.nextPosition()
	return c.last.offers < lastOffers || c.last.offset != offset || c.last.deadLetterID != deadLetterID
}

// countOffer follows a delivery by a walk of the finish.
func (c *cursor) countOffer(d *Delivery) {
	if c.last.offset != d.Offset || c.last.deadLetterID != d.deadLetterID {
		c.last.offers, c.last.offset, c.last.deadLetterID = 0, d.Offset, d.deadLetterID
	}
	c.last.offers++
}
