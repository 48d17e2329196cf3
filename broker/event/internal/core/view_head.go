package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Head returns the record that the group must settle next, so that this unsettled record can go on (EX-64). That may be
// the record itself. Head returns nil if the window has no record with the same key.
func (v GroupView) Head(record *base.ConsumerRecord) *Pending {
	g := v.group
	if g.keys == nil {
		d := g.ensureDeliveries()
		mask := base.Bit(record.Partition)
		isRedelivery := d.toRedeliver&mask != 0
		if g.inFlight&mask != 0 {
			isRedelivery = d.redelivering&mask != 0
		}
		return new(v.pendingOf(record.Partition, isRedelivery))
	}
	w := g.window(record.Partition)
	pendingOf := func(e *entry) *Pending {
		var p Pending
		p.setEntry(e)
		return &p
	}
	var head *Pending
	if key := stored.RecordOf(&base.ConsumerRecord{Attributes: record.Attributes}).KeyHash(); key != 0 {
		if e := w.heads[key]; e != nil {
			head = pendingOf(e)
		}
		return head
	}
	for _, e := range w.entriesAt(record.Offset) { // a record without a key may be there several times
		if p := pendingOf(e); head == nil || p.CompareProgress(head) < 0 {
			head = p
		}
	}
	return head
}

// WaitsFor returns what an unsettled record that is not in flight waits for (EX-64). head may be nil.
func (v GroupView) WaitsFor(record Found, head *Pending) base.WaitCause {
	t, g := v.topic, v.group
	now := t.broker.callTime()
	isDelayed := record.delayed != nil
	quarantined := g.quarantined
	if isDelayed {
		quarantined = t.quarantined(g)
	}
	isBehind := head != nil && head.Offset != record.Offset
	switch {
	case record.Due > now:
		return base.WaitDelay
	case quarantined&base.Bit(record.Partition) != 0:
		return base.WaitSalvage
	case g.isPaused():
		return base.WaitPause
	case len(g.byName) == 0:
		return base.WaitWorker
	case isBehind && g.keys != nil:
		return base.WaitKey
	case isBehind:
		return base.WaitPartition
	case head != nil && head.BackoffEnd > now:
		return base.WaitBackoff
	case isDelayed && t.partitions[record.Partition].isAtCapacity():
		return base.WaitRoom
	case head == nil && v.HasFullWindow(record.Partition):
		return base.WaitWindow
	case v.isIsolated(record.Partition, head, now):
		return base.WaitIsolation
	}
	return base.WaitTurn
}

// isIsolated reports whether the head is a suspect, or whether suspects keep all members from taking it (CL-10). head
// may be nil.
func (v GroupView) isIsolated(partition int, head *Pending, now int64) bool {
	t, g := v.topic, v.group
	switch {
	case !t.replicated.mayHaveSuspects():
		return false
	case head != nil && g.keys != nil && head.entry.Suspect:
		return true
	case head != nil && g.keys == nil && g.suspected()&base.Bit(partition) != 0:
		return true
	}
	for _, m := range g.byName {
		mayTake := g.keys != nil || m.owned&base.Bit(partition) != 0
		if mayTake && t.replicated.Isolation.takeTimes(t, m).others <= now {
			return false
		}
	}
	return true
}
