package core

import (
	"cmp"
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A delivery is in hand-over while its partition has another owner than the member that took it (EX-20). Then
// this member is its partitionProgress.holder, and the partition is in deliveryState.inHandOver and in
// member.handingOver. Otherwise the owner holds the delivery, so taking a record stores no holder.

// handsOver reports whether the member takes part in hand-overs, and whether its loss counts. A member
// that has joined a cluster at level 2 has rules, but no HandOver.
func (m *member) handsOver() bool { return m.rules != nil && m.rules.HandOver != 0 }

// heldBy returns the partitions whose record in flight only this member can settle.
func (d *deliveryState) heldBy(m *member) uint64 { return m.owned&^d.inHandOver | m.handingOver }

// holder returns the member that can settle the partition's record in flight.
func (g *group) holder(partition int) *member {
	return cmp.Or(g.deliveries.progress[partition].holder, g.owner(partition))
}

// handOver is called when the partition gets another owner, and reports whether its delivery goes on.
// Either owner may be nil.
func (g *group) handOver(partition int, from, to *member) bool {
	d := g.deliveries
	if d == nil || g.inFlight&d.numbered&base.Bit(partition) == 0 || to == nil || !to.handsOver() {
		return false
	}
	holder := cmp.Or(d.progress[partition].holder, from)
	if holder.group == nil || !holder.handsOver() {
		return false
	}
	if holder == to {
		d.endHandOvers(base.Bit(partition))
	} else {
		d.beginHandOver(partition, holder)
	}
	return true
}

func (d *deliveryState) beginHandOver(partition int, holder *member) {
	d.progress[partition].holder = holder
	d.inHandOver |= base.Bit(partition)
	holder.handingOver |= base.Bit(partition)
}

func (d *deliveryState) endHandOvers(partitions uint64) {
	for set := d.inHandOver & partitions; set != 0; set &= set - 1 {
		p := &d.progress[bits.TrailingZeros64(set)]
		p.holder.handingOver &^= partitions
		p.holder = nil
	}
	d.inHandOver &^= partitions
}

// deadline returns the time from which the partition's delivery holds up no other member. Its holder must take
// part in hand-overs.
func (g *group) deadline(partition int) int64 {
	deadline := g.deliveries.progress[partition].since + base.Milliseconds(g.holder(partition).rules.HandOver)
	if g.claims != nil {
		deadline += g.claims.Partitions[partition].Paused
	}
	return deadline
}

// expiredHandOvers returns the member's partitions whose hand-over has reached its deadline. It also returns
// the milliseconds until the next deadline, or 0.
func (g *group) expiredHandOvers(m *member, now int64) (expired uint64, left int64) {
	for set := g.deliveries.inHandOver & m.owned; set != 0; set &= set - 1 {
		i := bits.TrailingZeros64(set)
		if until := g.deadline(i) - now; until > 0 {
			left = sooner(left, until)
		} else {
			expired |= base.Bit(i)
		}
	}
	return expired, left
}
