package event

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// keyed is the state of a group ordered by key. Such a group has no owners, its committed offsets are those of
// the records that enter its windows next, and of its work it uses only the dead letters.
type keyed struct {
	windows  []window        // by partition
	flights  map[int64]*slot // by the number of the delivery
	suspects queue[*slot]    // that are not in flight; only a machine has suspects
	isolated int             // suspects in flight
	watchers []*member       // whose calls wait for a record
	turns    turns
	unused   *slot // for the next record that enters a window, or nil
}

func (g *group) addWindows() {
	g.keyed = &keyed{windows: make([]window, len(g.committed)), flights: map[int64]*slot{}}
	g.worker()
}

func (k *keyed) newSlot() *slot {
	s := k.unused
	if k.unused = nil; s == nil {
		s = new(slot)
	}
	return s
}

// offer makes a front that is not in flight available, at once or after its rest.
func (k *keyed) offer(s *slot) {
	switch w := &k.windows[s.partition]; {
	case s.Suspect:
		k.suspects.add(s)
	case s.Rests != 0:
		w.resting.add(s)
	default:
		w.ready.add(s)
	}
}

// beginDelivery needs a slot that has the number of its delivery.
func (k *keyed) beginDelivery(s *slot, m *member) {
	if s.holder, k.flights[s.Delivery] = m, s; s.Suspect {
		k.isolated++
	}
}

// endDelivery does nothing if the slot is not in flight. The caller offers or removes the slot.
func (k *keyed) endDelivery(s *slot) {
	if s.holder != nil && s.Suspect {
		k.isolated--
	}
	delete(k.flights, s.Delivery)
	s.holder, s.Delivery, s.Since, s.Claim = nil, 0, 0, deliveryClaim{}
}

// flightsWhere returns the chosen slots in flight, in the order of their deliveries. k may be nil.
func (k *keyed) flightsWhere(chosen func(*slot) bool) []*slot {
	if k == nil {
		return nil
	}
	slots := slices.DeleteFunc(slices.Collect(maps.Values(k.flights)), func(s *slot) bool { return !chosen(s) })
	slices.SortFunc(slots, func(a, b *slot) int { return cmp.Compare(a.Delivery, b.Delivery) })
	return slots
}

// release ends the chosen deliveries. It counts no attempt, and wakes no call. k may be nil.
func (k *keyed) release(chosen func(*slot) bool) {
	for _, s := range k.flightsWhere(chosen) {
		k.endDelivery(s)
		k.offer(s)
	}
}

// hasRecords reports whether a window has a record. k may be nil.
func (k *keyed) hasRecords() bool {
	return k != nil && slices.ContainsFunc(k.windows, func(w window) bool { return len(w.slots) > 0 })
}

// outlookByKey is [topicState.outlook] without the delayed records.
func (t *topicState) outlookByKey(g *group) int64 {
	at := int64(never)
	for i := range g.keyed.windows {
		w := &g.keyed.windows[i]
		if len(w.ready) > 0 {
			return 0
		}
		if at = min(at, t.opensAt(g, i)); len(w.resting) > 0 {
			at = min(at, w.resting[0].Rests)
		}
	}
	return at
}

