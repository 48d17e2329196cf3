package engine

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/grace"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A finish is the first step of closing: the handlers get the messages that would otherwise be lost (PS-22). It waits
// for the owed calls, which owed.go defines, and gives other work the time of package grace.
type finish struct {
	closer  holder.Thread
	changes atomic.Int64 // counts the events that may have given a cursor a message

	mu    sync.Mutex // guards clock; locked after a topic's lock
	clock grace.Clock
}

// Finish lets the handlers get the messages that [Engine.Close] would lose. It returns nil if nothing is left to wait
// for, and fails with ctx.Err() if ctx ends first; call it again to go on. With [Synchronous], it may return a walk.
// Then deliver all its messages, and call Finish again.
//
// A caller that is in a handler must not wait for itself. With [Synchronous], it only gets walks, and only while no
// call is running. Otherwise it returns as soon as a handler of this engine is in Finish, too.
func (e *Engine) Finish(ctx context.Context, isInHandler bool) (*Walk, error) {
	if e.options.Journal != nil || (isInHandler && !e.hasWorkers() && e.calls.areRunning()) {
		return nil, nil
	}
	for _, d := range findDeliveries() {
		d.topic.engine.finishingHandlers.Add(1)
		defer d.topic.engine.finishingHandlers.Add(-1)
	}
	for !isInHandler || e.finishingHandlers.Load() == 0 {
		f := e.beginFinish()
		walk, goesOn := f.step(e)
		if walk != nil || !goesOn || (isInHandler && !e.hasWorkers()) {
			return walk, nil
		}
		select {
		case <-time.After(f.readClock().Poll()):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, nil
}

func (e *Engine) beginFinish() *finish {
	if e.finish.Load() == nil && e.finish.CompareAndSwap(nil, &finish{closer: holder.Current(), clock: grace.Start()}) {
		e.signalFinish()
		timer := time.AfterFunc(grace.Silence, e.logFinish)
		context.AfterFunc(e.open, func() { timer.Stop() })
	}
	return e.finish.Load()
}

// logFinish names the first topic for which the finish waits.
func (e *Engine) logFinish() {
	var entry *notice.Entry
	for c := range e.unsettledCursors() {
		if c.running != nil || (c.hasMessage() && c.isOwed()) {
			topic := []slog.Attr{slog.String("topic", c.topic.name)}
			entry = &notice.Entry{Level: slog.LevelWarn, Message: "close waits for a topic", Attributes: topic}
			break
		}
	}
	entry.Log()
}

// step returns the next walk, or reports whether the finish must wait.
func (f *finish) step(e *Engine) (walk *Walk, goesOn bool) {
	changes := f.changes.Load()
	wasOver := f.isOver() // before the poll, otherwise a pause of this thread could end owed work
	work := f.poll(e)
	// Owed messages get walks of their own. Otherwise the time of the others would count as owed, and double with
	// each walk.
	if work.hasOwedOffer || (work.hasOtherOffer && !f.isOver()) {
		return &Walk{engine: e, topics: e.listTopics(), finish: f, isForOwed: work.hasOwedOffer}, true
	}
	// A handler may have published to a topic and returned, both after the poll of that topic.
	if (!work.exists && changes == f.changes.Load()) || e.Closed() {
		return nil, false
	}
	return nil, !wasOver || !f.isOver() || f.liftCutOffs(e)
}

// work is what a poll has found.
type work struct {
	exists                      bool // a handler runs, or will soon
	hasOwedOffer, hasOtherOffer bool // a walk would find such a message
}

// poll also notes owed work in the clock, and ends the back-offs that are too long for it.
func (f *finish) poll(e *Engine) (w work) {
	isOwed := false
	var nextRetry time.Time
	for c := range e.unsettledCursors() {
		if c.retryTimer != nil && c.skipsBackoff() {
			c.topic.resume(c)
		}
		switch {
		case c.last.isStalled:
		case c.running != nil || c.queued != nil:
			w.exists = true
			isOwed = isOwed || c.isOwed()
		case c.busy: // between two calls of a drain, or in a call that has timed out
			w.exists = true
		case c.retryTimer != nil:
			if nextRetry.IsZero() || c.retryAt.Before(nextRetry) {
				nextRetry = c.retryAt
			}
		case !e.hasWorkers() && c.hasOffersLeft():
			w.exists = true
			w.hasOwedOffer = w.hasOwedOffer || c.isOwed()
			w.hasOtherOffer = true
		}
	}
	for d := range e.orphans.Range {
		w.exists = true
		isOwed = isOwed || d.(*Delivery).lockAndIsOwed()
	}
	if isOwed {
		f.noteOwed()
	}
	// Only now, because owed work extends the time.
	w.exists = w.exists || (!nextRetry.IsZero() && time.Until(nextRetry) < f.readClock().Left())
	return w
}

// liftCutOffs removes the cut-offs of the topics that have messages left, and whose publishers seem to have ended. It
// reports whether it has removed any.
func (f *finish) liftCutOffs(e *Engine) (hasLifted bool) {
	quiet := f.readClock().Quiet()
	for c := range e.unsettledCursors() {
		if t := c.topic; t.cutOff != nil && time.Since(t.cutOff.published) >= quiet {
			t.cutOff = nil
			hasLifted = true
		}
	}
	return hasLifted
}

// admits reports whether a walk of a finish may offer the cursor its next message.
func (w *Walk) admits(c *cursor) bool {
	if c.last.isStalled || !c.hasOffersLeft() {
		return false
	}
	return c.isOwed() || (!w.isForOwed && !w.finish.isOver())
}

// isOver reports whether the time for the work that is not owed has ended.
func (f *finish) isOver() bool { return f.readClock().Left() < 0 }

func (f *finish) readClock() grace.Clock {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.clock
}

func (f *finish) noteOwed() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.clock = f.clock.WithOwed()
}
