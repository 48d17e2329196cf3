package core

import (
	"iter"
	"maps"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// This file says when a member can take a suspect, and when a suspect keeps it from other records (CL-10). suspicion.go
// has the states.
//
// A connection runs one suspect at a time, beside other records. A prime suspect runs alone. So a busy connection first
// books it: the connection then takes no record in any group, until its handlers have finished.

const (
	// trialHandOvers is after how many hand-overs a suspect in flight is taken to hang. With only one, a healthy job of
	// ten minutes would be lost beside the next suspect.
	trialHandOvers = 3
	// bookingMargin is for how many milliseconds a booking outlasts the deadlines of the deliveries that it waits for.
	// Otherwise another member of the connection could take a record first.
	bookingMargin = 1000
)

// A claimedDelivery is a delivery of a member that takes part in hand-overs, in a group of either order.
type claimedDelivery struct {
	holder    *member
	session   remote.Session
	taken     int64 // number of the call
	since     int64 // without outages (CL-06)
	suspicion suspicion
}

// deadline returns when the delivery has lasted for this many hand-overs.
func (d claimedDelivery) deadline(handOvers int64) int64 {
	return d.since + handOvers*base.Milliseconds(d.holder.rules.HandOver)
}

// claimedDeliveries yields the deliveries of these groups, in no order.
func claimedDeliveries(groups iter.Seq[*group]) iter.Seq[claimedDelivery] {
	return func(yield func(claimedDelivery) bool) {
		for g := range groups {
			if !g.yieldDeliveries(yield) {
				return
			}
		}
	}
}

func (g *group) yieldDeliveries(yield func(claimedDelivery) bool) bool {
	if g.keys != nil {
		for _, e := range g.keys.inFlight {
			claim := e.Claim
			if !yield(claimedDelivery{e.holder, claim.Session, claim.Taken, e.Since + claim.Paused, e.suspicion()}) {
				return false
			}
		}
	}
	for _, i := range base.Partitions(g.inFlight & g.deliveries.numbered) {
		claim := g.claims.Partitions[i]
		since := g.deliveries.progress[i].since + claim.Paused
		d := claimedDelivery{g.holder(i), claim.Session, claim.Taken, since, g.suspicion(i)}
		if d.holder.handsOver() && !yield(d) {
			return false
		}
	}
	return true
}

// takeTimes has the times from which the suspects of a member's connection let the member take each kind of record.
type takeTimes struct {
	others, suspect int64
	heldBy          *group // a group whose suspect causes others; only for operators, because ties have no order

	// For the first prime suspect that waits for the member. Both are [base.Never] if there is none.
	prime, booking int64
}

// mayHaveSuspects is false if no group has a suspect. r may be nil.
func (r *Replicated) mayHaveSuspects() bool { return r != nil && len(r.suspectGroups) > 0 }

// takeTimes changes nothing.
func (r *Replicated) takeTimes(m *member) takeTimes {
	at := takeTimes{prime: base.Never, booking: base.Never}
	if !m.handsOver() {
		return at
	}
	session := m.session()
	var primeEnd int64 // of the prime suspect that the connection runs
	for d := range claimedDeliveries(maps.Keys(r.suspectGroups)) {
		if d.session != session || d.suspicion == cleared {
			continue
		}
		end := d.deadline(trialHandOvers)
		holdsOthers := false
		switch {
		case !r.progressRules:
			end = d.deadline(1)
			holdsOthers = d.holder.group == m.group
		case d.suspicion == primeSuspect:
			primeEnd = max(primeEnd, end)
			holdsOthers = !r.waitsForRoom(session, d.taken) // an earlier send is not that of its handler
		}
		at.suspect = max(at.suspect, end)
		if holdsOthers && end > at.others {
			at.others, at.heldBy = end, d.holder.group
		}
	}
	if due := m.primeDue(); due != base.Never {
		at.prime = max(due, primeEnd, r.idleAt(session))
		at.booking = max(due, primeEnd)
		for rival := range m.rivals {
			at.booking = max(at.booking, rival.BookedUntil)
		}
	}
	for booker := range r.bookers {
		if booker.session() == session && booker.BookedUntil > at.others && !r.waitsForRoom(session, 0) {
			at.others, at.heldBy = booker.BookedUntil, booker.group
		}
	}
	at.suspect = max(at.suspect, at.others)
	return at
}

func (m *member) session() remote.Session { return m.group.claims.Members[m.name].Session }

// primeDue returns when the back-off of the first prime suspect that waits for the member ends, or [base.Never].
func (m *member) primeDue() int64 {
	g := m.group
	switch {
	case g.isPaused():
		return base.Never
	case g.keys != nil:
		return g.keys.primes.due()
	}
	d := g.deliveries
	due := int64(base.Never)
	waiting := m.owned & (g.ready | d.toRedeliver) &^ (g.inFlight | g.quarantined)
	for _, i := range base.Partitions(g.primes() & waiting) {
		if d.backingOff&base.Bit(i) == 0 {
			return 0
		}
		due = min(due, d.progress[i].backoffEnd)
	}
	return due
}

// rivals yields the members that can take the same records as this member, including itself.
func (m *member) rivals(yield func(*member) bool) {
	for _, other := range m.group.byName {
		if (other == m || m.group.keys != nil) && !yield(other) {
			return
		}
	}
}

// bookers yields the members that have booked a prime suspect which still waits. The bookings may have expired.
func (r *Replicated) bookers(yield func(*member) bool) {
	for g := range r.suspectGroups {
		for _, m := range g.byName {
			if m.BookedUntil != 0 && m.primeDue() != base.Never && !yield(m) {
				return
			}
		}
	}
}

// idleAt returns the time from which a prime suspect waits for no delivery of the session.
func (r *Replicated) idleAt(session remote.Session) (at int64) {
	for d := range claimedDeliveries(r.allGroups) {
		if d.session == session {
			at = max(at, d.deadline(1))
		}
	}
	return at
}

// waitsForRoom reports whether a send of the session waits that came after the call with this number. A handler that
// waits for room may need the other services of its process, so an isolation would wait for itself.
func (r *Replicated) waitsForRoom(session remote.Session, after int64) bool {
	for _, s := range r.senders {
		if s.session == session && s.call > after && s.isWaiting() {
			return true
		}
	}
	return false
}

// book precedes a take. It books a prime suspect for the member, or ends its bookings if the member can take it now.
func (t *topicState) book(m *member, now int64) {
	switch at := t.replicated.takeTimes(m); {
	case at.prime <= now:
		for rival := range m.rivals {
			if rival.BookedUntil != 0 {
				rival.BookedUntil = 0
				t.progressCount++
			}
		}
	case at.booking <= now:
		m.BookedUntil = at.prime + bookingMargin
		t.progressCount++
	}
}

// listSuspectGroups follows each change that may make a suspect.
func (r *Replicated) listSuspectGroups() {
	r.suspectGroups = map[*group]*topicState{}
	for _, t := range r.Broker.topics.all() {
		for _, g := range t.groupList {
			r.suspectGroups[g] = t
		}
	}
	r.pruneSuspectGroups()
}

// pruneSuspectGroups must not run during a take, because a record is then neither in a queue nor in flight.
func (r *Replicated) pruneSuspectGroups() {
	maps.DeleteFunc(r.suspectGroups, func(g *group, t *topicState) bool {
		return g.countSuspects() == 0 || t.stale.Load() || t.groups[g.name] != g
	})
	r.wasRestricted = r.isRestricted()
}

// isRestricted reports whether suspects may keep some connection from a record.
func (r *Replicated) isRestricted() bool {
	for d := range claimedDeliveries(maps.Keys(r.suspectGroups)) {
		if d.suspicion != cleared && d.deadline(trialHandOvers) > r.now {
			return true
		}
	}
	for m := range r.bookers {
		if m.BookedUntil > r.now {
			return true
		}
	}
	return false
}

// ConcernsAllMembers reports whether the current call must wake the members of all topics, because suspects may have
// kept any of them from a record, or may do so now.
func (r *Replicated) ConcernsAllMembers() bool {
	return r.mayHaveSuspects() && (r.wasRestricted || r.isRestricted())
}
