package core

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A group ordered by partition has at most one record of each partition in flight: the record at the committed offset,
// or the partition's first redelivery. So a partition's state is a bit in a set, and most steps are operations on sets.

// takeByPartition begins with the partition after the last partition from which the member took a record (EX-02).
func (t *topicState) takeByPartition(
	dst []base.ConsumerRecord, m *member, want demand, now int64,
) []base.ConsumerRecord {
	g := m.group
	d := g.ensureDeliveries()
	first := len(dst)
	set := m.owned & g.waiting() &^ g.quarantined
	if d.backingOff|d.inHandOver != 0 || t.replicated.mayHaveSuspects() { // rare; available knows all these rules
		// No timer ends a hand-over, so the new owner does it when it wants the record.
		if expired, _ := g.expiredHandOvers(m, now); expired != 0 {
			g.revoke(expired, 0)
		}
		set, _ = t.available(m, now)
		if m.yields(now) {
			set = cmp.Or(set&^d.backingOff, set)
		}
	}
	dst = slices.Grow(dst, min(want.limit, bits.OnesCount64(set)))
	for set != 0 && want.limit > 0 {
		i := firstFrom(set, int(m.next))
		mask := base.Bit(i)
		set &^= mask
		isRedelivery := d.toRedeliver&mask != 0 // a redelivery goes before the records of the log (EX-08)
		// The record is read in place, because a copy would cost more than taking back the rare record that stays.
		dst = append(dst, base.ConsumerRecord{})
		r := &dst[len(dst)-1]
		t.partitions[i].readNext(r, g, isRedelivery)
		want.room -= r.Size()
		if want.room < 0 { // shorter records must not overtake it, because it might then wait for ever
			dst = dst[:len(dst)-1]
			break
		}
		if !want.accept(r) {
			dst = dst[:len(dst)-1]
			continue
		}
		d.numbered |= mask
		if isRedelivery {
			d.redelivering |= mask
		}
		g.inFlight |= mask
		m.next = int32(i + 1)
	}
	want.giveTurn(m, len(dst) > first)
	d.numberDeliveries(dst[first:], &t.broker.lastDelivery, now)
	return dst
}

// waiting returns the partitions that have a record for the group, and none in flight.
func (g *group) waiting() uint64 { return (g.ready | g.deliveries.toRedeliver) &^ g.inFlight }

// numberDeliveries gives the deliveries their numbers, all at the same instant (EX-03).
func (d *deliveryState) numberDeliveries(records []base.ConsumerRecord, numbers *counter, now int64) {
	last := numbers.Add(int64(len(records)))
	for i := range records {
		r := &records[i]
		r.Delivery = last - int64(len(records)-1-i)
		p := &d.progress[r.Partition]
		p.delivery = r.Delivery
		p.since = now
	}
}

// readNext sets r to the record that the partition delivers next: its first redelivery, or the record at the
// committed offset.
func (p *partition) readNext(r *base.ConsumerRecord, g *group, isRedelivery bool) {
	if isRedelivery {
		*r = g.deliveries.firstRedelivery(p)
	} else {
		record := p.record(g.committed[p.index])
		r.Topic = p.topic.name
		r.Partition = p.index
		r.Offset = g.committed[p.index]
		r.Payload = record.Payload()
		r.Attributes = record.Frame()
		r.Attempt = g.deliveries.progress[p.index].failures
	}
	r.Attempt++
}

// available returns the partitions from which the member can take a record. If other partitions will become
// available without another call, it also returns the milliseconds until the first does; otherwise 0.
// It changes nothing. The group must have its deliveries.
func (t *topicState) available(m *member, now int64) (set uint64, left int64) {
	g := m.group
	d := g.deliveries
	set, left = g.expiredHandOvers(m, now)
	set |= m.owned & g.waiting()
	set &^= g.quarantined
	for backingOff := set & d.backingOff; backingOff != 0; backingOff &= backingOff - 1 {
		i := bits.TrailingZeros64(backingOff)
		if backoff := d.progress[i].backoffEnd - now; backoff > 0 {
			set &^= base.Bit(i)
			left = sooner(left, backoff)
		}
	}
	if t.replicated.mayHaveSuspects() && m.handsOver() {
		allowed, wait := t.replicated.Isolation.takeTimes(t, m).restrict(m, set, now)
		return allowed, sooner(left, wait)
	}
	return set, left
}

