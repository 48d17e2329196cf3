package core

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// CheckInvariants returns an error for the first invariant that does not hold. It reads the whole state, and is only
// for the tests of this package and of the packages above it. The broker must have no blocks.
//
// These invariants hold between any two calls:
//
//  1. The partitions of a topic never change. Each has at most as many queued records as the capacity, except after a
//     replay or a stop (EB-02, EB-05, EX-50, SV-35).
//  2. In a group with members, each partition has exactly one owner: the member at p mod n of the sorted members
//     (EB-08).
//  3. If a group has a record of a partition in flight, the partition has an owner. The record is the one at the
//     group's committed offset, or the partition's first redelivery (EB-12, EB-13, EX-08).
//  4. A partition is ready for a group if and only if it has a record at the group's committed offset.
//  5. Each record of a log counts the groups whose committed offset is its offset. The partition lists the groups that
//     have acknowledged every record. Every group is in exactly one of these places.
//  6. If a topic has groups, at least one is at or before the earliest queued record of each partition (EB-14).
//  7. A group keeps at most as many dead letters of a partition as the capacity, including redeliveries (EX-07).
//  8. A partition is watched if and only if a call of its owner has begun to sleep since the owner was last woken.
//  9. No call of WaitIdle waits for a group that has settled every record (EX-13).
//  10. A call of Send or SendMany waits only if it lacks room, after earlier batches have reserved theirs (EX-17,
//     EX-34).
//  11. A delivery in hand-over began with next. Exactly one member holds it; this member has rules, and does not own
//     the partition (EX-20).
//  12. The stored bytes of the budget are the sum over all records, dead letters and ids (OP-03, EX-38).
//  13. Each segment of a history has the bytes of its records, and none of them has a later arrival than it says
//     (EX-46).
//  14. If a history has unsettled records, some group has yet to settle the first of them, or an earlier record
//     (EX-49).
//
// 2, 3, 8 and 11 are about groups ordered by partition. In a group ordered by key, the committed offset is the offset
// of the record that enters the window next. In a file, 5 holds only for the records that are not in blocks yet.
func (b *Broker) CheckInvariants() error {
	slots := b.topics.slots.Load()
	if slots == nil {
		return nil
	}
	used := 0
	for i := range *slots {
		if (*slots)[i].Load() != nil {
			used++
		}
	}
	for _, t := range b.topics.all() {
		if err := t.verify(); err != nil {
			return fmt.Errorf("topic %s: %w", t.name, err)
		}
	}
	if used != b.topics.used || 2*used > len(*slots) {
		return fmt.Errorf("%d topics in %d slots, counted as %d", used, len(*slots), b.topics.used)
	}
	return b.verifyBudget()
}

// verifyBudget counts the stored bytes anew.
func (b *Broker) verifyBudget() error {
	if b.budget == nil {
		return nil
	}
	b.budget.mu.Lock()
	defer b.budget.mu.Unlock()
	var records, deadLetters int
	var ids, histories int64
	for _, t := range b.topics.all() {
		for _, p := range t.partitions {
			histories += stored.SegmentBytes(p.segments)
		}
		ids += t.ids.count()
		for i := range t.partitions {
			for offset := t.partitions[i].earliest(); offset < t.partitions[i].end(); offset++ {
				records += t.partitions[i].record(offset).Size()
			}
			if t.delays == nil {
				continue
			}
			for delayed := range t.delays.partitions[i].inMemory.all {
				records += delayed.Record.Size()
			}
		}
		for _, g := range t.groups {
			inWindows, dead := g.budgetSize()
			records += inWindows
			deadLetters += dead
		}
	}
	if histories != b.budget.historyBytes {
		return fmt.Errorf("the histories have %d bytes, but %d are counted", histories, b.budget.historyBytes)
	}
	if ids != b.budget.ids {
		return fmt.Errorf("%d ids are in their window, but %d counted", ids, b.budget.ids)
	}
	counted := usage{int64(records+deadLetters) + ids*stored.IDBudget, int64(deadLetters)}
	if counted != b.budget.usage {
		return fmt.Errorf("%d bytes are stored, but %d counted", counted, b.budget.usage)
	}
	return nil
}

