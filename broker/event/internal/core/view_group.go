package core

import (
	"cmp"
	"iter"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A GroupView is the part of a [View] for one group.
type GroupView struct {
	topic *topicState
	group *group
}

// Order returns the group's order.
func (v GroupView) Order() base.Order { return v.group.order() }

// Work counts the group's records that are in flight, that have a failed attempt, and that wait behind their key. It
// reads no block.
func (v GroupView) Work() (inFlight, retrying, heldBack int) {
	g := v.group
	inFlight = bits.OnesCount64(g.inFlight)
	switch {
	case g.keys != nil:
		inFlight = len(g.keys.inFlight)
		for i := range g.keys.windows {
			w := &g.keys.windows[i]
			heldBack += w.records + w.redeliveries - len(w.heads) - w.keyless // heads lacks those without a key
			retrying += w.failing
		}
	case g.deliveries != nil:
		for _, p := range g.deliveries.progress {
			retrying += min(p.failures, 1)
			if len(p.redeliveries) > 0 {
				retrying += min(p.redeliveries[0].Attempt, 1)
			}
		}
	}
	return inFlight, retrying, heldBack
}

// Counters returns the counters of the group's settlements.
func (v GroupView) Counters() stored.Counters {
	if !v.group.hasCounters {
		return stored.Counters{}
	}
	return v.group.counters
}

// PausedSince returns when the group was paused, or 0.
func (v GroupView) PausedSince() int64 { return v.group.pausedSince }

// Quarantined returns the set of partitions in which a call has found that damage holds up the group.
func (v GroupView) Quarantined() uint64 { return v.topic.quarantined(v.group) }

// Records returns the number of the partition's records that the group has not settled, without redeliveries.
func (v GroupView) Records(partition int) int {
	return int(v.topic.partitions[partition].end()-v.group.committed[partition]) + v.group.window(partition).records
}

// HasFullWindow reports whether records of the partition wait because the group's window has no room.
func (v GroupView) HasFullWindow(partition int) bool {
	return v.group.keys != nil && v.group.keys.hasFullWindow(partition)
}

// Replays reports whether the group's first record of the partition has come from the history. committed is the offset
// that [View.Describe] has returned.
func (v GroupView) Replays(partition int, committed int64) bool {
	isInPast := committed < v.topic.partitions[partition].replayEnd()
	if k := v.group.keys; k != nil {
		return isInPast && committed < k.windows[partition].replays
	}
	return isInPast
}

// DeadLettersAfter returns the dead letters whose delivery numbers are above this number, in two lists. Each list is
// sorted by these numbers.
func (v GroupView) DeadLettersAfter(delivery int64) (inMemory, onDisk iter.Seq[base.Failure]) {
	d := cmp.Or(v.group.deliveries, &deliveryState{})
	inMemory = func(yield func(base.Failure) bool) {
		for listed := range d.dead.after(delivery) {
			if !yield(listed.Failure) {
				return
			}
		}
	}
	return inMemory, d.deadOnDisk.After(v.topic.replicated.blockReader(), delivery)
}

// First returns the first record of the partition that the group has not settled, or an empty record. committed
// is the offset that [View.Describe] has returned. First is faster than [GroupView.Unsettled] for a full window.
func (v GroupView) First(partition int, committed int64) base.ConsumerRecord {
	w := v.group.window(partition)
	for _, e := range w.entries {
		if !e.Letter && e.Offset == committed {
			return w.source.consumerRecord(committed, w.entryRecord(e))
		}
	}
	for record := range v.Unsettled(partition, committed) {
		return record
	}
	return base.ConsumerRecord{}
}

// Unsettled yields the partition's records from the offset on that the group has not settled, without redeliveries.
func (v GroupView) Unsettled(partition int, from int64) iter.Seq[base.ConsumerRecord] {
	return func(yield func(base.ConsumerRecord) bool) {
		for r := range v.group.window(partition).recordsFrom(from) {
			if !yield(v.topic.partitions[partition].consumerRecord(r.Number, r.Record)) {
				return
			}
		}
		View{v.topic}.Records(partition, max(from, v.group.committed[partition]))(yield)
	}
}

// A Pending is the state of a record that is in flight, or that has a failed attempt (EX-30).
type Pending struct {
	Partition    int
	Offset       int64
	IsRedelivery bool
	Number       int64  // tells which entry of a window came first
	Failures     int    // number of failed attempts
	Reason       string // of the last of these
	Member       string // that has it in flight, or empty
	Delivery     int64  // 0 unless Next has put it in flight
	Since        int64  // when that delivery began
	BackoffEnd   int64  // 0 if it is in flight or has no back-off

	entry *entry // nil unless the group is ordered by key
}

// ComparePosition orders pending records by their positions. At one position, a redelivery comes first (EX-30).
func (p *Pending) ComparePosition(other *Pending) int {
	order := cmp.Or(cmp.Compare(p.Partition, other.Partition), cmp.Compare(p.Offset, other.Offset))
	switch {
	case order != 0:
		return order
	case p.IsRedelivery == other.IsRedelivery:
		return cmp.Compare(p.Number, other.Number)
	case p.IsRedelivery:
		return -1
	}
	return 1
}

// CompareProgress orders the copies of one record: a copy in flight comes first, and then a copy that has failed.
func (p *Pending) CompareProgress(other *Pending) int {
	rank := func(p *Pending) int {
		switch {
		case p.Member != "":
			return 0
		case p.Failures > 0:
			return 1
		}
		return 2
	}
	return cmp.Or(rank(p)-rank(other), p.ComparePosition(other))
}

// Location returns the place of a window's record in a block. It returns nil for all other records.
func (p *Pending) Location() *stored.Location {
	if p.entry == nil {
		return nil
	}
	return p.entry.Stored
}

// MayHaveID reports whether a record with a [Pending.Location] may have the id. It reads no block.
func (p *Pending) MayHaveID(id string) bool {
	hint := p.entry.idHint()
	return hint == stored.HintOfID(id) || hint == stored.UnknownID
}

// Pending yields the pending records of the group, in no order. It reuses the value that it yields, so copy it to
// keep it. [GroupView.Read] returns the content of a record.
func (v GroupView) Pending() iter.Seq[*Pending] {
	if v.group.keys != nil {
		return v.pendingByKey
	}
	return v.pendingIn(base.AllPartitions)
}

func (v GroupView) pendingByKey(yield func(*Pending) bool) {
	var p Pending
	for _, w := range v.group.keys.windows {
		for _, e := range w.entries {
			if !e.isPending() {
				continue
			}
			p.setEntry(e)
			if !yield(&p) {
				return
			}
		}
	}
}

func (e *entry) isPending() bool {
	return e.holder != nil || e.Failures > 0 || hasOldReturns(&e.Retries)
}

func (p *Pending) setEntry(e *entry) {
	p.Partition = e.partition
	p.Offset = e.Offset
	p.IsRedelivery = e.Letter
	p.Number = e.Number
	p.Failures = e.Failures
	p.Reason = e.Retries.Reason
	p.Member = ""
	if e.holder != nil {
		p.Member = e.holder.name
	}
	p.Delivery = e.Delivery
	p.Since = e.Since
	p.BackoffEnd = e.Rests
	p.entry = e
}

// pendingIn is Pending for these partitions of a group ordered by partition.
func (v GroupView) pendingIn(partitions uint64) iter.Seq[*Pending] {
	return func(yield func(*Pending) bool) {
		d := v.group.ensureDeliveries()
		for _, i := range base.Partitions(partitions & base.FirstPartitions(len(d.progress))) {
			for _, isRedelivery := range []bool{false, true} {
				if isRedelivery && d.toRedeliver&base.Bit(i) == 0 {
					continue
				}
				p := v.pendingOf(i, isRedelivery)
				isPending := p.Member != "" || p.Failures > 0 || hasOldReturns(d.progress[i].retriesOf(isRedelivery))
				if isPending && !yield(&p) {
					return
				}
			}
		}
	}
}

// pendingOf returns the state of the partition's first redelivery, or of the record at the committed offset.
func (v GroupView) pendingOf(partition int, isRedelivery bool) Pending {
	g := v.group
	d := g.deliveries
	progress := &d.progress[partition]
	p := Pending{Partition: partition, Offset: g.committed[partition], IsRedelivery: isRedelivery}
	p.Failures = *progress.failuresOf(isRedelivery)
	p.Reason = progress.retriesOf(isRedelivery).Reason
	if isRedelivery {
		p.Offset = d.firstRedelivery(&v.topic.partitions[partition]).Offset
	}
	switch mask := base.Bit(partition); {
	case g.inFlight&mask != 0 && isRedelivery == (d.redelivering&mask != 0):
		p.Member = g.holder(partition).name
		if d.numbered&mask != 0 {
			p.Delivery = progress.delivery
			p.Since = progress.since
		}
	case d.backingOff&mask != 0:
		p.BackoffEnd = progress.backoffEnd
	}
	return p
}

// Read returns a pending record with the attempt of its current or next delivery.
func (v GroupView) Read(p *Pending) base.ConsumerRecord {
	if p.entry != nil {
		return v.group.window(p.Partition).readEntry(p.entry)
	}
	var r base.ConsumerRecord
	v.topic.partitions[p.Partition].readNext(&r, v.group, p.IsRedelivery)
	r.Delivery = p.Delivery
	return r
}

// Outline is Read, but a record with a [Pending.Location] gets no payload and no attributes. size includes them.
func (v GroupView) Outline(p *Pending) (r base.ConsumerRecord, size int) {
	if p.Location() == nil {
		r = v.Read(p)
		return r, base.BudgetSize(&r)
	}
	r = v.topic.partitions[p.Partition].consumerRecord(p.Offset, stored.Record{})
	r.Attempt = p.Failures + 1
	r.Delivery = p.Delivery
	return r, p.entry.Size
}
