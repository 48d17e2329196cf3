package core

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A loss has the facts about a lost session that are the same for all its records.
type loss struct {
	number   int64 // of the call that first reports a loss of its process; records remember the crash by this number
	ranAlone bool  // the process had one delivery, and no overdue handler; always false with the old rules
	isInStop bool  // the process was stopping, so its deliveries are returns; always false before these are counted

	isRepeated bool // another session of the process has already been lost or closed with records

	// hasOldRules is true if the progress rules do not hold. Only then can suspectsAll be true: one record has at most
	// one attempt left, so all records of the session become suspects.
	hasOldRules, suspectsAll bool
}

const reasonLost = "the process was lost"

// These limits are for members with the rule RetryFor. maxLosses also sets the thresholds of acquit, for all members.
const (
	maxLosses        = 3 // like MaxAttempts, but only for lost attempts; also the limit of the overdue count
	maxClearedLosses = 6 // the limit for a record that other attempts keep clearing, and that never crashes alone
)

// describeLoss collects the facts about the loss of the current call's session. It must run before any delivery ends;
// otherwise the last record would seem to have run alone.
func (c *Crashes) describeLoss(number int64, hasProgressRules, countsReturns bool) loss {
	earlier := c.processes[c.call.Session]
	l := loss{number: cmp.Or(earlier.Crash, number), isRepeated: earlier.Crash != 0, hasOldRules: !hasProgressRules}
	for g := range c.topics.allGroups {
		for d := range g.takenBy(c.call.Session) {
			l.suspectsAll = l.suspectsAll || (l.hasOldRules && d.attemptsAfterLoss() <= 1)
		}
	}
	own := c.processes.of(c.call.Session)
	l.ranAlone = hasProgressRules && c.hasOneRunning(own) && !l.isRepeated
	l.isInStop = countsReturns && (earlier.WasStopping || c.isStopping(own))
	if c.countRunning(c.call.Session) > 0 { // the losses of the other sessions will not find these records
		c.processes.setCrash(own, l.number, l.isInStop)
	}
	return l
}

// hasOneRunning reports whether the process has exactly one record that may have ended it.
func (c *Crashes) hasOneRunning(own process) bool {
	running := 0
	for _, session := range c.processes.sessions(own) {
		running += c.countRunning(session)
	}
	return running == 1
}

// countRunning counts the session's records that may have caused a crash.
func (c *Crashes) countRunning(session remote.Session) (n int) {
	for g := range c.topics.allGroups {
		for range g.takenBy(session) {
			n++
		}
		// A handler that has timed out may also have caused the crash, even if its member stops.
		n += len(g.overdueIn(session, true))
	}
	return n
}

// mark returns the kind of the loss. It stores that kind with the record, so that the next worker can log it (SV-31).
func (l loss) mark(m *member, retries *stored.Retries) base.Loss {
	switch {
	case l.hasOldRules: // they mark nothing, and no loss is free
	case l.isInStop:
		retries.LastLoss = base.LostInStop
	case m.Stopping && retries.StopLosses < maxOldStopLosses: // only before returns are counted
		retries.StopLosses++
		retries.LastLoss = base.LostInStop
	case l.ranAlone:
		retries.LastLoss = base.LostAlone
	default:
		retries.LastLoss = base.LostWithOthers
	}
	return retries.LastLoss
}

// count counts a lost attempt, and returns the next state of its record; see the diagram in crash_suspicion.go.
func (l loss) count(d claimedDelivery) suspicion {
	before, retries := d.suspicion, d.attempt.retries
	left := d.attemptsAfterLoss()
	losses := 0 // only members with RetryFor count them
	if d.holder.retriesByTime() {
		losses = retries.Losses + 1
	}
	next := before
	wasIsolated := before == primeSuspect || l.ranAlone
	switch isLast := before != cleared && left <= 0; {
	case isLast && (wasIsolated || l.hasOldRules):
		return guilty // a further attempt would isolate it no better
	case losses >= maxLosses && l.ranAlone, losses >= maxClearedLosses: // a settlement may have cleared it meanwhile
		return guilty
	case isLast:
		next = primeSuspect // another record may have caused the crash, so it gets one more attempt, alone
	case before == cleared && (left <= 1 || l.suspectsAll):
		next = suspect // no earlier, because isolation slows workers down, and a kill need not be its fault
	}
	if l.hasOldRules {
		losses = min(losses, maxLosses)
	}
	retries.Losses = max(retries.Losses, losses)
	return next
}

