package core

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

const (
	reasonRejected = "rejected by an operator"
	maxRejected    = 1024 // as many as a service can have workers
)

// Reject makes a dead letter of the pending record at this position, and reports whether there was one (EX-54).
func (b *Broker) Reject(topic, group string, partition int, offset int64) (bool, error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	if err := t.checkPosition(partition, offset); err != nil {
		return false, err
	}
	found := GroupView{t, g}.rejectableAt(base.Position{Partition: partition, Offset: offset})
	if len(found) == 0 {
		return false, nil
	}
	return t.reject(g, found[0])
}

// RejectID is [Broker.Reject] for the pending record with this id. It reads the records, because the topic may have
// forgotten the id, or have given it to a later record.
func (b *Broker) RejectID(topic, group, id string) (bool, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckNamedID(id)); err != nil {
		return false, err
	}
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	view := GroupView{t, g}
	firstAmong := func(candidates []*Pending) *Pending {
		for _, p := range candidates {
			if view.Read(p).ID() == id {
				return p
			}
		}
		return nil
	}
	at := stored.RecallPending(t.replicated.blockReader(), func() base.Position {
		var entries []*entry
		for i := range g.keys.allWindows() {
			entries = append(entries, g.window(i).entriesWithID(id)...)
		}
		if p := firstAmong(view.rejectable(entries, base.AllPartitions)); p != nil {
			return base.Position{Partition: p.Partition, Offset: p.Offset}
		}
		return base.Position{Offset: -1}
	})
	// After a salvage, a redelivery may have the position of another record.
	if p := firstAmong(view.rejectableAt(at)); p != nil {
		return t.reject(g, p)
	}
	return false, nil
}

// rejectableAt is rejectable for the records at a position.
func (v GroupView) rejectableAt(at base.Position) []*Pending {
	found := v.rejectable(v.group.window(at.Partition).entriesAt(at.Offset), base.Bit(at.Partition))
	return slices.DeleteFunc(found, func(p *Pending) bool { return p.Offset != at.Offset })
}

// rejectable returns pending records by their positions: those of these entries, or in a group ordered by partition
// those of these partitions.
func (v GroupView) rejectable(entries []*entry, partitions uint64) (sorted []*Pending) {
	if v.group.keys == nil {
		for p := range v.pendingIn(partitions) {
			sorted = append(sorted, new(*p))
		}
	}
	for _, e := range entries {
		// A copy to other partitions may have put a failed redelivery behind another head of its key.
		if e.isPending() && (!e.Letter || v.group.window(e.partition).isHead(e)) {
			var p Pending
			p.setEntry(e)
			sorted = append(sorted, &p)
		}
	}
	slices.SortFunc(sorted, (*Pending).ComparePosition)
	return sorted
}

// reject ignores whether the disk is full, because the file then refuses the whole call.
func (t *topicState) reject(g *group, p *Pending) (bool, error) {
	if !p.IsRedelivery && g.deliveries.progress[p.Partition].deadLetters >= t.capacity {
		return false, fmt.Errorf("%w: group %q has %d dead letters of %s, as many as capacity_per_partition allows; "+
			"redeliver or discard some", broker.ErrFull, g.name, t.capacity, partitionName(p.Partition))
	}
	record := GroupView{t, g}.Read(p)
	record.Delivery = t.broker.lastDelivery.Add(1)
	if p.Member == "" {
		record.Attempt = max(p.Failures, 1) // it may have no failure; see hasOldReturns
	} else {
		g.counters.Failed++
		g.byName[p.Member].markRejected(t.replicated, p.Delivery)
	}
	if g.isSuspect(p) { // the operator has found the cause of the crashes; memory has no suspects
		t.replicated.Crashes.convict(g.retriesOf(p).Incidents)
	}
	t.addDeadLetter(g, "", record, cmp.Or(p.Reason, reasonRejected), t.broker.callTime())
	t.removePending(g, p)
	g.addUnlogged(t.replicated, record.Delivery)
	t.finish(g)
	return true, nil
}

// markRejected lets the member's service find the worker that it must replace (SV-28). The service only reads the
// list, so old numbers leave it only when it is full.
func (m *member) markRejected(r *Replicated, delivery int64) {
	if m.rules == nil || !r.hasProgressRules() {
		return
	}
	m.Rejected = appendLast(m.Rejected, delivery, maxRejected)
	if r != nil {
		r.Estimate.AddPositions(1)
	}
}

// Rejected returns the numbers of the member's last deliveries that an operator has rejected.
func (c *Consumer) Rejected() []int64 {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return nil
	}
	defer t.mu.Unlock()
	return m.Rejected
}
