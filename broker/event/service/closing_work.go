package service

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/grace"
)

// lastWork is the work of a closing. Some of it is *owed*: the first attempts of the records that were sent before the
// closing, or by the handlers of such records. Package grace limits the time for the rest.
//
// That time also lets a short back-off end. Otherwise one failure would drop the rest of its key or its batch.
//
// Any send that is not known to be owed gives its topic a *cut-off*. But that sender may be a thread that a handler has
// started. So the cut-off is lifted if the sends end.
type lastWork struct {
	services []*Service
	closer   holder.Thread
	caller   *Service // whose handler or callback closes, or nil

	// all also has the broker's other services, because they may be earlier stages of a pipeline. But an unrelated
	// handler may wait for the closer, so their work counts only while the owed work moves.
	all []*Service

	stalls stallWatch

	mu      sync.Mutex
	cutOffs map[string]*cutOff    // by topic
	seen    map[groupOffset]int64 // the first delivery that the closing has seen of each record
	movedAt time.Time             // when an owed handler was last seen to begin or to send
	depths  map[string]int        // by topic: the longest chain of owed handlers that has sent to it
}

type cutOff struct {
	ends    []int64   // of the partitions; the records from there on are not owed
	last    []int64   // the ends at the last look
	changed time.Time // when a look has last found other ends
}

type groupOffset struct {
	topic, group string
	partition    int
	offset       int64
}

func newLastWork(c Closing, closer holder.Thread) *lastWork {
	all := c.listAll()
	return &lastWork{
		services: c.services,
		closer:   closer,
		caller:   c.caller.Service,
		all:      all,
		stalls:   stallWatch{services: all, caller: c.caller.Thread},
		cutOffs:  map[string]*cutOff{},
		seen:     map[groupOffset]int64{},
		movedAt:  time.Now(),
		depths:   map[string]int{},
	}
}

func (w *lastWork) await(ctx context.Context) {
	clock := grace.Start()
	var checkedAt time.Duration
	var lastEnds []int64
	lastMove := w.readMovedAt()
	for ctx.Err() == nil && slices.ContainsFunc(w.services, (*Service).Running) {
		hasWork, isOwed, ends := w.look(clock.Left())
		// A handler may have sent to a topic and finished, both after the look at that topic.
		if !hasWork && slices.Equal(ends, lastEnds) {
			return
		}
		lastEnds = ends
		if movedAt := w.readMovedAt(); isOwed || movedAt.After(lastMove) { // a look may miss a quick handler
			clock, lastMove = clock.WithOwed(), movedAt
		}
		if clock.Left() < 0 && !w.liftCutOffs(clock.Quiet()) {
			return
		}
		if elapsed := clock.Elapsed(); elapsed >= checkedAt+stallInterval {
			checkedAt = elapsed
			w.stalls.check()
		}
		if hasWork {
			sleep(ctx, clock.Poll())
		}
	}
}

func (w *lastWork) readMovedAt() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.movedAt
}

// noteMove notes owed work in the topic. A chain with more handlers than there are services has a cycle, which may
// never end. So it counts only where it reaches the closing. The caller holds the lock.
func (w *lastWork) noteMove(topic string) {
	serves := func(s *Service) bool { return s.group.Topic == topic }
	if w.depths[topic] < len(w.all) || slices.ContainsFunc(w.services, serves) {
		w.movedAt = time.Now()
	}
}

// waitsForCaller reports whether a handler of another service closes, too, and so waits for the caller's handler.
func (w *lastWork) waitsForCaller(s *Service) bool {
	return w.caller != nil && !slices.Contains(w.services, s) &&
		slices.ContainsFunc(closings.read(), func(other *lastWork) bool { return other.caller == s })
}

// look reports whether a service has work, and whether any of that is owed. It also returns the ends of all partitions.
func (w *lastWork) look(horizon time.Duration) (hasWork, isOwed bool, ends []int64) {
	for _, s := range w.all {
		records, own := w.runnable(s, horizon)
		ends = append(ends, own...)
		isClosing := len(records) > 0 && slices.Contains(w.services, s)
		w.mu.Lock()
		hasOwed := false
		for i := range records { // another service may be unable to take a record, for example in a blocked event loop
			hasOwed = (w.owes(s, &records[i]) && (isClosing || records[i].Delivery != 0)) || hasOwed
		}
		if isClosing || time.Since(w.movedAt) < max(slowAfter, s.options.HandlerTimeout) {
			hasWork = hasWork || len(records) > 0
			isOwed = isOwed || hasOwed
		}
		if c := w.cutOffs[s.group.Topic]; c != nil && own != nil && !slices.Equal(c.last, own) {
			c.last, c.changed = own, time.Now()
		}
		w.mu.Unlock()
	}
	return hasWork, isOwed, ends
}

