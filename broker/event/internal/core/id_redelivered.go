package core

import (
	"cmp"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// redeliveredIDs has the ids of a group's redeliveries, from Redeliver until they are settled (EX-36). It is apart from
// the topic's table, because an id may belong to a newer record there. The zero value is empty.
type redeliveredIDs struct {
	byPosition map[base.Position]stored.RedeliveredID // so that a settlement need not read its record
	held       map[stored.IDHash][]base.Position      // those that are not forgotten, sorted
}

func comparePositions(a, b base.Position) int {
	return cmp.Or(cmp.Compare(a.Partition, b.Partition), cmp.Compare(a.Offset, b.Offset))
}

// put adds or replaces the element at the id's position.
func (r *redeliveredIDs) put(id stored.RedeliveredID) {
	if r.byPosition == nil {
		r.byPosition = map[base.Position]stored.RedeliveredID{}
		r.held = map[stored.IDHash][]base.Position{}
	}
	at := base.Position{Partition: id.Partition, Offset: id.Offset}
	r.byPosition[at] = id
	held := r.held[id.Hash]
	if i, isHeld := slices.BinarySearchFunc(held, at, comparePositions); !isHeld && !id.Forgotten {
		r.held[id.Hash] = slices.Insert(held, i, at)
	}
}

// settle counts a settled redelivery, and reports whether it had an id and was the last one at its position.
func (r *redeliveredIDs) settle(at base.Position) (wasLast bool) {
	id, found := r.byPosition[at]
	if !found {
		return false
	}
	if id.Count--; id.Count > 0 {
		r.byPosition[at] = id
		return false
	}
	delete(r.byPosition, at)
	held := r.held[id.Hash]
	if i, isHeld := slices.BinarySearchFunc(held, at, comparePositions); isHeld && len(held) > 1 {
		r.held[id.Hash] = slices.Delete(held, i, i+1)
	} else if isHeld {
		delete(r.held, id.Hash)
	}
	if len(r.byPosition) == 0 {
		*r = redeliveredIDs{} // a map never shrinks
	}
	return true
}

func (r *redeliveredIDs) forget(hash stored.IDHash) {
	for _, at := range r.held[hash] {
		id := r.byPosition[at]
		id.Forgotten = true
		r.byPosition[at] = id
	}
	delete(r.held, hash)
}

func (r *redeliveredIDs) snapshot() (ids []stored.RedeliveredID) {
	for _, at := range slices.SortedFunc(maps.Keys(r.byPosition), comparePositions) {
		ids = append(ids, r.byPosition[at])
	}
	return ids
}

// holdID makes the topic remember the id of a new redelivery, if it has one. A call of an earlier level only stores
// the position, so that the record does not look settled.
func (t *topicState) holdID(g *group, record *base.ConsumerRecord) {
	hash := stored.HashID(record.ID())
	holds := t.replicated.redeliveriesHoldIDs()
	if hash.IsZero() || (!holds && g.dropped == nil) {
		return
	}
	t.ensureIDs()
	ids := &g.deliveries.redeliveredIDs
	id, found := ids.byPosition[base.Position{Partition: record.Partition, Offset: record.Offset}]
	if !found {
		id = stored.RedeliveredID{Partition: record.Partition, Offset: record.Offset, Forgotten: true}
	}
	id.Hash = hash
	id.Key = t.ids.keyHint(stored.Record{Text: string(record.Attributes), Attributes: int32(len(record.Attributes))})
	id.Count++
	id.Forgotten = id.Forgotten && !holds
	ids.put(id)
	if t.replicated != nil {
		t.replicated.Estimate.AddRedeliveredID()
	}
}

// endWaitsForHeld makes the waiting records duplicates of the new redeliveries with their ids. A sender waits only with
// an id that the topic does not remember, so no other record has it. The caller must call finish.
func (t *topicState) endWaitsForHeld(g *group, records []base.ConsumerRecord) {
	if !t.replicated.redeliveriesHoldIDs() || t.ids == nil || len(t.ids.awaited) == 0 {
		return
	}
	for i := range records {
		hash := stored.HashID(records[i].ID())
		if hash.IsZero() {
			continue
		}
		at := base.Position{Partition: records[i].Partition, Offset: records[i].Offset}
		if t.replicated.namesLowestHolder() {
			at = g.deliveries.redeliveredIDs.held[hash][0]
		}
		t.endWaitsFor(hash, base.Receipt{Partition: at.Partition, Offset: at.Offset})
	}
}

// releaseID follows the settlement of a redelivery. That is now the last ending of its record.
func (g *group) releaseID(partition int, offset int64) {
	wasLast := g.deliveries.redeliveredIDs.settle(base.Position{Partition: partition, Offset: offset})
	if wasLast && g.dropped != nil {
		g.dropped[partition].Remove(offset) // needs no disk, because a second range is shorter than the id was
	}
}

// findHeld returns the first record whose redeliveries hold the id.
func (ids *idState) findHeld(id stored.IDHash) (first Found, found bool) {
	for _, g := range ids.groupIndex.hadDeadLetters {
		if len(g.deliveries.redeliveredIDs.held) == 0 {
			continue
		}
		held := g.deliveries.redeliveredIDs.held[id]
		if len(held) > 0 && (!found || comparePositions(held[0], first.Position) < 0) {
			first = Found{Position: held[0], key: g.deliveries.redeliveredIDs.byPosition[held[0]].Key}
			found = true
		}
	}
	return first, found
}

// forgetHeld ends the hold of all redeliveries on the id (EX-52).
func (ids *idState) forgetHeld(id stored.IDHash) {
	for _, g := range ids.groupIndex.hadDeadLetters {
		g.deliveries.redeliveredIDs.forget(id)
	}
}
