package core

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A process that crashes cannot settle its records or leave its groups. So its home tells the core that the session
// (the process's connection) is absent, for example because its lease has ended. That is a loss. The claims say what
// the session held; see [stored.Claims].
//
// For example, a process is killed while its service handles the records A and B. SetPresence counts a failed attempt
// for both, and removes the member. Other members can take A and B at once, without a back-off. crash_suspicion.go says
// what happens if a record is lost again and again.
//
// Invariants:
//
//   - After a loss, the session has no delivery and no member. The claims of its members stay until the session is
//     gone, so that the members join again if the client was only cut off.
//   - A loss counts only for records that were taken with Next, by a member that takes part in hand-overs. Other
//     records come back without a failed attempt, and so do all records of a connection that closes.
//   - Every process or replica reaches the same state, so a loss visits topics, groups and members in sorted order.

// A loss has the facts about a lost session that are the same for all its records.
type loss struct {
	session  remote.Session
	ranAlone bool // the session had one delivery, and no overdue handler

	// hasOldRules is true if the progress rules do not hold. Only then can suspectsAll be true: one record has at most
	// one attempt left, so all records of the session become suspects.
	hasOldRules, suspectsAll bool
}

const reasonLost = "the process was lost"

// These limits are for members with the rule RetryFor.
const (
	maxLosses        = 3 // how many attempts of a record may end with their process
	maxClearedLosses = 6 // the same for a record that other attempts keep clearing, and that never crashes alone
)

// maxStopLosses is how many losses of a record are free because its member was stopping. The record may itself cause
// the stop, for example through a memory watchdog, and must not hold up its key for ever.
const maxStopLosses = 250

// SetStopping makes the loss of the member's process cost its records no attempt (CL-12).
func (r *Replicated) SetStopping(m base.Member) {
	if _, g := r.Broker.topics.findCurrent(m); g != nil && g.byName[m.Name] != nil {
		g.byName[m.Name].Stopping = true
	}
}

// SetPresence applies a change of the session's presence. It calls Begin and End itself. The senders of an absent
// client stay in their queues, because it may come back, but its batches reserve no room. c needs the level of the log
// or the file, because a dead letter may publish due records, and lets records enter a history.
func (r *Replicated) SetPresence(c Call, presence remote.Presence) {
	if c.Level < replayLevel { // earlier releases ignore the level, so their logs and files must keep this one
		c.Level = handOverLevel // only members of that level can be lost
	}
	r.Begin(c)
	r.Expire()                         // because a dead letter may make room
	topics := r.Broker.topics.sorted() // a dead letter may make room, so the order affects the result
	isLost := presence == remote.Absent
	var lost loss
	if isLost {
		lost = r.describeLoss(c.Session)
	}
	for _, t := range topics {
		for _, g := range t.groupList.sorted() {
			if isLost {
				r.call.Group = g.name
				t.failLost(g, lost, r.time())
				t.failLostByKey(g, lost, r.time())
				t.countOverdueLosses(g, c.Session)
			}
			r.setPresenceIn(g, presence)
		}
	}
	if isLost {
		r.listSuspects()
	}
	r.End()
	// The room that the session's batches had reserved may now be free for other senders.
	if (presence == remote.Gone && r.dropSenders()) || r.pauseBatches(isLost) {
		for _, t := range topics {
			t.sendWaiting()
		}
	}
}