// runnable is [Member.Runnable], with the records of all handlers that are not stalled. It returns nothing for
// a service that has stopped, or that waits for the caller.
func (w *lastWork) runnable(s *Service, horizon time.Duration) (records []Record, ends []int64) {
	if s.state.isStopping() || w.waitsForCaller(s) {
		return nil, nil
	}
	var held []Record // a handler may have settled its record, and still send
	stalled := map[int64]bool{}
	freeWorkers := s.options.Workers
	s.state.mu.Lock()
	for _, d := range s.state.holdings.held {
		held = append(held, d.Record)
		if stalled[d.Delivery] = w.stalls.has(d); stalled[d.Delivery] && d.head() == d {
			freeWorkers--
		}
	}
	s.state.mu.Unlock()
	records, ends = s.member.Runnable(horizon)
	return slices.DeleteFunc(append(records, held...), func(r Record) bool {
		return stalled[r.Delivery] || freeWorkers <= 0
	}), ends
}

// owes reports whether the record is owed. A delayed release is no attempt, so it also notes the delivery, to find a
// handler that releases its record for ever. The caller holds the lock.
func (w *lastWork) owes(s *Service, r *Record) bool {
	at := groupOffset{s.group.Topic, s.group.Name, r.Partition, r.Offset}
	first, wasSeen := w.seen[at]
	c := w.cutOffs[s.group.Topic]
	isLate := c != nil && r.Partition < len(c.ends) && r.Offset >= c.ends[r.Partition]
	isOwed := r.Attempt == 1 && !isLate && (!wasSeen || first == r.Delivery)
	if !wasSeen && r.Delivery != 0 {
		w.seen[at] = r.Delivery
		if isOwed {
			w.noteMove(s.group.Topic)
		}
	}
	return isOwed
}

// liftCutOffs removes the cut-offs of the topics that have got no record for this long. It reports whether it has
// removed any.
func (w *lastWork) liftCutOffs(quiet time.Duration) (hasLifted bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for topic, c := range w.cutOffs {
		if time.Since(c.changed) >= quiet {
			delete(w.cutOffs, topic)
			hasLifted = true
		}
	}
	return hasLifted
}

// noteSend precedes a send to the topic.
func (w *lastWork) noteSend(ctx context.Context, b any, topic string) {
	serves := func(s *Service) bool { return s.group.Broker == b && s.group.Topic == topic && !s.state.isStopping() }
	i := slices.IndexFunc(w.all, serves)
	w.mu.Lock()
	hasCutOff := w.cutOffs[topic] != nil
	w.mu.Unlock()
	if i < 0 || hasCutOff {
		return
	}
	if from, isOwed := w.findOwedHandler(holder.Of(ctx)); isOwed {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.depths[topic] = max(w.depths[topic], w.depths[cmp.Or(from, topic)]+1) // an unknown handler may feed itself
		w.noteMove(topic)
		return
	}
	if _, ends := w.all[i].member.Runnable(0); ends != nil {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.cutOffs[w.all[i].group.Topic] = &cutOff{ends: ends, changed: time.Now()}
	}
}

// findOwedHandler returns the topic of the owed record whose handler the thread runs. The closer's thread can only send
// if it runs an event loop. Any task of that loop may be a handler, so for that thread it returns "" and true.
func (w *lastWork) findOwedHandler(thread holder.Thread) (topic string, isFound bool) {
	if thread == w.closer {
		return "", true
	}
	i := slices.IndexFunc(w.all, func(s *Service) bool {
		held := s.heldBy(thread)
		if len(held) == 0 {
			return false
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		return slices.ContainsFunc(held, func(d *Delivery) bool { return w.owes(s, &d.Record) })
	})
	if i < 0 {
		return "", false
	}
	return w.all[i].group.Topic, true
}
