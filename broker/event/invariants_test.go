package event

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// check returns an error for the first invariant that does not hold. They are
// listed in broker/ARCHITECTURE.md.
func (b *Broker) check() error {
	slots := b.topics.slots.Load()
	if slots == nil {
		return nil
	}
	count := 0
	for i := range *slots {
		t := (*slots)[i].Load()
		if t == nil {
			continue
		}
		if count++; t == tombstone {
			continue
		}
		if err := t.check(); err != nil {
			return fmt.Errorf("topic %s: %w", t.name, err)
		}
	}
	if err := b.checkBudget(); err != nil {
		return err
	}
	if count != b.topics.used || 2*count > len(*slots) {
		return fmt.Errorf("%d topics in %d slots, counted as %d", count, len(*slots), b.topics.used)
	}
	return nil
}

// checkBudget counts the stored bytes anew.
func (b *Broker) checkBudget() error {
	if b.budget == nil {
		return nil
	}
	b.budget.mu.Lock()
	defer b.budget.mu.Unlock()
	bytes, letters := 0, 0
	for _, t := range b.topics.all() {
		for i := range t.partitions {
			for log, k := &t.partitions[i].log, int64(0); k < int64(log.Len()); k++ {
				bytes += log.At(log.Base() + k).size()
			}
		}
		for i := 0; t.delays != nil && i < len(t.partitions); i++ {
			for _, r := range t.delays.partitions[i].recent {
				bytes += r.record.size()
			}
		}
		for _, g := range t.groups {
			inWindows, again := g.keyed.bytes()
			bytes, letters = bytes+inWindows, letters+again+cmp.Or(g.work, &work{}).letterBytes()
		}
	}
	if stored := (usage{int64(bytes + letters), int64(letters)}); stored != b.budget.stored {
		return fmt.Errorf("%d bytes are stored, but %d counted", stored, b.budget.stored)
	}
	return nil
}

func (t *topicState) check() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, g := range t.groups {
		if g.name != name {
			return fmt.Errorf("group %s has the name %s", name, g.name)
		}
		if err := t.checkGroup(g); err != nil {
			return fmt.Errorf("group %s: %w", name, err)
		}
	}
	if err := t.checkLast(); err != nil {
		return err
	}
	for i := range t.partitions {
		if err := t.checkCounts(i); err != nil {
			return fmt.Errorf("partition %d: %w", i, err)
		}
	}
	return nil
}

// checkLast checks that the member found by the last lookup still exists or is
// marked as having left.
func (t *topicState) checkLast() error {
	m := t.last
	if m == nil || m.group == nil {
		return nil
	}
	if t.groups[m.group.name] != m.group || m.group.byName[m.name] != m {
		return fmt.Errorf("member %s of group %s is cached but does not exist", m.name, m.group.name)
	}
	return nil
}

// checkWindows checks that each front is in flight or in one queue, and counts the records anew.
func (t *topicState) checkWindows(g *group) error {
	k, flights := g.keyed, 0
	for i := range k.windows {
		w, records, bytes := &k.windows[i], 0, 0
		for _, s := range w.slots {
			places := 0
			for _, q := range []queue[*slot]{w.ready, w.resting, k.suspects} {
				if slices.Contains(q, s) {
					places++
				}
			}
			if s.holder != nil && s.holder.group == g && k.flights[s.Delivery] == s {
				places, flights = places+1, flights+1
			}
			if isFront := s.Key == 0 || w.byKey[s.Key] == s; isFront != (places == 1) || places > 1 {
				return fmt.Errorf("partition %d: offset %d is in %d places", i, s.Offset, places)
			}
			if !s.Letter {
				records, bytes = records+1, bytes+s.Size
			}
			for n := range int64(s.backlog.len()) {
				records, bytes = records+1, bytes+s.backlog.log.At(s.backlog.log.Base()+n).record.size()
			}
		}
		if records != w.records || bytes != w.bytes || records > t.capacity {
			return fmt.Errorf("partition %d: %d records of %d bytes, counted as %d of %d", i, records, bytes, w.records, w.bytes)
		}
	}
	if flights != len(k.flights) {
		return fmt.Errorf("%d records are in flight, but %d are listed", flights, len(k.flights))
	}
	return t.checkWork(g)
}