// setPresenceIn gives back the session's deliveries, and makes its members join or leave the group.
func (r *Replicated) setPresenceIn(g *group, presence remote.Presence) {
	if presence != remote.Present {
		r.addReturns(g, (*member).handsOver)
	}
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

// takenBy returns the partitions whose record the session has taken with Next, for a member that takes
// part in hand-overs.
func (g *group) takenBy(session remote.Session) []int {
	partitions := base.Partitions(g.inFlight & g.deliveries.numbered)
	return slices.DeleteFunc(partitions, func(i int) bool {
		return g.claims.Partitions[i].Session != session || !g.holder(i).handsOver()
	})
}

// takenBy returns the entries that the session has in flight. k may be nil.
func (k *keyState) takenBy(session remote.Session) []*entry {
	return k.inFlightWhere(func(e *entry) bool { return e.Claim.Session == session })
}

// describeLoss collects the facts about a lost session. It must run before any delivery ends; otherwise the last record
// would seem to have run alone.
func (r *Replicated) describeLoss(session remote.Session) loss {
	if !r.progressRules {
		return loss{session: session, hasOldRules: true, suspectsAll: r.makesSuspects(session)}
	}
	running := 0
	for g := range r.Broker.topics.allGroups {
		running += len(g.keys.takenBy(session)) + len(g.takenBy(session))
		running += len(g.overdueIn(session, true)) // a handler that has timed out may also have caused the crash
	}
	return loss{session: session, ranAlone: running == 1}
}

// mark stores the kind of the loss with the record, so that its next worker can log it (SV-31). It returns that kind.
func (l loss) mark(m *member, retries *stored.Retries) base.Loss {
	switch {
	case l.hasOldRules:
	case m.Stopping && retries.StopLosses < maxStopLosses:
		retries.StopLosses++
		retries.LastLoss = base.LostInStop
	case l.ranAlone:
		retries.LastLoss = base.LostAlone
	default:
		retries.LastLoss = base.LostWithOthers
	}
	return retries.LastLoss
}

// count counts the loss of the member's attempt, and returns the next state of its record.
func (l loss) count(m *member, lost attempt, before suspicion) suspicion {
	left := m.attemptsAfterLoss(lost)
	losses := 0
	if m.retriesByTime() {
		losses = lost.retries.Losses + 1
	}
	next := before
	wasIsolated := before == primeSuspect || l.ranAlone
	switch isLast := before != cleared && left <= 0; {
	case isLast && (wasIsolated || l.hasOldRules):
		return guilty // a further attempt would isolate it no better
	case losses >= maxLosses && l.ranAlone, losses >= maxClearedLosses: // it may crash only in every other attempt
		return guilty
	case isLast:
		next = primeSuspect // another record may have caused the crash, so it gets one more attempt, alone
	case before == cleared && (left <= 1 || l.suspectsAll):
		next = suspect // no earlier, because isolation slows workers down, and a kill need not be its fault
	}
	if l.hasOldRules {
		losses = min(losses, maxLosses)
	}
	lost.retries.Losses = max(lost.retries.Losses, losses)
	return next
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

// makesSuspects reports whether the loss of the session leaves a record at most one more attempt.
func (r *Replicated) makesSuspects(session remote.Session) bool {
	for g := range r.Broker.topics.allGroups {
		for _, e := range g.keys.takenBy(session) {
			if e.holder.attemptsAfterLoss(e.attempt()) <= 1 {
				return true
			}
		}
		for _, i := range g.takenBy(session) {
			if g.holder(i).attemptsAfterLoss(g.deliveries.attempt(i)) <= 1 {
				return true
			}
		}
	}
	return false
}

// failLost fails the attempts that a lost session has in a group ordered by partition.
func (t *topicState) failLost(g *group, l loss, now int64) {
	d := g.deliveries
	for _, i := range g.takenBy(l.session) {
		m := g.holder(i)
		lost := d.attempt(i)
		if l.mark(m, lost.retries) == base.LostInStop {
			continue // setPresenceIn gives the record back
		}
		t.replicated.addCrash(lost.retries)
		next := l.count(m, lost, g.suspicion(i))
		if next == guilty {
			t.rejectLost(m, i, d.progress[i].delivery, lost.retries.Incidents, now)
			continue
		}
		failAttempt(d.progress[i].failuresOf(lost.isRedelivery))
		g.countFailure(reasonLost, now)
		g.keepReason(t.replicated, lost.retries, reasonLost)
		g.endDeliveries(base.Bit(i))
		d.setSuspicion(i, lost.isRedelivery, next)
	}
}

// failLostByKey is failLost for a group ordered by key.
func (t *topicState) failLostByKey(g *group, l loss, now int64) {
	for _, e := range g.keys.takenBy(l.session) {
		if l.mark(e.holder, &e.Retries) == base.LostInStop {
			continue
		}
		t.replicated.addCrash(&e.Retries)
		next := l.count(e.holder, e.attempt(), e.suspicion())
		if next == guilty {
			t.rejectLost(e.holder, e.partition, e.Delivery, e.Retries.Incidents, now)
			continue
		}
		g.keys.endDelivery(e)
		failAttempt(&e.Failures)
		g.countFailure(reasonLost, now)
		g.keepReason(t.replicated, &e.Retries, reasonLost)
		e.setSuspicion(next)
		g.keys.enqueue(e)
	}
}

// rejectLost makes a guilty record a dead letter, if the group has room for it.
func (t *topicState) rejectLost(m *member, partition int, delivery int64, its *stored.Incidents, now int64) {
	s := base.Settlement{Partition: partition, Delivery: delivery, Outcome: base.Reject}
	if t.settle(m, &s, cause{reason: reasonLost, isLost: true}, now) == base.Settled {
		m.group.addUnlogged(t.replicated, delivery)
		t.replicated.convict(its)
	}
	t.finish(m.group)
}

// Pause extends the deadlines of all deliveries by an outage of the cluster, in which no worker could settle (CL-06).
// It needs neither Begin nor End.
func (r *Replicated) Pause(outage time.Duration) {
	for g := range r.Broker.topics.allGroups {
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
	t, g := r.Broker.topics.findGroup(topic, group)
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