// verify takes the lock.
func (t *topicState) verify() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, g := range t.groups {
		if g.name != name {
			return fmt.Errorf("group %s has the name %s", name, g.name)
		}
		if err := t.verifyGroup(g); err != nil {
			return fmt.Errorf("group %s: %w", name, err)
		}
	}
	isUnknown := func(g *group) bool { return t.groups[g.name] != g || t.groupList[g.index] != g }
	if len(t.groupList) != len(t.groups) || slices.ContainsFunc(t.groupList, isUnknown) {
		return errors.New("the list of groups differs from their map")
	}
	if err := t.verifyGroupIndex(); err != nil {
		return err
	}
	if m := t.lastFound; m != nil && m.group != nil && t.member(m.group.name, m.name) != m {
		return fmt.Errorf("member %s of group %s is cached but does not exist", m.name, m.group.name)
	}
	if t.nextSender() != nil {
		return errors.New("a sender waits for room, but there is room")
	}
	for i := range t.partitions {
		if err := t.partitions[i].verify(); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	return t.history.verify()
}

// verifyGroupIndex compares the index with the groups. It makes no search, because that would correct the bounds.
func (t *topicState) verifyGroupIndex() error {
	x := &t.groupIndex
	hadDeadLetters := func(g *group) bool { return g.hadDeadLetters }
	if n := len(filter(t.groupList, func(g *group) bool { return g.keys != nil })); n != x.byKey {
		return fmt.Errorf("%d groups are ordered by key, but %d are counted", n, x.byKey)
	}
	if !slices.Equal(x.hadDeadLetters.sorted(), filter(t.groupList.sorted(), hadDeadLetters)) {
		return errors.New("the list of groups with dead letters differs from the groups")
	}
	inWindows := make([]int, len(t.partitions))
	for i, g := range t.groupList {
		if g.isAttended() && !g.wasAttended {
			return fmt.Errorf("a new record would not wake group %s", g.name)
		}
		isBelow := func(f floor, offset int64) bool {
			return f.nodes != nil && offset < f.nodes[len(f.nodes)/2+i].offset
		}
		for p, f := range x.partitions {
			if isBelow(f.committed, g.committed[p]) || isBelow(f.unsettled, g.firstUnsettled(p)) {
				return fmt.Errorf("group %s is below its bound in partition %d", g.name, p)
			}
			inWindows[p] += g.window(p).records
		}
	}
	for p, sums := range x.partitions {
		if sums.inWindows != inWindows[p] {
			return fmt.Errorf("partition %d: windows have %d records, counted as %d", p, inWindows[p], sums.inWindows)
		}
	}
	return nil
}

