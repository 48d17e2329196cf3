package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A lost process fails the attempts of all records that it has, although a single record may have
// killed it. So if any of these records is about to run out of attempts, they all become suspects. A connection
// has one suspect at a time, and only the loss of a suspect makes a dead letter (CL-05).

const reasonLost = "the process was lost"

// heldBy returns the partitions whose record the session has taken with Next, for a member that takes
// part in hand-overs.
func (g *group) heldBy(session remote.Session, among uint64) (set uint64) {
	for _, i := range indices(among & g.inFlight & g.work.numbered) {
		if g.claims.Partitions[i].Session == session && g.holder(i).handsOver() {
			set |= bit(i)
		}
	}
	return set
}

// suspected returns the partitions in which the record in flight, or else the next record, is a suspect.
func (g *group) suspected() uint64 {
	w := g.work
	letters := w.redelivered | w.offered&^g.inFlight
	return w.suspects&^letters | w.suspectLetters&letters
}

// attempt returns the attempt of the partition's record in flight.
func (w *work) attempt(partition int) int {
	return *w.places[partition].failuresOf(w.redelivered&bit(partition) != 0) + 1
}

// lose fails the attempts of a session whose lease has ended. If suspect is true, its records become suspects.
func (t *topicState) lose(g *group, session remote.Session, now int64, suspect bool) {
	w, suspected := g.work, g.suspected()
	for _, i := range indices(g.heldBy(session, ^uint64(0))) {
		m, p := g.holder(i), &w.places[i]
		letter := w.redelivered&bit(i) != 0
		if suspected&bit(i) != 0 && m.rules.isLast(w.attempt(i)) {
			t.settleDelivery(m, &Settlement{Partition: i, Delivery: p.delivery, Outcome: Reject}, cause{reason: reasonLost}, now)
			t.finish(g)
			continue
		}
		p.fail(letter)
		g.tally.fail(reasonLost, now)
		g.endDeliveries(bit(i))
		switch {
		case !suspect:
		case letter:
			w.suspectLetters |= bit(i)
		default:
			w.suspects |= bit(i)
		}
	}
}

// isolate returns those of the member's available partitions that suspects leave to it. If it
// withholds some because of a suspect in flight, it also returns the time until that suspect's deadline.
func (m *machine) isolate(taker *member, available uint64, now int64) (set uint64, left int64) {
	if available == 0 || !taker.handsOver() {
		return available, 0
	}
	g := taker.group
	session := g.claims.Members[taker.name].Session
	if left = g.busyFor(session, now); left > 0 {
		return 0, left
	}
	suspects := available & g.suspected()
	if suspects == 0 {
		return available, 0
	}
	if left = m.busyFor(session, now); left > 0 {
		return available &^ suspects, left
	}
	return lowest(suspects, 1), 0
}

// busyFor is the longest [group.busyFor] of all groups.
func (m *machine) busyFor(session remote.Session, now int64) (left int64) {
	for _, t := range m.broker.topics.all() {
		for _, g := range t.groups {
			left = max(left, g.busyFor(session, now))
		}
	}
	return left
}

// busyFor returns how long the session's suspects in flight in this group can still hold up other
// records, in milliseconds, or 0.
func (g *group) busyFor(session remote.Session, now int64) (left int64) {
	for _, i := range indices(g.heldBy(session, g.suspected())) {
		left = max(left, g.deadline(i)-now)
	}
	return max(left, g.keyed.busyFor(session, now))
}

// Pause makes an outage count for no deadline (CL-06).
func (m *machine) Pause(outage time.Duration) {
	for _, t := range m.broker.topics.all() {
		for _, g := range t.groups {
			for _, s := range g.keyed.flightsWhere(func(*slot) bool { return true }) {
				s.Claim.Paused += outage.Milliseconds()
			}
			for _, i := range indices(g.inFlight & g.work.numbered) {
				if g.holder(i).handsOver() {
					g.claims.Partitions[i].Paused += outage.Milliseconds()
				}
			}
		}
	}
}

// paused returns the milliseconds of outages during a delivery, or 0 if the delivery is over.
func (m *machine) paused(c *call) int64 {
	g := m.group(c)
	if g != nil && g.keyed != nil && g.keyed.flights[c.Delivery] != nil {
		return g.keyed.flights[c.Delivery].Claim.Paused
	}
	if g == nil || c.Partition < 0 || c.Partition >= len(g.committed) ||
		g.inFlight&g.work.numbered&bit(c.Partition) == 0 || g.work.places[c.Partition].delivery != c.Delivery {
		return 0
	}
	return g.claims.Partitions[c.Partition].Paused
}

// makesSuspects reports whether the loss of the session leaves a record at most one more attempt.
func (m *machine) makesSuspects(session remote.Session) bool {
	for _, t := range m.broker.topics.all() {
		for _, g := range t.groups {
			for _, s := range g.keyed.takenBy(session) {
				if s.holder.rules.isLast(s.Failures + 2) {
					return true
				}
			}
			for _, i := range indices(g.heldBy(session, ^uint64(0))) {
				if g.holder(i).rules.isLast(g.work.attempt(i) + 1) {
					return true
				}
			}
		}
	}
	return false
}