// attemptsAfterLoss returns how many more attempts the member's rules give a record if this attempt is lost, and all
// further attempts are lost, too. The result may be negative.
func (d claimedDelivery) attemptsAfterLoss() int {
	m := d.holder
	left := math.MaxInt32
	if m.rules.MaxAttempts != 0 {
		left = m.rules.MaxAttempts - d.attempt.number
	}
	if m.retriesByTime() {
		left = min(left, maxLosses-d.attempt.retries.Losses-1)
	}
	return left
}

// A claimedDelivery is a delivery of a member that takes part in hand-overs, in a group of either order. Only such
// deliveries count in a loss.
type claimedDelivery struct {
	holder    *member
	entry     *entry // nil in a group ordered by partition
	partition int
	number    int64
	attempt   attempt
	claim     stored.DeliveryClaim
	suspicion suspicion
}

func (e *entry) claimedDelivery() claimedDelivery {
	return claimedDelivery{e.holder, e, e.partition, e.Delivery, e.attempt(), e.Claim, e.suspicion()}
}

// claimedDelivery returns the delivery of a partition from claimedPartitions.
func (g *group) claimedDelivery(i int) claimedDelivery {
	d, p := g.deliveries, g.claims.Partitions[i]
	claim := stored.DeliveryClaim{Session: p.Session, Taken: p.Taken, Paused: p.Paused}
	return claimedDelivery{g.holder(i), nil, i, d.progress[i].delivery, d.attempt(i), claim, g.suspicion(i)}
}

// claimedPartitions returns those of the partitions that have a claimedDelivery. A group ordered by key has none.
func (g *group) claimedPartitions(among uint64) []int {
	takenWithNext := base.Partitions(among & g.inFlight & g.deliveries.numbered)
	return slices.DeleteFunc(takenWithNext, func(i int) bool { return !g.holder(i).handsOver() })
}

// takenBy yields the session's deliveries, in the same order on every replica. The caller may end each of them.
func (g *group) takenBy(session remote.Session) iter.Seq[claimedDelivery] {
	return func(yield func(claimedDelivery) bool) {
		for _, e := range g.keys.inFlightWhere(func(e *entry) bool { return e.Claim.Session == session }) {
			if !yield(e.claimedDelivery()) {
				return
			}
		}
		for _, i := range g.claimedPartitions(base.AllPartitions) {
			if g.claims.Partitions[i].Session == session && !yield(g.claimedDelivery(i)) {
				return
			}
		}
	}
}

// deadline returns when the delivery has lasted for this many hand-overs. Outages of the cluster do not count (CL-06).
func (d claimedDelivery) deadline(handOvers int64) int64 {
	return d.attempt.since + d.claim.Paused + handOvers*base.Milliseconds(d.holder.rules.HandOver)
}

// fail ends the delivery with a failed attempt, and gives the record its next state. The record gets no back-off.
func (d claimedDelivery) fail(next suspicion) {
	g := d.holder.group
	if e := d.entry; e != nil {
		g.keys.endDelivery(e)
		g.window(e.partition).failAttempt(e)
		e.setSuspicion(next)
		g.keys.enqueue(e)
		return
	}
	g.endDeliveries(base.Bit(d.partition))
	failAttempt(g.deliveries.progress[d.partition].failuresOf(d.attempt.isRedelivery))
	g.deliveries.setSuspicion(d.partition, d.attempt.isRedelivery, next)
}
