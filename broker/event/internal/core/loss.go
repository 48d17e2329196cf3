package core

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A lost process fails the attempts of all records that it has, although a single record may have
// killed it. So if any of these records is about to run out of attempts, they all become suspects. A connection
// has one suspect at a time, and only the loss of a suspect makes a dead letter (CL-05). With the rule RetryFor, a
// record has few attempts that may be lost, because it would otherwise kill workers for all that time.

const reasonLost = "the process was lost"

// SetPresence is a whole call, which says that the presence of the session has changed. The senders of an absent
// client stay in their queues, because it may come back, but its batches reserve no room. c has the level of the log or
// the file, because a dead letter may publish due records, and lets records enter a history.
func (r *Replicated) SetPresence(c Call, presence remote.Presence) {
	if c.Level < replayLevel { // earlier releases ignore the level, so their logs and files must keep this one
		c.Level = handOverLevel // only members of that level can be lost
	}
	r.Begin(c)
	r.Expire()                         // because a dead letter may make room
	topics := r.Broker.topics.sorted() // a dead letter may make room, so the order of topics and groups shows
	isLost := presence == remote.Absent
	makesSuspects := isLost && r.makesSuspects(c.Session)
	for _, t := range topics {
		for _, g := range t.sortedGroups() {
			if isLost {
				r.call.Group = g.name
				t.failLost(g, c.Session, r.time(), makesSuspects)
				t.failLostByKey(g, c.Session, r.time(), makesSuspects)
			}
			r.setPresenceIn(g, presence)
		}
	}
	r.End()
	if presence == remote.Gone && r.dropSenders() || r.pauseBatches(isLost) {
		for _, t := range topics {
			t.sendWaiting()
		}
	}
}

// setPresenceIn gives back the session's deliveries, and makes its members join or leave the group.
func (r *Replicated) setPresenceIn(g *group, presence remote.Presence) {
	g.giveBack(func(session remote.Session, _ int64) bool { return session == r.call.Session })
	for _, name := range slices.Sorted(maps.Keys(g.claims.Members)) {
		claim := g.claims.Members[name]
		if claim.Session != r.call.Session {
			continue
		}
		if presence == remote.Present {
			g.join(name, claim.Rules)
		} else if m := g.byName[name]; m != nil {
			g.leave(m)
		}
		if presence == remote.Gone {
			r.dropClaim(g, name)
		}
	}
}

// takenBy returns those of these partitions whose record the session has taken with Next, for a member that takes
// part in hand-overs.
func (g *group) takenBy(session remote.Session, among uint64) []int {
	partitions := base.Partitions(among & g.inFlight & g.deliveries.numbered)
	return slices.DeleteFunc(partitions, func(i int) bool {
		return g.claims.Partitions[i].Session != session || !g.holder(i).handsOver()
	})
}

// takenBy returns the entries that the session has in flight. k may be nil.
func (k *keyState) takenBy(session remote.Session) []*entry {
	return k.inFlightWhere(func(e *entry) bool { return e.Claim.Session == session })
}

// suspected returns the partitions whose record in flight is a suspect. For a partition without a record in flight,
// the next record counts.
func (g *group) suspected() uint64 {
	d := g.deliveries
	atRedelivery := d.redelivering | d.toRedeliver&^g.inFlight
	return d.suspects&^atRedelivery | d.suspectRedeliveries&atRedelivery
}

// attemptsAfterLoss returns how many more attempts the member's rules give a record if this attempt is lost, and all
// further attempts are lost, too. The result may be negative.
func (m *member) attemptsAfterLoss(lost attempt) int {
	left := math.MaxInt32
	if m.rules.MaxAttempts != 0 {
		left = m.rules.MaxAttempts - lost.number
	}
	if m.retriesByTime() {
		left = min(left, maxLosses-lost.retries.Losses-1)
	}
	return left
}

func (m *member) countLoss(lost attempt) {
	if m.retriesByTime() {
		lost.retries.Losses = min(lost.retries.Losses+1, maxLosses)
	}
}

// makesSuspects reports whether the loss of the session leaves a record at most one more attempt.
func (r *Replicated) makesSuspects(session remote.Session) bool {
	for g := range r.allGroups {
		for _, e := range g.keys.takenBy(session) {
			if e.holder.attemptsAfterLoss(e.attempt()) <= 1 {
				return true
			}
		}
		for _, i := range g.takenBy(session, base.AllPartitions) {
			if g.holder(i).attemptsAfterLoss(g.deliveries.attempt(i)) <= 1 {
				return true
			}
		}
	}
	return false
}

