package core

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

const reasonRejected = "rejected by an operator"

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
	found := t.sortedPending(g, isAt(base.Position{Partition: partition, Offset: offset}))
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
	firstAmong := func(chosen func(*Pending) bool) *Pending {
		for _, p := range t.sortedPending(g, chosen) {
			if (GroupView{t, g}).Read(p).ID() == id {
				return p
			}
		}
		return nil
	}
	at := stored.RecallPending(t.replicated.blockReader(), func() base.Position {
		if p := firstAmong(func(*Pending) bool { return true }); p != nil {
			return base.Position{Partition: p.Partition, Offset: p.Offset}
		}
		return base.Position{Offset: -1}
	})
	if p := firstAmong(isAt(at)); p != nil { // after a salvage, a redelivery may have the position of another record
		return t.reject(g, p)
	}
	return false, nil
}

func isAt(at base.Position) func(*Pending) bool {
	return func(p *Pending) bool { return p.Partition == at.Partition && p.Offset == at.Offset }
}

// sortedPending returns the chosen pending records by their positions.
func (t *topicState) sortedPending(g *group, chosen func(*Pending) bool) (sorted []*Pending) {
	for p := range (GroupView{t, g}).Pending() {
		// A copy to other partitions may have put a failed redelivery behind another head of its key.
		if chosen(p) && (p.entry == nil || g.window(p.Partition).isHead(p.entry)) {
			sorted = append(sorted, new(*p))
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
		record.Attempt = p.Failures
	} else {
		g.counters.Failed++
	}
	t.addDeadLetter(g, "", record, cmp.Or(p.Reason, reasonRejected), t.broker.callTime())
	t.removePending(g, p)
	t.finish(g)
	return true, nil
}