// takeByKey is [topicState.take] for a group ordered by key (EX-23).
func (t *topicState) takeByKey(dst []ConsumerRecord, m *member, want demand, now int64) []ConsumerRecord {
	g, k := m.group, m.group.keyed
	first := len(dst)
	var few [4]*slot
	taken := few[:0]
	take := func(from *queue[*slot]) bool {
		r := t.readSlot((*from)[0])
		if want.room -= r.Size(); want.room < 0 {
			want.limit = 0
			return false
		}
		if !want.accept(&r) {
			return false
		}
		dst, taken, m.next = append(dst, r), append(taken, from.removeFirst()), r.Partition+1
		return true
	}
	set := ^uint64(0) >> (MaxPartitions - len(k.windows))
	if len(k.suspects) > 0 || k.isolated > 0 {
		if others, suspect := t.machine.isolateByKey(m, now); suspect <= now || others > now {
			if set = 0; suspect <= now {
				take(&k.suspects)
			}
		}
	}
	var held [MaxPartitions]moved
	for from := m.next; set != 0 && want.limit > 0; {
		i := firstFrom(set, from)
		if q := t.findFront(g, i, &held[i], now); q == nil || !take(q) {
			set &^= bit(i)
		}
		from = i + 1
	}
	want.giveTurn(m, len(taken) > 0)
	last := t.deliveries.Add(int64(len(taken)))
	for i, s := range taken {
		s.Delivery, s.Since, s.Rests = last-int64(len(taken)-1-i), now, 0
		dst[first+i].Delivery = s.Delivery
		k.beginDelivery(s, m)
	}
	return dst
}

// findFront returns the queue whose first slot the partition gives next, or nil. It may move records into the window.
func (t *topicState) findFront(g *group, partition int, held *moved, now int64) *queue[*slot] {
	w := &g.keyed.windows[partition]
	if len(w.resting) > 0 && w.resting[0].Rests <= now {
		return &w.resting
	}
	for len(w.ready) == 0 {
		if held.isEnough() || t.opensAt(g, partition) > t.machine.time() {
			return nil
		}
		if size := t.admit(g, partition); size > 0 {
			held.add(size)
		}
	}
	return &w.ready
}

// readSlot returns the record of a slot for its next or current attempt.
func (t *topicState) readSlot(s *slot) ConsumerRecord {
	e := t.slotRecord(s)
	return ConsumerRecord{t.name, s.partition, s.Offset, e.payload(), e.frame(), s.Failures + 1, s.Delivery}
}

func (t *topicState) slotRecord(s *slot) entry {
	if s.Stored != nil && !t.machine.skipsPayloads {
		return s.Stored.read(t.machine.shelf)
	}
	return s.record
}

// settleByKey is [topicState.settleDelivery] for a group ordered by key (EX-24).
func (t *topicState) settleByKey(m *member, s *Settlement, why cause, now int64) int {
	g, k := m.group, m.group.keyed
	held := k.flights[s.Delivery]
	if held == nil || held.holder != m || held.partition != s.Partition {
		return Late
	}
	if s.Outcome == Keep {
		return Settled
	}
	outcome, rest, result := t.judge(m, s, why, held.Failures+1, held.Letter)
	g.tally.settle(outcome, why.reason, now)
	if outcome == Reject {
		t.bury(m, t.readSlot(held), why.reason, now)
	}
	k.endDelivery(held)
	if outcome == Ack || outcome == Reject {
		wasFull, wasSuspect := t.opensAt(g, s.Partition) != 0, held.Suspect
		if t.remove(g, held) || wasFull && t.opensAt(g, s.Partition) != never || wasSuspect {
			g.wake(s.Partition)
		}
		return result
	}
	if outcome == Retry {
		countFailure(&held.Failures)
	}
	if held.Refused = result == NoRoom; rest > 0 {
		held.Rests = now + rest
	}
	k.offer(held)
	g.wake(s.Partition)
	return result
}

// describeWindow corrects the description of a partition for a group ordered by key (EX-25).
func (t *topicState) describeWindow(p *GroupPartition, w *window) {
	p.Owner = nil
	p.Lag += w.records + w.letters
	p.DeadLetters -= w.letters
	since := int64(never)
	for _, s := range w.slots {
		if s.holder != nil {
			p.InFlight, since = true, min(since, s.Since)
		}
		switch {
		case !s.Letter && s.Offset < p.Committed:
			p.Committed, p.Attempts = s.Offset, s.Failures
		case s.Letter && s.backlog.len() > 0:
			if offset := t.heldBackAt(s.backlog, 0).offset; offset < p.Committed {
				p.Committed, p.Attempts = offset, 0
			}
		}
	}
	if p.InFlight {
		p.Since = time.UnixMilli(since)
	}
}