// restrict is the part of available for suspects. A suspect comes in a call of its own, and first, unless the member is
// spared (SV-39).
func (at takeTimes) restrict(m *member, available uint64, now int64) (set uint64, left int64) {
	g := m.group
	allows := func(set uint64, from int64) bool {
		if set != 0 && from > now && from != base.Never {
			left = sooner(left, from-now)
		}
		return set != 0 && from <= now
	}
	// A record in flight is available only if its hand-over has expired. A take ends that, and asks again.
	suspects := available & g.suspected()
	primes := suspects & g.primes() &^ g.inFlight
	switch {
	case allows(primes, at.prime):
		return lowest(primes, 1), 0
	case now < m.SparedUntil && allows(available&^suspects, at.others):
		return available &^ suspects, left
	case allows(suspects&^primes, at.suspect):
		return lowest(suspects&^primes, 1), 0
	case allows(available&^suspects, at.others):
		return available &^ suspects, left
	}
	return 0, left
}

func (t *topicState) readyAtByPartition(m *member, now int64) int64 {
	available, left := t.available(m, now)
	if available != 0 {
		return 0
	}
	at := t.delays.nextDue(m.owned)
	if left > 0 {
		at = min(at, now+left)
	}
	if t.replicated.mayHaveSuspects() {
		at = min(at, t.replicated.Isolation.takeTimes(t, m).booking)
	}
	return at
}

func (t *topicState) settleByPartition(m *member, s *base.Settlement, why cause, now int64) int {
	g := m.group
	d := g.ensureDeliveries()
	mask := base.Bit(s.Partition)
	p := &d.progress[s.Partition]
	// The number tells this delivery from a later one of the same record, which the same member may hold.
	if d.heldBy(m)&g.inFlight&d.numbered&mask == 0 || p.delivery != s.Delivery {
		return base.Late
	}
	if s.Outcome == base.Keep {
		return base.Settled
	}
	isRedelivery := d.redelivering&mask != 0
	ended := d.attempt(s.Partition)
	outcome, backoff, result := t.decideOutcome(m, s, &why, &ended, now)
	g.countOutcome(outcome, why.reason, now)
	g.endDeliveries(mask)
	if outcome == base.Reject { // now, because the next step may delete the record
		var r base.ConsumerRecord
		t.partitions[s.Partition].readNext(&r, g, isRedelivery)
		r.Delivery = s.Delivery
		t.addDeadLetter(g, m.name, r, why.reason, now)
	}
	if d.suspects|d.suspectRedeliveries != 0 && t.clears(why) {
		d.setSuspicion(s.Partition, isRedelivery, cleared)
	}
	switch {
	case outcome == base.Retry:
		failAttempt(p.failuresOf(isRedelivery))
		g.keepReason(t.replicated, ended.retries, why.reason)
		if why.makesSuspect && *d.suspectsOf(isRedelivery)&mask == 0 {
			d.setSuspicion(s.Partition, isRedelivery, suspect)
			t.replicated.Isolation.addSuspect(t, g)
		}
	case outcome == base.Release: // counts no attempt
	case isRedelivery:
		t.settleRedelivery(g, s.Partition)
	default:
		t.partitions[s.Partition].commit(g)
	}
	d.setBackoff(s.Partition, now, backoff)
	if backoff > 0 {
		g.announceBackoff()
	}
	g.wake(s.Partition) // also after a back-off has begun, because the waiter must know when it ends
	return result
}

// seekByPartition forgets the attempts and the back-off, because they belong to the record that the group leaves.
func (d *deliveryState) seekByPartition(partition int) {
	d.forgetAttempts(partition)
	d.backingOff &^= base.Bit(partition)
}

func (t *topicState) endBackoffsByPartition(g *group, only *base.Position) int {
	d := g.ensureDeliveries()
	set := d.backingOff &^ g.inFlight
	if only != nil {
		set &= base.Bit(only.Partition)
		if set == 0 || !g.waitsFor(&t.partitions[only.Partition], only.Offset) {
			return 0
		}
	}
	d.backingOff &^= set
	return bits.OnesCount64(set)
}

// waitsFor reports whether the record is at the group's committed offset, or is its first redelivery.
func (g *group) waitsFor(p *partition, offset int64) bool {
	d := g.deliveries
	mask := base.Bit(p.index)
	isNextInLog := g.ready&mask != 0 && g.committed[p.index] == offset
	return isNextInLog || (d.toRedeliver&mask != 0 && d.firstRedelivery(p).Offset == offset)
}

func (t *topicState) removePendingByPartition(g *group, p *Pending) {
	d := g.deliveries
	if p.Member != "" { // otherwise the partition's other record may be in flight
		g.revoke(base.Bit(p.Partition), 0)
	}
	if p.IsRedelivery {
		t.settleRedelivery(g, p.Partition)
	} else {
		t.partitions[p.Partition].commit(g)
	}
	d.backingOff &^= base.Bit(p.Partition)
}
