package core

import (
	"maps"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A process that crashes cannot settle its records or leave its groups. So its home tells the core that the session
// (the process's connection) is absent, for example because its lease has ended. The claims say what the session held;
// see [stored.Claims]. [Crashes] decides what that costs its records.
//
// Invariants:
//
//   - An absent session has no delivery and no member. The claims of its members stay until the session is gone, so
//     that the members join again if the client was only cut off.
//   - Every process or replica reaches the same state, so a change visits topics, groups and members in sorted order.

// SetPresence applies a change of the session's presence. It calls Begin and End itself. The senders of an absent
// client stay in their queues, because it may come back, but its batches reserve no room. c needs the level of the log
// or the file, because a dead letter may publish due records, and lets records enter a history.
func (r *Replicated) SetPresence(c Call, presence remote.Presence) {
	c.Level = presenceLevel(c.Level)
	r.Begin(c)
	r.Expire()                         // because a dead letter may make room
	topics := r.Broker.topics.sorted() // a dead letter may make room, so the order affects the result
	isLost := presence == remote.Absent
	makesReturns := presence != remote.Present
	if presence == remote.Dismissed { // a backup must not fail the records whose handlers run on
		presence, makesReturns = remote.Gone, !r.countsReturns()
	}
	// Also for a close, because a process that exits closes its connections one after another.
	lost := r.Crashes.describeLoss(r.number, r.progressRules, r.countsReturns())
	for _, t := range topics {
		for _, g := range t.groupList.sorted() {
			if isLost {
				r.call.Group = g.name
				r.Crashes.countLoss(t, g, lost)
			}
			if makesReturns {
				r.returnAll(t, slices.Collect(g.takenBy(r.call.Session)), lost.ranAlone)
			}
			r.setPresenceIn(t, g, presence)
		}
	}
	if isLost {
		r.Isolation.listSuspects()
	}
	r.processes.setPresence(c.Session, presence)
	r.End()
	// The room that the session's batches had reserved may now be free for other senders.
	if (presence == remote.Gone && r.dropSenders()) || r.pauseBatches(isLost) {
		for _, t := range topics {
			t.sendWaiting()
		}
	}
}

// setPresenceIn gives back the session's remaining deliveries, and makes its members join or leave the group.
func (r *Replicated) setPresenceIn(t *topicState, g *group, presence remote.Presence) {
	g.giveBack(func(session remote.Session, _ int64) bool { return session == r.call.Session })
	for _, name := range slices.Sorted(maps.Keys(g.claims.Members)) {
		claim := g.claims.Members[name]
		if claim.Session != r.call.Session {
			continue
		}
		if presence == remote.Present {
			t.ensureMember(g, name, claim.Rules)
		} else if m := g.byName[name]; m != nil {
			g.leave(m)
		}
		if presence == remote.Gone {
			r.dropClaim(g, name)
		}
	}
}

// Pause extends the deadlines of all deliveries by an outage of the cluster, in which no worker could settle (CL-06).
// It needs neither Begin nor End.
func (r *Replicated) Pause(outage time.Duration) {
	r.marks.markAll()
	for g := range r.Broker.topics.allGroups {
		for _, e := range g.keys.inFlightWhere(func(*entry) bool { return true }) {
			e.Claim.Paused += outage.Milliseconds()
		}
		for _, i := range g.claimedPartitions(base.AllPartitions) {
			g.claims.Partitions[i].Paused += outage.Milliseconds()
		}
	}
}

// Paused returns the milliseconds of outages during a delivery, or 0 if the delivery is over.
func (r *Replicated) Paused(topic, group string, partition int, delivery int64) int64 {
	t, g := r.Broker.topics.findGroup(topic, group)
	if g == nil {
		return 0
	}
	if g.keys != nil && g.keys.inFlight[delivery] != nil {
		return g.keys.inFlight[delivery].Claim.Paused
	}
	d := g.deliveries
	isInFlight := t.checkPartition(partition) == nil && g.inFlight&d.numbered&base.Bit(partition) != 0
	if !isInFlight || d.progress[partition].delivery != delivery {
		return 0
	}
	return g.claims.Partitions[partition].Paused
}
