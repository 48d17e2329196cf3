package core

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A Found is the record of an id that a topic remembers.
type Found struct {
	base.Position       // its offset is [base.Delayed] if the record is delayed or was cancelled
	Due           int64 // 0 unless it is delayed

	key     stored.KeyHint
	delayed *delayedRecord // nil unless it is delayed
}

// FindID returns the record for which a send with this id would be a duplicate (EX-36). It returns false if there is
// none, or if a salvage or a copy to other partitions has left the record without a position.
func (v View) FindID(id string) (Found, bool) {
	ids := v.topic.ids
	if ids == nil {
		return Found{}, false
	}
	hash := stored.HashID(id)
	switch delayed, place, hasPlace := ids.locate(hash, v.topic.delays); {
	case delayed != nil:
		at := base.Position{Partition: delayed.partition, Offset: base.Delayed}
		return Found{Position: at, Due: delayed.Time.Due, delayed: delayed}, true
	case !hasPlace:
	case place.Cancelled && ids.isInWindow(place):
		return Found{Position: base.Position{Partition: int(place.Partition), Offset: base.Delayed}}, true
	case !place.Gone && (ids.isInWindow(place) || ids.isKept(place)):
		at := base.Position{Partition: int(place.Partition), Offset: place.Offset}
		return Found{Position: at, key: place.Key}, true
	}
	return ids.findHeld(hash)
}

// isInWindow asks the clock, because in a file or a cluster only the next change ends a period that is over.
func (ids *idState) isInWindow(place stored.IDPlace) bool {
	p := ids.Period(place.Number)
	return p != nil && ids.endOf(*p) > ids.clock.callTime()
}

// Content returns a record that is delayed, retained or in the history.
func (v View) Content(record Found) (base.ConsumerRecord, bool) {
	if record.delayed != nil {
		return v.topic.partitions[record.Partition].consumerRecord(base.Delayed, record.delayed.Record), true
	}
	if record.Offset >= 0 {
		if p := &v.topic.partitions[record.Partition]; v.oldest(p) <= record.Offset && record.Offset < p.end() {
			return p.consumerRecord(record.Offset, p.record(record.Offset)), true
		}
	}
	return base.ConsumerRecord{}, false
}

// Content returns the group's own copy of a record: from its window, its redeliveries or its dead letters.
func (v GroupView) Content(id string, record Found) (base.ConsumerRecord, bool) {
	p := &v.topic.partitions[record.Partition]
	w := v.group.window(record.Partition)
	if entries := w.entriesAt(record.Offset); len(entries) > 0 {
		return w.readEntry(entries[0]), true
	}
	if head, i := w.findHeldBack(record.Offset, record.key); head != nil {
		return p.consumerRecord(record.Offset, w.heldBackAt(head, i).Record), true
	}
	if v.isRedelivered(record.Position) {
		if r, found := v.group.deliveries.findRedelivery(p, record.Offset); found {
			return r, true
		}
	}
	for f := range v.DeadLettersWithID(id) {
		if f.Record.Partition == record.Partition && f.Record.Offset == record.Offset {
			return f.Record, true
		}
	}
	return base.ConsumerRecord{}, false
}

// IsRetained reports whether the topic retains the record at a position that it has given out.
func (v View) IsRetained(at base.Position) bool {
	return at.Offset >= v.topic.partitions[at.Partition].earliest()
}

// Groups returns the views of all groups, sorted by name.
func (v View) Groups() (groups []GroupView) {
	for _, g := range v.topic.groupList.sorted() {
		groups = append(groups, GroupView{v.topic, g})
	}
	return groups
}

// Name returns the name of the group.
func (v GroupView) Name() string { return v.group.name }