// failLost fails the attempts of a session whose lease has ended.
func (t *topicState) failLost(g *group, session remote.Session, now int64, makesSuspects bool) {
	d := g.deliveries
	suspected := g.suspected()
	for _, i := range g.takenBy(session, base.AllPartitions) {
		mask := base.Bit(i)
		m := g.holder(i)
		lost := d.attempt(i)
		if suspected&mask != 0 && m.attemptsAfterLoss(lost) <= 0 {
			t.rejectLost(m, i, d.progress[i].delivery, now)
			continue
		}
		m.countLoss(lost)
		failAttempt(d.progress[i].failuresOf(lost.isRedelivery))
		g.countFailure(reasonLost, now)
		t.keepReason(g, lost.retries, reasonLost)
		g.endDeliveries(mask)
		switch {
		case !makesSuspects:
		case lost.isRedelivery:
			d.suspectRedeliveries |= mask
		default:
			d.suspects |= mask
		}
	}
}

// failLostByKey is failLost for the windows of a group.
func (t *topicState) failLostByKey(g *group, session remote.Session, now int64, makesSuspects bool) {
	for _, e := range g.keys.takenBy(session) {
		if e.Suspect && e.holder.attemptsAfterLoss(e.attempt()) <= 0 {
			t.rejectLost(e.holder, e.partition, e.Delivery, now)
			continue
		}
		e.holder.countLoss(e.attempt())
		g.keys.endDelivery(e)
		failAttempt(&e.Failures)
		g.countFailure(reasonLost, now)
		t.keepReason(g, &e.Retries, reasonLost)
		e.Suspect = e.Suspect || makesSuspects
		g.keys.enqueue(e)
	}
}

// rejectLost makes a lost suspect a dead letter.
func (t *topicState) rejectLost(m *member, partition int, delivery, now int64) {
	s := base.Settlement{Partition: partition, Delivery: delivery, Outcome: base.Reject}
	t.settle(m, &s, cause{reason: reasonLost}, now)
	t.finish(m.group)
}

// isolate returns those of the member's available partitions that suspects leave to it. If it withholds
// some because of a suspect in flight, it also returns the milliseconds until that suspect's deadline.
func (r *Replicated) isolate(taker *member, available uint64, now int64) (set uint64, left int64) {
	if available == 0 || !taker.handsOver() {
		return available, 0
	}
	g := taker.group
	session := g.claims.Members[taker.name].Session
	if left := g.busyFor(session, now); left > 0 {
		return 0, left
	}
	suspects := available & g.suspected()
	if suspects == 0 {
		return available, 0
	}
	if left := r.busyFor(session, now); left > 0 {
		return available &^ suspects, left
	}
	return lowest(suspects, 1), 0
}

// isolateByKey returns the times from which suspects let the member take other records, and the first suspect.
func (r *Replicated) isolateByKey(taker *member, now int64) (othersAt, suspectAt int64) {
	g := taker.group
	session := g.claims.Members[taker.name].Session
	if left := g.busyFor(session, now); left > 0 {
		othersAt = now + left
	}
	if len(g.keys.suspects) == 0 {
		return othersAt, base.Never
	}
	return othersAt, max(now+r.busyFor(session, now), g.keys.suspects[0].Rests)
}

// busyFor returns the longest busyFor of all groups.
func (r *Replicated) busyFor(session remote.Session, now int64) (left int64) {
	for g := range r.allGroups {
		left = max(left, g.busyFor(session, now))
	}
	return left
}

// busyFor returns for how many milliseconds the session's suspects in flight in this group can still hold up other
// records, or 0.
func (g *group) busyFor(session remote.Session, now int64) (left int64) {
	for _, i := range g.takenBy(session, g.suspected()) {
		left = max(left, g.deadline(i)-now)
	}
	if g.keys == nil || g.keys.suspectsInFlight == 0 {
		return left
	}
	for _, e := range g.keys.inFlight {
		if e.Suspect && e.Claim.Session == session {
			deadline := e.Since + base.Milliseconds(e.holder.rules.HandOver) + e.Claim.Paused
			left = max(left, deadline-now)
		}
	}
	return left
}

// Pause makes an outage of the cluster count for no deadline (CL-06). It is no call.
func (r *Replicated) Pause(outage time.Duration) {
	for g := range r.allGroups {
		for _, e := range g.keys.inFlightWhere(func(*entry) bool { return true }) {
			e.Claim.Paused += outage.Milliseconds()
		}
		for _, i := range base.Partitions(g.inFlight & g.deliveries.numbered) {
			if g.holder(i).handsOver() {
				g.claims.Partitions[i].Paused += outage.Milliseconds()
			}
		}
	}
}

// Paused returns the milliseconds of outages during a delivery, or 0 if the delivery is over.
func (r *Replicated) Paused(topic, group string, partition int, delivery int64) int64 {
	t, g := r.findGroup(topic, group)
	if g == nil {
		return 0
	}
	if g.keys != nil && g.keys.inFlight[delivery] != nil {
		return g.keys.inFlight[delivery].Claim.Paused
	}
	if t.checkPartition(partition) != nil {
		return 0
	}
	d := g.deliveries
	if g.inFlight&d.numbered&base.Bit(partition) == 0 || d.progress[partition].delivery != delivery {
		return 0
	}
	return g.claims.Partitions[partition].Paused
}
