package core

import (
	"math/bits"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A group has one of two orders for its whole life (EX-22). Each function in this file does what both have in common,
// and then chooses between next_by_partition.go and key.go. An interface would move the callers' arrays to the heap.

func (g *group) order() base.Order {
	if g.keys != nil {
		return base.ByKey
	}
	return base.ByPartition
}

// window returns the group's window of the partition. For a group ordered by partition, that is an empty window,
// which the caller must not change.
func (g *group) window(partition int) *window {
	if g.keys != nil {
		return &g.keys.windows[partition]
	}
	return &noWindow
}

var noWindow window

// ensureMember returns the group's member of that name, which it adds with these rules if necessary (EB-09).
func (t *topicState) ensureMember(g *group, name string, rules *base.Rules) *member {
	if m := g.byName[name]; m != nil {
		return m
	}
	m := &member{name: strings.Clone(name), group: g, rules: rules}
	g.byName[m.name] = m
	g.hadMember = true
	t.groupIndex.trackAttended(g)
	if g.keys == nil {
		g.addOwner(m)
	}
	return m
}

// leave removes the member, and ends its deliveries (EB-10). The group stays, even without members (EB-11).
func (g *group) leave(m *member) {
	delete(g.byName, m.name)
	if g.keys != nil {
		g.keys.leave(m)
	} else {
		g.removeOwner(m)
	}
}

// take publishes the records that are due, puts records for the member in flight, and appends them to dst.
func (t *topicState) take(dst []base.ConsumerRecord, m *member, want demand, now int64) []base.ConsumerRecord {
	if want.limit == 0 || m.group.isPaused() {
		return dst
	}
	if t.delays != nil {
		t.publishDue(now)
	}
	var at *takeTimes
	if t.replicated.mayHaveSuspects() {
		at = new(t.replicated.Isolation.book(t, m, now))
	}
	if m.group.keys != nil {
		return m.group.keys.take(dst, m, want, at, now)
	}
	return t.takeByPartition(dst, m, want, now)
}

// readyAt returns the time from which take takes, moves or books a record for the member. That time may be in the past,
// or [base.Never]. It changes nothing. The group must have its deliveries.
//
// It must agree with take: if it is too late, a worker sleeps beside a record; if it is too early, the worker spins.
func (t *topicState) readyAt(m *member, now int64) int64 {
	switch {
	case m.group.isPaused():
		return base.Never
	case m.group.keys != nil:
		return t.readyAtByKey(m)
	}
	return t.readyAtByPartition(m, now)
}

// settle carries out a settlement and returns its result (EX-04).
func (t *topicState) settle(m *member, s *base.Settlement, why cause, now int64) int {
	if m.group.keys != nil {
		return t.settleByKey(m, s, why, now)
	}
	return t.settleByPartition(m, s, why, now)
}

// move sets the group's committed offset for a seek. It ends the partition's deliveries, but a dead letter stays in
// flight. It removes no record.
func (t *topicState) move(g *group, p *partition, offset int64) {
	d := g.ensureDeliveries()
	if g.keys != nil {
		g.keys.seek(p.index, offset)
	} else {
		d.seekByPartition(p.index)
	}
	g.revoke(base.Bit(p.index)&^d.redelivering, 0)
	p.removeGroup(g, g.committed[p.index])
	g.committed[p.index] = offset
	p.groups().lower(g, offset)
	p.addGroup(g)
	t.trackReplay(g, p)
}

// endBackoffs ends the back-off of the record at this position, or for nil all back-offs. It returns their number.
func (t *topicState) endBackoffs(g *group, only *base.Position) int {
	if g.keys != nil {
		return g.keys.endBackoffs(only)
	}
	return t.endBackoffsByPartition(g, only)
}

// hasDueRetry reports whether a record waits for a worker although its back-off has ended.
func (g *group) hasDueRetry(now int64) bool {
	if g.keys != nil {
		return slices.ContainsFunc(g.keys.windows, func(w window) bool { return w.backingOff.due() <= now })
	}
	d := g.deliveries
	waiting := d.backingOff & g.waiting()
	return slices.ContainsFunc(base.Partitions(waiting), func(i int) bool { return d.progress[i].backoffEnd <= now })
}

// retriesOf returns what the group knows of the failed attempts of a pending record.
func (g *group) retriesOf(p *Pending) *stored.Retries {
	if g.keys != nil {
		return &p.entry.Retries
	}
	return g.deliveries.progress[p.Partition].retriesOf(p.IsRedelivery)
}

// isSuspect reports whether a pending record is a suspect or a prime suspect.
func (g *group) isSuspect(p *Pending) bool {
	if g.keys != nil {
		return p.entry.Suspect
	}
	return *g.deliveries.suspectsOf(p.IsRedelivery)&base.Bit(p.Partition) != 0
}

// countSuspects returns the number of the group's suspects, including the prime suspects.
func (g *group) countSuspects() int {
	if k := g.keys; k != nil {
		return len(k.suspects) + len(k.primes) + len(k.runningSuspects)
	}
	d := g.ensureDeliveries()
	return bits.OnesCount64(d.suspects) + bits.OnesCount64(d.suspectRedeliveries)
}

// removePending makes the group go on behind a pending record. It ends the record's delivery or its back-off.
func (t *topicState) removePending(g *group, p *Pending) {
	if g.keys != nil {
		g.keys.removePending(p.entry)
	} else {
		t.removePendingByPartition(g, p)
	}
	g.wakeHolders(0)
}
