package core

import (
	"container/heap"
	"time"
)

// MoveWaits follows a clock that was set by this much (FI-11). Back-offs, hand-overs, senders, ids, histories and the
// option Delay keep the time that they had left, and NotBefore keeps its point in time. MoveWaits is no call.
func (r *Replicated) MoveWaits(by time.Duration) {
	r.marks.markAll()
	step := by.Milliseconds()
	r.call.Time = r.call.Time.Add(by)
	r.call.now = max(r.call.Time.UnixMilli(), 0)
	for _, s := range r.senders {
		moveTime(&s.deadline, step)
	}
	r.firstDeadline = 0 // the next call finds all three
	r.firstPeriodEnd = 0
	r.firstHistoryEnd = 0
	for _, t := range r.Broker.topics.all() {
		moveTime(&t.diskFullUntil, step)
		t.delays.moveWaits(step)
		t.ids.moveWaits(step)
		t.history.moveWaits(step)
		for _, list := range t.arrivals {
			for i := range list {
				moveTime(&list[i].Due, step)
			}
		}
		for _, g := range t.groups {
			moveTime(&g.pausedSince, step)
			for i := range g.deliveries.progress {
				p := &g.deliveries.progress[i]
				moveTime(&p.since, step)
				moveTime(&p.backoffEnd, step)
			}
			for _, m := range g.byName {
				moveTime(&m.YieldsUntil, step)
				moveTime(&m.BookedUntil, step)
				moveTime(&m.SparedUntil, step)
			}
			g.keys.moveWaits(step)
		}
	}
}

// moveTime leaves 0 as it is, and makes no other time 0, because that means none.
func moveTime(at *int64, step int64) {
	if *at != 0 {
		*at = max(*at+step, 1)
	}
}

// moveWaits moves the back-offs and the beginnings of the deliveries. k may be nil.
func (k *keyState) moveWaits(step int64) {
	if k == nil {
		return
	}
	for i := range k.windows {
		w := &k.windows[i]
		for _, e := range w.entries {
			moveTime(&e.Since, step)
			moveTime(&e.Rests, step)
		}
		heap.Init(&w.backingOff)
	}
	heap.Init(&k.suspects)
	heap.Init(&k.primes)
	moveTime(&k.turns.since, step)
}

// moveWaits moves the relative records. d may be nil.
func (d *delays) moveWaits(step int64) {
	if d == nil {
		return
	}
	for i := range d.partitions {
		q := &d.partitions[i]
		for delayed := range q.inMemory.all {
			if delayed.Relative {
				moveTime(&delayed.Time.Due, step)
			}
		}
		for _, run := range q.runs {
			if run.Relative {
				moveTime(&run.Next.Due, step)
				run.Moved += step
			}
		}
		q.inMemory.reorder()
		q.runs.Reorder()
	}
	d.blocked = 0 // a first record may not be due any more
	d.findFirst()
}

// moveWaits moves the periods, and follows the relative delayed records. ids may be nil.
func (ids *idState) moveWaits(step int64) {
	if ids == nil {
		return
	}
	ids.Moved += step
	for i := range ids.Periods {
		moveTime(&ids.Periods[i].First, step)
		moveTime(&ids.Periods[i].Last, step)
	}
}

// moveWaits moves the times at which records have entered the history. h may be nil.
func (h *history) moveWaits(step int64) {
	if h == nil {
		return
	}
	h.firstExpiry = 0
	moveTime(&h.Period.Began, step)
	moveTime(&h.CutAt, step)
	for _, p := range h.partitions {
		for i := range p.segments {
			moveTime(&p.segments[i].Entered, step)
		}
	}
}
