package event

import (
	"cmp"
	"math/bits"
)

// A delivery is in hand-over while its partition has another owner than the member that took it
// (EX-20). Then this member is its place.holder, and the partition is in work.moving and member.kept.
// Otherwise the owner holds the delivery, so taking a record notes nothing.

// handsOver reports whether the member takes part in hand-overs, and whether its loss counts. A member
// that has joined a cluster at level 2 has rules, but no HandOver.
func (m *member) handsOver() bool { return m.rules != nil && m.rules.HandOver != 0 }

// settledBy returns the partitions whose record in flight only this member can settle.
func (w *work) settledBy(m *member) uint64 { return m.owned&^w.moving | m.kept }

// holder returns the member that can settle the partition's record in flight.
func (g *group) holder(partition int) *member {
	return cmp.Or(g.work.places[partition].holder, g.owner(partition))
}

// handOver is called when the partition gets another owner, and reports whether its delivery goes on.
// Either owner may be nil.
func (g *group) handOver(partition int, from, to *member) bool {
	w := g.work
	if w == nil || g.inFlight&w.numbered&bit(partition) == 0 || to == nil || !to.handsOver() {
		return false
	}
	holder := cmp.Or(w.places[partition].holder, from)
	if holder.group == nil || !holder.handsOver() {
		return false
	}
	if holder == to {
		w.endHandOvers(bit(partition))
	} else {
		w.beginHandOver(partition, holder)
	}
	return true
}

func (w *work) beginHandOver(partition int, holder *member) {
	w.places[partition].holder = holder
	w.moving |= bit(partition)
	holder.kept |= bit(partition)
}

func (w *work) endHandOvers(partitions uint64) {
	for moving := w.moving & partitions; moving != 0; moving &= moving - 1 {
		p := &w.places[bits.TrailingZeros64(moving)]
		p.holder.kept &^= partitions
		p.holder = nil
	}
	w.moving &^= partitions
}

// deadline returns the time from which the partition's delivery holds up no other member, in
// milliseconds since 1970. Its holder must take part in hand-overs.
func (g *group) deadline(partition int) int64 {
	deadline := g.work.places[partition].since + milliseconds(g.holder(partition).rules.HandOver)
	if g.claims != nil {
		deadline += g.claims.Partitions[partition].Paused
	}
	return deadline
}

// expired returns the member's partitions whose hand-over has reached its deadline. It also returns
// the time until the next deadline, in milliseconds, or 0.
func (g *group) expired(m *member, now int64) (set uint64, left int64) {
	for moving := g.work.moving & m.owned; moving != 0; moving &= moving - 1 {
		i := bits.TrailingZeros64(moving)
		if until := g.deadline(i) - now; until > 0 {
			left = sooner(left, until)
		} else {
			set |= bit(i)
		}
	}
	return set, left
}

// sooner returns the shorter of two waits, of which 0 means none.
func sooner(a, b int64) int64 {
	if a == 0 || b == 0 {
		return a + b
	}
	return min(a, b)
}
