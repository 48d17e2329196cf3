package core

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// idState has the ids of a topic's published records (EX-36). A delayed record is found in delays.byID, or in a file
// through the runs.
//
// An id that expires changes nothing here, because an acknowledgement would otherwise have to read its record. Instead,
// isRemembered judges each id that is found. So the tables of two copies may differ, but their results do not.
type idState struct {
	stored.IDs         // without Recent
	recent     idTable // the ids that are not in runs
	unswept    int64   // number of the ids whose window has ended since the last sweep of recent

	awaited map[stored.IDHash][]awaitedID // the ids of the waiting senders
	timer   *time.Timer                   // in memory: ends the first period; may be nil

	// What it needs of its topic and its broker. These fields never change. The topic's delays come and go, so methods
	// get them as an argument, which may be nil.
	partitions []partition
	groups     *groupList
	groupIndex *groupIndex
	account    *account
	clock      *clock
	replicated *Replicated                // nil in memory
	startTimer func(at int64) *time.Timer // in memory: calls endPeriods at this time, under the topic's lock
}

// ensureIDs must precede each change that gives the topic an id.
func (t *topicState) ensureIDs() {
	if t.ids != nil {
		return
	}
	onTimer := func(t *topicState) {
		t.ids.endPeriods(t.broker.now(), t.delays)
		t.sendWaiting()
		t.ids.schedulePeriodEnd()
	}
	t.ids = &idState{
		awaited:    map[stored.IDHash][]awaitedID{},
		partitions: t.partitions,
		groups:     &t.groupList,
		groupIndex: &t.groupIndex,
		account:    &t.account,
		clock:      &t.broker.clock,
		replicated: t.replicated,
		startTimer: func(at int64) *time.Timer { return t.startTimer(at, onTimer) },
	}
	t.ids.Window = base.DefaultIDWindow.Milliseconds()
	if t.replicated != nil {
		t.replicated.Estimate.AddIDs()
	}
}

// lockID validates the id by which a call names a record, and returns the locked topic and the id's hash.
func (b *Broker) lockID(topic, id string) (*topicState, stored.IDHash, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckNamedID(id)); err != nil {
		return nil, stored.IDHash{}, err
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return nil, stored.IDHash{}, err
	}
	hash := stored.HashID(id)
	t.mu.Lock()
	return t, hash, nil
}

// findDuplicate returns the result of a record that is a duplicate (EX-35), or else the zero Receipt. It adds what the
// record replaces to old. ids may be nil.
func (ids *idState) findDuplicate(id stored.IDHash, d *delays, when timing, old *replacement) base.Receipt {
	if ids == nil {
		return base.Receipt{}
	}
	isKnownAsNew := ids.replicated != nil && ids.replicated.call.HasNoDuplicates
	// The search may read blocks, so it is left out if its result is known. But a replacement must still find the old
	// record.
	if isKnownAsNew && !when.replaces {
		return base.Receipt{}
	}
	switch receipt, delayed := ids.find(id, d); {
	case when.replaces && delayed != nil:
		old.delayed = append(old.delayed, delayed)
	case when.isLatest && receipt.Duplicate:
		old.ids = append(old.ids, id)
	case receipt.Duplicate && delayed == nil && ids.mayBeForgotten(id):
		// The original call may have published the record. A second copy does less harm than a lost record.
	case !isKnownAsNew: // a salvage may remember an id that the call found forgotten
		return receipt
	}
	return base.Receipt{}
}

// mayBeForgotten reports whether an undone settlement may have made the topic forget the id of a published record.
func (ids *idState) mayBeForgotten(id stored.IDHash) bool {
	if ids.replicated == nil || !ids.replicated.call.LacksSettlements {
		return false
	}
	place, found := ids.findPlace(id)
	return !found || place.Delayed || place.Number <= ids.Ended
}

// findDelayed returns the delayed record with this id, or nil. ids may be nil.
func (ids *idState) findDelayed(id stored.IDHash, d *delays) *delayedRecord {
	if d == nil || ids == nil {
		return nil
	}
	_, record := ids.find(id, d)
	return record
}

// find returns the result for a duplicate of the id, or the zero Receipt if the topic does not remember it. It also
// returns the id's record if that is delayed.
func (ids *idState) find(id stored.IDHash, d *delays) (base.Receipt, *delayedRecord) {
	delayed, place, hasPlace := ids.locate(id, d)
	if delayed != nil {
		return base.Receipt{Partition: delayed.partition, Offset: base.Delayed, Duplicate: true}, delayed
	}
	if hasPlace && ids.isRemembered(place) {
		return place.Receipt(), nil
	}
	if at, isHeld := ids.findHeld(id); isHeld {
		return base.Receipt{Partition: at.Partition, Offset: at.Offset, Duplicate: true}, nil
	}
	return base.Receipt{}, nil
}

