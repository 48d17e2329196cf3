package core

import (
	"container/heap"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// A group has the members that divide the partitions among them, and their
// common progress. It stays when its last member leaves (EB-11).
type group struct {
	name string

	owners []*member // the first members by name, at most one for each partition
	spares spares    // the other members
	byName map[string]*member

	committed []int64 // by partition: the offset of the first record not acknowledged
	ready     uint64  // partitions with a record at the committed offset
	inFlight  uint64  // partitions with a record in flight: the record at the committed offset, or a redelivery
	watched   uint64  // partitions whose owner waits for a record; deliveries is then not nil

	quarantined uint64 // partitions in which the group needs a damaged block of a file
	pausedSince int64  // 0 unless the group is paused

	deliveries *deliveryState // nil until a call needs it; a replicated group always has it
	keys       *keyState      // nil unless the group is ordered by key
	idle       *idleWait      // nil if no call of WaitIdle waits
	claims     *stored.Claims // nil unless the broker is replicated

	revocations revocations // of the replicated broker, or nil

	counters    stored.Counters
	hasCounters bool // false if the group is older than countersLevel, and no newer client has joined it

	_ [32]byte // pads to four cache lines
}

func (g *group) order() base.Order {
	if g.keys != nil {
		return base.ByKey
	}
	return base.ByPartition
}

// join returns the member of that name, which it adds with these rules if necessary (EB-09).
func (g *group) join(name string, rules *base.Rules) *member {
	if m := g.byName[name]; m != nil {
		return m
	}
	m := &member{name: strings.Clone(name), group: g, rules: rules}
	g.byName[m.name] = m
	if g.keys != nil {
		return m
	}
	before := slices.Clone(g.owners)
	i, _ := slices.BinarySearchFunc(g.owners, name, compareName)
	g.owners = slices.Insert(g.owners, i, m)
	if partitions := len(g.committed); len(g.owners) > partitions {
		heap.Push(&g.spares, g.owners[partitions])
		g.owners = slices.Delete(g.owners, partitions, len(g.owners))
	}
	g.rebalance(before, 0)
	return m
}

func (g *group) leave(m *member) {
	delete(g.byName, m.name)
	if g.keys != nil {
		g.keys.release(func(e *entry) bool { return e.holder == m })
		g.keys.turns.forget(m)
		m.remove()
		g.revoke(0, 0)
		return
	}
	before := slices.Clone(g.owners)
	if i, owns := slices.BinarySearchFunc(g.owners, m.name, compareName); owns {
		g.owners = slices.Delete(g.owners, i, i+1)
		if len(g.spares) > 0 {
			g.owners = append(g.owners, heap.Pop(&g.spares).(*member))
		}
	} else {
		heap.Remove(&g.spares, m.spareIndex)
	}
	m.remove()
	g.rebalance(before, m.handingOver)
}

func compareName(m *member, name string) int { return strings.Compare(m.name, name) }

// rebalance gives partition p to the member at p mod n (EB-08). If a partition has a new owner, its delivery
// ends (EB-10), unless it is handed over. The deliveries in the set ended end in any case. The time does
// not depend on the number of members.
func (g *group) rebalance(before []*member, ended uint64) {
	var moved uint64
	for i := range g.committed {
		from := ownerAmong(before, i)
		to := g.owner(i)
		if from == to {
			continue
		}
		moved |= base.Bit(i)
		if !g.handOver(i, from, to) {
			ended |= base.Bit(i)
		}
		if from != nil {
			from.setOwned(from.owned &^ base.Bit(i))
			from.wakeAll()
		}
		if to != nil {
			to.owned |= base.Bit(i)
		}
	}
	g.revoke(ended, moved)
}

// owner returns the member that owns the partition, or nil if the group has no members.
func (g *group) owner(partition int) *member { return ownerAmong(g.owners, partition) }

func ownerAmong(owners []*member, partition int) *member {
	if len(owners) == 0 {
		return nil
	}
	return owners[partition%len(owners)]
}

// revoke ends every delivery of the partitions in the set ended. moved is the set of partitions
// whose owner has changed. Every call that ends the delivery of another caller or moves a partition
// must use revoke, because it wakes the calls that wait, in this process and on a cluster.
func (g *group) revoke(ended, moved uint64) {
	g.wakeHolders(ended)
	g.endDeliveries(ended)
	if g.revocations != nil {
		g.revocations[g] |= moved
	}
}

// endDeliveries ends the deliveries of these partitions. It counts no attempt, and unlike revoke it wakes no call.
func (g *group) endDeliveries(partitions uint64) {
	g.inFlight &^= partitions
	if d := g.deliveries; d != nil {
		d.redelivering &^= partitions
		d.endHandOvers(partitions)
	}
}

// countersLevel is the level from which a replicated group has counters. An older group gets them when a client of
// this level joins.
const countersLevel codec.Level = 4

// countOutcome counts a settlement with the outcome that decideOutcome has returned (EX-29).
func (g *group) countOutcome(outcome base.Outcome, reason string, now int64) {
	if outcome == base.Ack {
		g.counters.Acknowledged++
	} else if outcome != base.Release {
		g.countFailure(reason, now)
	}
}

func (g *group) countFailure(reason string, now int64) {
	c := &g.counters
	c.Failed++
	if reason == "" {
		return
	}
	c.FailedAt = now
	if reason != c.Reason {
		c.Reason = base.CutReason(reason)
	}
}

// spares are the members of a group that own no partition, because the group has more members than
// partitions. They are a [container/heap.Interface] with the first name on top.
type spares []*member

func (s spares) Len() int { return len(s) }

func (s spares) Less(i, j int) bool { return s[i].name < s[j].name }

func (s spares) Swap(i, j int) {
	s[i], s[j] = s[j], s[i]
	s[i].spareIndex = i
	s[j].spareIndex = j
}

func (s *spares) Push(m any) {
	m.(*member).spareIndex = len(*s)
	*s = append(*s, m.(*member))
}

func (s *spares) Pop() any {
	last := len(*s) - 1
	m := (*s)[last]
	(*s)[last] = nil
	*s = (*s)[:last]
	return m
}
