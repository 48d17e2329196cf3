package core

import (
	"math"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// NewPaged is [NewReplicated] for a cluster that keeps its lists in blocks.
func NewPaged(capacity int, options broker.Options, blocks remote.BlockReader) (*Replicated, error) {
	r, err := NewReplicated(capacity, options, blocks)
	if err == nil {
		r.isPaged = true
	}
	return r, err
}

// Readers implements [remote.Paged.Readers].
func (r *Replicated) Readers() (places int, bytes int64) {
	needed := blockSet{}
	for _, t := range r.Broker.topics.all() {
		for i := range t.partitions {
			p := &t.partitions[i]
			for _, g := range t.groupList {
				if g.committed[i] < p.end() {
					places++
				}
				needed.add(p.onDisk, g.committed[i])
				needed.addWindow(g.window(i))
			}
			if t.delays != nil {
				for _, run := range t.delays.partitions[i].runs {
					needed.add(&run.Records, run.Records.First)
				}
			}
		}
	}
	for b := range needed {
		bytes += b.Size
	}
	return places, bytes
}

type blockSet map[remote.Block]bool

// add adds the block of an item, if the queue has that item. q may be nil.
func (s blockSet) add(q *block.Queue, number int64) {
	if q != nil && q.First <= number && number < q.End {
		s[q.SpanOf(number).Block] = true
	}
}

// addWindow adds the blocks with the next held-back record of each key.
func (s blockSet) addWindow(w *window) {
	for _, e := range w.entries {
		if e.backlog != nil {
			s.add(&e.backlog.onDisk, e.backlog.onDisk.First)
		}
	}
}

// WithoutLimits publishes the records that are due or wait for room, and then makes a change that finds room for any
// number of records. Afterwards, partitions may exceed their capacity, as after a replay.
func (r *Replicated) WithoutLimits(c Call, change func()) {
	b := &r.Broker
	if b.budget != nil {
		defer func(limit int64) { b.budget.max = limit }(b.budget.max)
		b.budget.max = math.MaxInt64
	}
	topics := b.topics.sorted()
	for _, t := range topics {
		t.capacity = math.MaxInt32
	}
	r.Begin(c)
	for _, t := range topics {
		t.sendWaiting()
		for before := -1; before != t.progressCount; { // otherwise a cancel could remove what it had not found
			before = t.progressCount
			t.publishDue(r.call.now)
		}
	}
	r.End()
	change()
	for _, t := range topics {
		t.capacity = b.capacity
		t.mayBeOverfull = true
	}
}

// SkipDeliveries passes over all numbers that the deliveries of undone calls may have had. Otherwise a late settlement
// of such a delivery could settle another record.
func (r *Replicated) SkipDeliveries() { r.Broker.lastDelivery.Add(math.MaxUint32) }

// LiftQuarantines lets all groups try their blocks again.
func (r *Replicated) LiftQuarantines() {
	for _, t := range r.Broker.topics.all() {
		for _, g := range t.groups {
			t.liftQuarantine(g)
		}
	}
}

// maxListedBytes is the most bytes of dead letters that one call reads from pages. Such a call is in the log, so it
// could otherwise exhaust the memory of every replica that ever starts.
const maxListedBytes = 1 << 30

// checkListable fails if the group has too many dead letters for one result. r and g may be nil.
func (r *Replicated) checkListable(g *group) error {
	if r == nil || !r.isPaged || g == nil || g.deliveries.deadOnDisk.BudgetSize() <= maxListedBytes {
		return nil
	}
	return base.Invalid("group", "has more than 1 GiB of dead letters; read them in parts, with failures_after")
}