func (t *topicState) checkGroup(g *group) error {
	if g.idle != nil && t.isIdle(g) {
		return errors.New("calls wait until it is idle, but it is")
	}
	if g.keyed != nil {
		return t.checkWindows(g)
	}
	members := append(slices.Clone(g.owners), slices.SortedFunc(slices.Values(g.spares), func(a, b *member) int { return compareName(a, b.name) })...)
	for i, m := range g.spares {
		if m.index != i || g.spares.Less(i, max(i-1, 0)/2) {
			return fmt.Errorf("spare %s is out of place", m.name)
		}
	}
	sorted := slices.IsSortedFunc(members, func(a, b *member) int { return strings.Compare(a.name, b.name) })
	if !sorted || len(members) != len(g.byName) {
		return fmt.Errorf("members are not a sorted set: %d in order, %d by name", len(members), len(g.byName))
	}
	owners := make([]int, len(t.partitions))
	for i, m := range members {
		if g.byName[m.name] != m {
			return fmt.Errorf("member %s is not found by its name", m.name)
		}
		if m.group != g {
			return fmt.Errorf("member %s belongs to another group, or is marked as having left", m.name)
		}
		for _, p := range indices(m.owned) {
			if p >= len(t.partitions) || p%len(members) != i {
				return fmt.Errorf("member %s owns partition %d", m.name, p)
			}
			owners[p]++
		}
	}
	for p, n := range owners {
		if len(members) > 0 && n != 1 || len(members) == 0 && g.inFlight != 0 {
			return fmt.Errorf("partition %d has %d owners", p, n)
		}
		retained := t.partitions[p].log.Has(g.committed[p])
		if ready := g.ready&bit(p) != 0; ready != retained {
			return fmt.Errorf("partition %d: ready is %v with the record at %d retained: %v", p, ready, g.committed[p], retained)
		}
	}
	if err := g.checkWatched(); err != nil || g.work == nil {
		return err
	}
	return t.checkWork(g)
}

// checkWatched checks that a new record wakes exactly the members that wait.
func (g *group) checkWatched() error {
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

func (t *topicState) checkWork(g *group) error {
	w := g.work
	if w.redelivered&^(g.inFlight&w.offered) != 0 {
		return fmt.Errorf("dead letters in flight %b are not a part of in flight %b and offered %b", w.redelivered, g.inFlight, w.offered)
	}
	if left := g.inFlight &^ w.redelivered &^ g.ready; left != 0 {
		return fmt.Errorf("in flight %b have no record at the committed offset", left)
	}
	var kept uint64
	for _, m := range g.byName {
		if m.kept&(kept|m.owned) != 0 || m.kept != 0 && !m.handsOver() {
			return fmt.Errorf("member %s cannot hand over partitions %b", m.name, m.kept)
		}
		kept |= m.kept
	}
	if kept != w.moving || kept&^(g.inFlight&w.numbered) != 0 {
		return fmt.Errorf("members hand over %b, but %b are moving and %b in flight", kept, w.moving, g.inFlight)
	}
	listed := make([]int, len(t.partitions))
	for _, letter := range w.dead.all() {
		listed[letter.Record.Partition]++
	}
	for i := range w.places {
		p := &w.places[i]
		if g.keyed != nil {
			listed[i] += g.keyed.windows[i].letters
		}
		if offered := w.offered&bit(i) != 0; offered != (len(p.offered) > 0) {
			return fmt.Errorf("partition %d: offered is %v with %d dead letters", i, offered, len(p.offered))
		}
		if p.letters != listed[i]+len(p.offered) {
			return fmt.Errorf("partition %d: counts %d dead letters instead of %d and %d", i, p.letters, listed[i], len(p.offered))
		}
		if p.delivery > t.deliveries.Load() {
			return fmt.Errorf("partition %d: delivery %d is after the last one, %d", i, p.delivery, t.deliveries.Load())
		}
	}
	return nil
}

// checkCounts compares the counts of groups with the groups' committed offsets.
func (t *topicState) checkCounts(i int) error {
	p := &t.partitions[i]
	if p.log.Len() > t.capacity {
		return fmt.Errorf("%d records with a capacity of %d", p.log.Len(), t.capacity)
	}
	if t.nextSender() != nil {
		return errors.New("a sender waits for room, but there is some")
	}
	counts, atEnd := map[int64]int32{}, map[*group]bool{}
	for _, g := range t.groups {
		if offset := g.committed[i]; offset == p.log.Next() {
			atEnd[g] = true
		} else {
			counts[offset]++
		}
	}
	for o := p.log.Base(); o < p.log.Next(); o++ {
		if got := p.log.At(o).groups; got != counts[o] {
			return fmt.Errorf("offset %d counts %d groups instead of %d", o, got, counts[o])
		}
		delete(counts, o)
	}
	if len(counts) > 0 {
		return fmt.Errorf("groups are at offsets that are not retained: %v", counts)
	}
	for _, g := range p.atEnd {
		if !atEnd[g] {
			return fmt.Errorf("a group is listed at the end wrongly or twice")
		}
		delete(atEnd, g)
	}
	if len(atEnd) > 0 {
		return fmt.Errorf("%d groups at the end are not listed", len(atEnd))
	}
	if len(t.groups) > 0 && p.log.Len() > 0 && p.log.At(p.log.Base()).groups == 0 {
		return fmt.Errorf("the record at %d is retained though every group acknowledged it", p.log.Base())
	}
	return nil
}