// verify compares the segments with their records. h may be nil.
func (h *history) verify() error {
	if h == nil {
		return nil
	}
	var all int64
	for i := range h.partitions {
		offset := h.partitions[i].oldest()
		for _, p := range h.partitions[i].segments {
			var bytes, latest int64
			for ; offset < p.End; offset++ {
				bytes += int64(h.partitions[i].record(offset).Size())
				latest = max(latest, h.partitions[i].record(offset).Arrival())
			}
			if bytes == 0 || bytes != p.Bytes || latest > p.Latest || p.Period > h.Period.Number {
				return fmt.Errorf("partition %d: segment %+v has %d bytes, and the latest time %d", i, p, bytes, latest)
			}
			all += bytes
		}
		if err := h.partitions[i].verifyCounts(); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	if all != h.bytes {
		return fmt.Errorf("the history has %d bytes, but %d are counted", all, h.bytes)
	}
	return nil
}

// verifyCounts is for a topic with a history.
func (p *partition) verifyCounts() error {
	var bytes int64
	for offset := p.earliest(); offset < p.end(); offset++ {
		bytes += int64(p.record(offset).Size())
	}
	if bytes != p.retainedBytes {
		return fmt.Errorf("it retains %d bytes, but %d are counted", bytes, p.retainedBytes)
	}
	if p.unsettled < 0 || p.unsettledStart() < p.oldest() {
		return fmt.Errorf("%d of %d records of its history are unsettled", p.unsettled, p.earliest()-p.oldest())
	}
	isNeeded := func(g *group) bool {
		return p.topic.describePartitions(g)[p.index].Committed <= p.unsettledStart()
	}
	if p.unsettled > 0 && !slices.ContainsFunc(p.topic.groupList.sorted(), isNeeded) {
		return fmt.Errorf("offset %d counts as unsettled, but all groups have settled it", p.unsettledStart())
	}
	return nil
}

func (t *topicState) verifyGroup(g *group) error {
	if g.idle != nil && t.isIdle(g) {
		return errors.New("calls wait until it is idle, but it is")
	}
	if g.keys != nil {
		return cmp.Or(g.keys.verify(), t.verifyDeliveries(g))
	}
	for i := range t.partitions {
		retained := t.partitions[i].log.Has(g.committed[i])
		if ready := g.ready&base.Bit(i) != 0; ready != retained {
			return fmt.Errorf("partition %d: ready is %v with the record at %d retained: %v",
				i, ready, g.committed[i], retained)
		}
	}
	if err := cmp.Or(g.verifyMembers(), g.verifyWatched()); err != nil || g.deliveries == nil {
		return err
	}
	return t.verifyDeliveries(g)
}

// verifyMembers checks the order of the members, and that each partition has the right owner.
func (g *group) verifyMembers() error {
	for i, m := range g.standbys {
		if int(m.standbyIndex) != i || g.standbys.Less(i, max(i-1, 0)/2) {
			return fmt.Errorf("standby %s is out of place", m.name)
		}
	}
	byName := func(a, b *member) int { return compareName(a, b.name) }
	members := slices.Concat(g.owners, slices.SortedFunc(slices.Values(g.standbys), byName))
	if !slices.IsSortedFunc(members, byName) || len(members) != len(g.byName) {
		return fmt.Errorf("members are not a sorted set: %d in order, %d by name", len(members), len(g.byName))
	}
	if len(members) == 0 && g.inFlight != 0 {
		return fmt.Errorf("partitions %b are in flight without a member", g.inFlight)
	}
	for i, m := range members {
		if g.byName[m.name] != m {
			return fmt.Errorf("member %s is not found by its name", m.name)
		}
		if m.group != g {
			return fmt.Errorf("member %s belongs to another group, or is marked as having left", m.name)
		}
		var owned uint64
		for partition := i; partition < len(g.committed); partition += len(members) {
			owned |= base.Bit(partition)
		}
		if m.owned != owned {
			return fmt.Errorf("member %s owns partitions %b instead of %b", m.name, m.owned, owned)
		}
	}
	return nil
}

// verifyWatched checks that a new record wakes exactly the members that wait.
func (g *group) verifyWatched() error {
	var watched uint64
	for _, m := range g.byName {
		if m.watches {
			watched |= m.owned
		}
	}
	if watched != g.watched {
		return fmt.Errorf("partitions %b should be watched, but %b are", watched, g.watched)
	}
	return nil
}

// verify checks that each head is in flight or in one queue, and counts the records anew.
func (k *keyState) verify() error {
	inFlight := 0
	for i := range k.windows {
		w := &k.windows[i]
		if len(w.ready)+len(w.backingOff) > 0 && k.queued&base.Bit(i) == 0 {
			return fmt.Errorf("partition %d: calls would miss the entries in its queues", i)
		}
		if n := len(filter(w.entries, func(e *entry) bool { return e.holder != nil })); n != w.inFlight {
			return fmt.Errorf("partition %d: %d records are in flight, but %d are counted", i, n, w.inFlight)
		}
		var records, bytes int
		var counted window
		for _, e := range w.entries {
			counted.count(e, 1)
			places := 0
			for _, q := range []entryQueue{w.ready, w.backingOff, k.suspects, k.primes} {
				if e.place < len(q) && q[e.place] == e {
					places++
				}
			}
			if e.holder != nil && e.holder.group == k.group && k.inFlight[e.Delivery] == e {
				places++
				inFlight++
			}
			if w.isHead(e) != (places == 1) || places > 1 {
				return fmt.Errorf("partition %d: offset %d is in %d places", i, e.Offset, places)
			}
			if w.entries[e.index] != e || e.lowest != e.lowestOffset() || w.entries.Less(e.index, (e.index-1)/2) {
				return fmt.Errorf("partition %d: offset %d is at a wrong place among the entries", i, e.Offset)
			}
			if !e.Letter {
				records++
				bytes += e.Size
			}
			for n := range e.backlog.len() {
				records++
				bytes += w.heldBackAt(e, n).Record.Size()
			}
		}
		if counted.failing != w.failing || counted.keyless != w.keyless {
			return fmt.Errorf("partition %d: %d failing and %d keyless entries, counted as %d and %d",
				i, counted.failing, counted.keyless, w.failing, w.keyless)
		}
		if records != w.records || bytes != w.bytes || records > k.limits.capacity {
			return fmt.Errorf("partition %d: %d records of %d bytes, counted as %d of %d",
				i, records, bytes, w.records, w.bytes)
		}
	}
	if inFlight != len(k.inFlight) {
		return fmt.Errorf("%d records are in flight, but %d are listed", inFlight, len(k.inFlight))
	}
	return nil
}

func (t *topicState) verifyDeliveries(g *group) error {
	d := g.deliveries
	if d.redelivering&^(g.inFlight&d.toRedeliver) != 0 {
		return fmt.Errorf("redeliveries in flight %b are not a part of in flight %b and to redeliver %b",
			d.redelivering, g.inFlight, d.toRedeliver)
	}
	if left := g.inFlight &^ d.redelivering &^ g.ready; left != 0 {
		return fmt.Errorf("in flight %b have no record at the committed offset", left)
	}
	listed := make([]int, len(t.partitions))
	for _, deadLetter := range d.dead.all() {
		listed[deadLetter.Record.Partition]++
	}
	for i, p := range d.progress {
		listed[i] += g.window(i).redeliveries
		if marked := d.toRedeliver&base.Bit(i) != 0; marked != (len(p.redeliveries) > 0) {
			return fmt.Errorf("partition %d: to redeliver is %v with %d redeliveries", i, marked, len(p.redeliveries))
		}
		if p.deadLetters != listed[i]+len(p.redeliveries) {
			return fmt.Errorf("partition %d: counts %d dead letters instead of %d and %d",
				i, p.deadLetters, listed[i], len(p.redeliveries))
		}
		if p.deadLetters > 0 && !g.hadDeadLetters {
			return fmt.Errorf("partition %d: searches for ids would miss its dead letters", i)
		}
		if last := t.broker.lastDelivery.Load(); p.delivery > last {
			return fmt.Errorf("partition %d: delivery %d is after the last delivery, %d", i, p.delivery, last)
		}
	}
	return g.verifyHandOvers()
}

func (g *group) verifyHandOvers() error {
	var all uint64
	for _, m := range g.byName {
		if m.handingOver&(all|m.owned) != 0 || (m.handingOver != 0 && !m.handsOver()) {
			return fmt.Errorf("member %s cannot hand over partitions %b", m.name, m.handingOver)
		}
		all |= m.handingOver
	}
	if d := g.deliveries; all != d.inHandOver || all&^(g.inFlight&d.numbered) != 0 {
		return fmt.Errorf("members hand over %b, but %b are in hand-over and %b in flight",
			all, d.inHandOver, g.inFlight)
	}
	return nil
}

// verify compares the counts of groups with the groups' committed offsets.
func (p *partition) verify() error {
	t := p.topic
	if p.retained() > t.capacity && !t.mayBeOverfull {
		return fmt.Errorf("%d records with a capacity of %d", p.retained(), t.capacity)
	}
	counts := map[int64]int32{} // offset => number of groups
	atEnd := map[*group]bool{}
	for _, g := range t.groups {
		if offset := g.committed[p.index]; offset == p.log.Next() {
			atEnd[g] = true
		} else {
			counts[offset]++
		}
	}
	for offset := p.log.Base(); offset < p.log.Next(); offset++ {
		if got := p.log.At(offset).groups; got != counts[offset] {
			return fmt.Errorf("offset %d counts %d groups instead of %d", offset, got, counts[offset])
		}
		delete(counts, offset)
	}
	if len(counts) > 0 {
		return fmt.Errorf("groups are at offsets that are not retained: %v", counts)
	}
	for _, g := range p.atEnd {
		if !atEnd[g] {
			return errors.New("a group is listed at the end wrongly or twice")
		}
		delete(atEnd, g)
	}
	if len(atEnd) > 0 {
		return fmt.Errorf("%d groups at the end are not listed", len(atEnd))
	}
	if len(t.groups) > 0 && p.firstCommitted() > p.earliest() {
		return fmt.Errorf("the record at %d is retained though every group acknowledged it", p.earliest())
	}
	return nil
}
