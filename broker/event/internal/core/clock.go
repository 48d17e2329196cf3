package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// relativeLevel is the level from which a delayed record says whether it has a delay or a point in time.
const relativeLevel codec.Level = 5

// SetBack follows a clock that was set back by this much (FI-11). Back-offs, hand-overs and the option Delay keep the
// time that they had left, and NotBefore keeps its point in time. SetBack is no call.
func (r *Replicated) SetBack(by time.Duration) {
	step := by.Milliseconds()
	r.call.Time = r.call.Time.Add(-by)
	for _, t := range r.Broker.topics.all() {
		setBack(&t.diskFullUntil, step)
		t.delays.setBack(step)
		for _, g := range t.groups {
			for i := range g.deliveries.progress {
				p := &g.deliveries.progress[i]
				setBack(&p.since, step)
				setBack(&p.backoffEnd, step)
			}
			g.keys.setBack(step)
		}
	}
}

// setBack leaves 0 as it is, and makes no other time 0, because that means none.
func setBack(at *int64, step int64) {
	if *at != 0 {
		*at = max(*at-step, 1)
	}
}

// setBack accepts a nil k.
func (k *keyState) setBack(step int64) {
	if k == nil {
		return
	}
	for i := range k.windows {
		w := &k.windows[i]
		for _, e := range w.entries {
			setBack(&e.Since, step)
			setBack(&e.Rests, step)
		}
		w.backingOff.Reorder()
	}
	k.suspects.Reorder()
	setBack(&k.turns.since, step)
}

// setBack accepts a nil d.
func (d *delays) setBack(step int64) {
	if d == nil {
		return
	}
	for i := range d.partitions {
		q := &d.partitions[i]
		for _, delayed := range q.inMemory {
			if delayed.Relative {
				setBack(&delayed.Time.Due, step)
			}
		}
		for _, run := range q.runs {
			if run.Relative {
				setBack(&run.Next.Due, step)
				run.SetBack += step
			}
		}
		q.inMemory.Reorder()
		q.runs.Reorder()
	}
	d.blocked = 0 // a first record may not be due any more
	d.findFirst()
}
