package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A group has the members that divide the partitions among them, and their
// common progress. It stays when its last member leaves (EB-11).
type group struct {
	name string

	owners   []*member // the first members by name, at most one for each partition
	standbys standbys  // the other members
	byName   map[string]*member

	committed []int64 // by partition: the offset of the first record not acknowledged
	ready     uint64  // partitions with a record at the committed offset
	inFlight  uint64  // partitions with a record in flight: the record at the committed offset, or a redelivery
	watched   uint64  // partitions whose owner waits for a record; deliveries is then not nil

	replaying   uint64 // partitions in which it has not reached the end since it went into the past (EX-50)
	quarantined uint64 // partitions in which the group needs a damaged block
	pausedSince int64  // 0 unless the group is paused

	deliveries *deliveryState // nil until a call needs it; a replicated group always has it
	keys       *keyState      // nil unless the group is ordered by key
	idle       *idleWait      // nil if no call of WaitIdle waits
	claims     *stored.Claims // nil unless the broker is replicated

	revocations revocations // of the replicated broker, or nil

	counters    stored.Counters
	hasCounters bool // false if the group is older than codec.Counters, and no newer client has joined it
	hadMember   bool // only a broker in memory reads it, so it is not stored

	hadDeadLetters bool  // [groupIndex] lists it
	wasAttended    bool  // the same
	index          int32 // in the topic's list of groups

	dropped []stored.Dropped // by partition; nil until beginTrackingDrops
}

// revoke ends every delivery of the partitions in the set ended. moved is the set of partitions
// whose owner has changed. Every call that ends the delivery of another caller or moves a partition
// must use revoke, because it wakes the calls that wait, in this process and on a cluster.
func (g *group) revoke(ended, moved uint64) {
	g.wakeHolders(ended)
	g.endDeliveries(ended)
	g.trackRevocation(moved)
}

// trackRevocation tells a file or a cluster of a revocation.
func (g *group) trackRevocation(moved uint64) {
	if g.revocations != nil {
		g.revocations[g] |= moved
	}
}

// endDeliveries ends the deliveries of these partitions (EB-10). It counts no attempt. Unlike revoke, it wakes no call.
func (g *group) endDeliveries(partitions uint64) {
	g.inFlight &^= partitions
	if d := g.deliveries; d != nil {
		d.redelivering &^= partitions
		d.endHandOvers(partitions)
	}
}

// beginCounters gives a group of an old level its counters, if the current call has their level.
func (g *group) beginCounters(r *Replicated) {
	if !g.hasCounters && r.countsSettlements() {
		g.counters = stored.Counters{}
		g.hasCounters = true
	}
}