// PendingAt returns the pending copies of a record, in the order of [Pending.CompareProgress].
func (v GroupView) PendingAt(at base.Position) (copies []*Pending) {
	add := func(p Pending) {
		if p.Offset == at.Offset && (p.Member != "" || p.Failures > 0) {
			copies = append(copies, new(p))
		}
	}
	if v.group.keys == nil {
		d := v.group.ensureDeliveries()
		add(v.pendingOf(at.Partition, false))
		if v.isRedelivered(at) && d.toRedeliver&base.Bit(at.Partition) != 0 {
			add(v.pendingOf(at.Partition, true))
		}
	}
	for _, e := range v.group.window(at.Partition).entriesAt(at.Offset) {
		var p Pending
		p.setEntry(e)
		add(p)
	}
	slices.SortFunc(copies, (*Pending).CompareProgress)
	return copies
}

func (v GroupView) isRedelivered(at base.Position) bool {
	d := v.group.deliveries
	return d != nil && d.redeliveredIDs.byPosition[at].Count > 0
}

// IsUnsettled reports whether the group has yet to settle a record with an id, or a redelivery of it.
func (v GroupView) IsUnsettled(record Found) bool {
	at := record.Position
	if at.Offset >= v.group.committed[at.Partition] || v.isRedelivered(at) {
		return true
	}
	return v.group.window(at.Partition).hasRecord(at.Offset, record.key)
}

// DeadLettersWithID yields the dead letters that have this id, in no order.
func (v GroupView) DeadLettersWithID(id string) iter.Seq[base.Failure] {
	return func(yield func(base.Failure) bool) {
		d := v.group.deliveries
		if d == nil {
			return
		}
		for _, delivery := range d.dead.byID[id] {
			if i, _ := d.dead.find(delivery); !yield(d.dead.items[i].listed.Failure) {
				return
			}
		}
		d.deadOnDisk.WithID(v.topic.replicated.blockReader(), id)(yield)
	}
}

// Ending returns how the group has ended a settled record with an id: handled, dropped or unknown.
func (v GroupView) Ending(at base.Position) base.RecordState {
	switch all := v.group.dropped; {
	case all == nil:
		return base.StateUnknown
	case all[at.Partition].Find(at.Offset) != nil:
		return base.StateDropped
	case at.Offset < all[at.Partition].UnknownBelow:
		return base.StateUnknown
	}
	return base.StateHandled
}

// mayBeRenumbered reports whether the group may have a copy of this record at another offset. A salvage gives new
// offsets only to the log and its ids, and leaves a doubt about all records that the group has read.
func (g *group) mayBeRenumbered(at base.Position) bool {
	return g.dropped != nil && at.Offset < g.dropped[at.Partition].UnknownBelow
}

// FindRenumbered returns the position at which the group still has a record that a salvage has given a new offset.
// It reads the window's records of the same key, so call it only if the record's state is otherwise unknown.
func (v GroupView) FindRenumbered(id string, record Found) (Found, bool) {
	g := v.group
	if g.deliveries == nil || !g.mayBeRenumbered(record.Position) {
		return Found{}, false
	}
	at := func(offset int64) Found {
		return Found{Position: base.Position{Partition: record.Partition, Offset: offset}, key: record.key}
	}
	// The old offset is stored nowhere, so only the id can find the copy: among the redeliveries, in the window, or
	// among the dead letters.
	for _, held := range g.deliveries.redeliveredIDs.held[stored.HashID(id)] {
		if held.Partition == record.Partition { // otherwise it is an earlier record with the same id
			return at(held.Offset), true
		}
	}
	w := g.window(record.Partition)
	for _, e := range w.entries {
		if !record.key.Fits(e.Key) || e.lowest >= record.Offset { // a salvage only raises offsets
			continue
		}
		for i := e.backlog.len() - 1; i >= 0; i-- {
			if held := w.heldBackAt(e, i); held.Record.Frame().ID() == id {
				return at(held.Number), true
			}
		}
		if w.entryRecord(e).Frame().ID() == id {
			return at(e.Offset), true
		}
	}
	for f := range v.DeadLettersWithID(id) {
		if f.Record.Partition == record.Partition && !v.IsOutdated(f.Record.Delivery) {
			return at(f.Record.Offset), true
		}
	}
	return Found{}, false
}
