package event

import (
	"cmp"
	"slices"
	"time"
)

// A PendingRecord is a record that is in flight, or has a failed attempt and is not settled.
type PendingRecord struct {
	Record     ConsumerRecord // with the Attempt of its current or next delivery; Delivery is 0 unless [Consumer.Next] has put it in flight
	Member     string         // that has it in flight, or empty
	Since      time.Time      // when Next returned it; zero if it is not in flight by that call
	RestsUntil time.Time      // the end of its rest, which may be over; zero if it is in flight or has none
}

// Pending returns what a group is working on. First come the maxRecords records that have been in flight longest. Then
// come, of all others that have failed, the maxRecords with the most attempts. It has the limits and errors of [Broker.Peek].
func (b *Broker) Pending(topic, group string, maxRecords int) ([]PendingRecord, error) {
	if b.remote != nil {
		return look[[]PendingRecord](b.remote, call{Op: "pending", Topic: topic, Group: group, Count: maxRecords})
	}
	t, g, err := b.lockGroup(topic, group)
	if err != nil {
		return nil, err
	}
	defer t.mu.Unlock()
	if err := checkPage(maxRecords); err != nil || g == nil {
		return nil, err
	}
	return page(func(yield func(PendingRecord) bool) {
		for _, p := range choosePending(g.pending(), maxRecords) {
			if !yield(t.readPending(g, p)) {
				return
			}
		}
	}, 2*maxRecords, func(p *PendingRecord) *ConsumerRecord { return &p.Record }), nil
}

// pending returns the records of a group that are in flight or have failed, in no order. For a group ordered by partition, it
// makes up slots without records.
func (g *group) pending() (slots []*slot) {
	add := func(s *slot) {
		if s.holder != nil || s.Failures > 0 {
			slots = append(slots, s)
		}
	}
	for i := range g.committed {
		if g.keyed != nil {
			for _, s := range g.keyed.windows[i].slots {
				add(s)
			}
			continue
		}
		if add(g.asSlot(i, false)); g.work.offered&bit(i) != 0 {
			add(g.asSlot(i, true))
		}
	}
	return slots
}

// asSlot describes the record at the committed offset, or the first dead letter that is offered again.
func (g *group) asSlot(partition int, letter bool) *slot {
	w := g.worker()
	p := &w.places[partition]
	s := &slot{slotState: slotState{Offset: g.committed[partition], Failures: *p.failuresOf(letter), Letter: letter}, partition: partition}
	if letter {
		s.Offset = w.firstOffered(partition).Offset
	}
	switch {
	case g.inFlight&bit(partition) != 0 && letter == (w.redelivered&bit(partition) != 0):
		if s.holder = g.holder(partition); w.numbered&bit(partition) != 0 {
			s.Delivery, s.Since = p.delivery, p.since
		}
	case w.resting&bit(partition) != 0:
		s.Rests = p.rests
	}
	return s
}

// choosePending returns the two lists of EX-30.
func choosePending(slots []*slot, limit int) []*slot {
	var held, failed []*slot
	for _, s := range slots {
		if s.holder != nil {
			held = keepFirst(held, s, limit, longestHeld)
		}
	}
	for _, s := range slots {
		if s.Failures > 0 && (s.holder == nil || longestHeld(s, held[len(held)-1]) > 0) {
			failed = keepFirst(failed, s, limit, mostFailed)
		}
	}
	return append(held, failed...)
}

// keepFirst adds the slot to a sorted list, and cuts that at the limit. To sort full windows would hold the lock for long.
func keepFirst(list []*slot, s *slot, limit int, compare func(a, b *slot) int) []*slot {
	if len(list) == limit && compare(s, list[limit-1]) > 0 {
		return list
	}
	i, _ := slices.BinarySearchFunc(list, s, compare)
	return slices.Insert(list, i, s)[:min(len(list)+1, limit)]
}

func longestHeld(a, b *slot) int {
	return cmp.Or(trueFirst(a.Delivery == 0, b.Delivery == 0), cmp.Compare(a.Since, b.Since), comparePlaces(a, b))
}

func mostFailed(a, b *slot) int {
	return cmp.Or(cmp.Compare(b.Failures, a.Failures), comparePlaces(a, b))
}

func comparePlaces(a, b *slot) int {
	return cmp.Or(cmp.Compare(a.partition, b.partition), cmp.Compare(a.Offset, b.Offset), trueFirst(a.Letter, b.Letter), cmp.Compare(a.Number, b.Number))
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func (t *topicState) readPending(g *group, s *slot) (p PendingRecord) {
	if g.keyed != nil {
		p.Record = t.readSlot(s)
	} else {
		t.read(&p.Record, g, s.partition, s.Letter)
		p.Record.Delivery = s.Delivery
	}
	if s.holder != nil {
		p.Member = s.holder.name
	}
	if s.Delivery != 0 {
		p.Since = time.UnixMilli(s.Since)
	}
	if s.Rests != 0 {
		p.RestsUntil = time.UnixMilli(s.Rests)
	}
	return p
}
