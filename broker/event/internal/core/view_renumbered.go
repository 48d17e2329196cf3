package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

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
	if held := g.deliveries.redeliveredIDs.held[stored.HashID(id)]; len(held) > 0 {
		return Found{Position: held[0], key: record.key}, true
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