// locate returns the delayed record with this id, or else the id's place if its record was published or cancelled. The
// topic may have forgotten that place.
func (ids *idState) locate(id stored.IDHash, d *delays) (delayed *delayedRecord, place stored.IDPlace, hasPlace bool) {
	if d != nil {
		if delayed = d.byID[id]; delayed != nil {
			return delayed, place, false
		}
	}
	place, hasPlace = ids.findPlace(id)
	if hasPlace && place.Delayed {
		return d.findInRuns(id, place, ids.DueTime(place)), place, false
	}
	return nil, place, hasPlace
}

// findPlace returns the newest place that is stored for the id. The topic may have forgotten it.
func (ids *idState) findPlace(id stored.IDHash) (stored.IDPlace, bool) {
	place, found := ids.recent.get(id)
	if !found && len(ids.Runs) > 0 {
		return ids.FindInRuns(ids.replicated.blocks, id)
	}
	return place, found
}

// isRemembered reports whether the window of a published record's id is not over, or the record is kept.
func (ids *idState) isRemembered(place stored.IDPlace) bool {
	return place.Number > ids.Ended || (!place.Gone && ids.isKept(place))
}

// isKept reports whether the record is retained, or in a window that it has entered while it was retained.
func (ids *idState) isKept(place stored.IDPlace) bool {
	partition, offset := int(place.Partition), place.Offset
	if offset >= ids.partitions[partition].earliest() {
		return true
	}
	if offset < ids.partitions[partition].firstUnsettled() { // most ids need no search
		return false
	}
	groups := *ids.groups
	if ids.replicated.hasBlocks() { // a replay must ask for the same held-back records as the call
		groups = groups.sorted()
	}
	for _, g := range groups {
		if w := g.window(partition); offset >= w.replays && w.hasRecord(offset, place.Key) {
			return true
		}
	}
	return false
}

// indexInBacklog returns the index of the record at the offset in the backlog of the entry, or -1.
func (w *window) indexInBacklog(e *entry, offset int64) int {
	i, found := sort.Find(e.backlog.len(), func(i int) int { return int(offset - w.heldBackAt(e, i).Number) })
	if !found {
		return -1
	}
	return i
}

func (ids *idState) keyHint(record stored.Record) stored.KeyHint {
	if !ids.replicated.hintsKeys() {
		return 0
	}
	return stored.HintOf(record.KeyHash())
}

// remember begins the window of an id whose record has entered the log at this place.
func (ids *idState) remember(id stored.IDHash, place stored.IDPlace) {
	place.Number = ids.joinPeriod()
	ids.recent.put(stored.ID{Hash: id, Place: place}, ids.newFilter)
}

// newFilter returns isRemembered for many ids, until the topic changes. In a file, the filter keeps every id, because
// it would have to read blocks, and the next checkpoint removes the forgotten ones.
func (ids *idState) newFilter() idFilter {
	if ids.replicated.hasBlocks() {
		return keepAll
	}
	inWindows := map[int32][]int64{} // partition => the result of keptInWindows
	return func(place stored.IDPlace) bool {
		if place.Number > ids.Ended || place.Gone {
			return place.Number > ids.Ended
		}
		p := &ids.partitions[place.Partition]
		if place.Offset >= p.earliest() {
			return true
		}
		if place.Offset < p.firstUnsettled() { // most ids need no search
			return false
		}
		kept, isKnown := inWindows[place.Partition]
		if !isKnown {
			kept = ids.keptInWindows(p.index)
			inWindows[place.Partition] = kept
		}
		_, isKept := slices.BinarySearch(kept, place.Offset)
		return isKept
	}
}

// keptInWindows returns the sorted offsets for which isKept finds a record in a window. A search of the windows for
// each id would take minutes after an outage.
func (ids *idState) keptInWindows(partition int) (offsets []int64) {
	for _, g := range *ids.groups {
		w := g.window(partition)
		keep := func(offset int64) {
			if offset >= w.replays {
				offsets = append(offsets, offset)
			}
		}
		for _, e := range w.entries {
			if !e.Letter {
				keep(e.Offset)
			}
			for i := range e.backlog.len() {
				keep(w.heldBackAt(e, i).Number)
			}
		}
	}
	slices.Sort(offsets)
	return offsets
}

// IDs returns the number of the ids whose window is not over, and the id window.
func (v View) IDs() (count int64, window time.Duration) {
	ids := v.topic.ids
	if ids == nil {
		return 0, base.DefaultIDWindow
	}
	now := v.topic.broker.callTime()
	for _, p := range ids.Periods {
		if ids.endOf(p) > now { // in a file, only the next change ends the other periods
			count += p.Count
		}
	}
	return count, ids.window()
}

// count returns the number of the ids in all periods. ids may be nil.
func (ids *idState) count() int64 {
	if ids == nil {
		return 0
	}
	return ids.Count()
}
