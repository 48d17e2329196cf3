package core

import (
	"maps"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A crash shows which record has caused it only if the suspects run apart (see crash_suspicion.go). But a process that
// runs one record at a time holds up healthy records. So the isolation has two steps (CL-10). Both apply to a
// connection with all its groups and topics, because a crash ends all its handlers:
//
//   - A connection runs one suspect at a time, beside ordinary records.
//   - A prime suspect runs alone. A busy connection might never become idle, so a member first books the record. During
//     a booking, the connection takes only prime suspects, and its running handlers can finish.
//
// For example, a connection runs the records A and B when the prime suspect P becomes due. The next member that asks
// books P, and gets no record. When A and B are settled, it takes P. When P is settled, the connection goes on.
//
// Invariants:
//
//   - Each restriction has a deadline, because a handler may hang. A booking waits for a delivery until that has lasted
//     for its member's HandOver. A running suspect restricts its connection for trialHandOvers times as long.
//   - Only members that take part in hand-overs are restricted, because only their losses count.
//   - A restriction gives way to a send that waits for room, if the two could otherwise wait for each other. See
//     takeTimes and lendRoom.
//   - Between calls, suspectGroups has every group with a suspect, and bookers has every member with a booking. So a
//     broker without suspects skips all of this.

const (
	// trialHandOvers times the rule HandOver is how long a suspect may run before it counts as hung. With a factor of
	// 1, a healthy job of ten minutes would be lost beside the next suspect.
	trialHandOvers = 3
	// bookingMargin is for how many milliseconds a booking outlasts the deadlines of the deliveries that it waits for.
	// Otherwise another member of the connection could take a record first.
	bookingMargin = 1000
)

// A claimedDelivery is a delivery of a member that takes part in hand-overs, in a group of either order.
type claimedDelivery struct {
	holder    *member
	session   remote.Session
	taken     int64 // number of the call that took the record
	since     int64 // when the delivery began, plus the outages since then (CL-06)
	suspicion suspicion
}

// deadline returns when the delivery has lasted for this many hand-overs.
func (d claimedDelivery) deadline(handOvers int64) int64 {
	return d.since + handOvers*base.Milliseconds(d.holder.rules.HandOver)
}

func (e *entry) claimedDelivery() claimedDelivery {
	return claimedDelivery{e.holder, e.Claim.Session, e.Claim.Taken, e.Since + e.Claim.Paused, e.suspicion()}
}

// claimedDeliveries returns the deliveries of these partitions in a group ordered by partition.
func (g *group) claimedDeliveries(partitions uint64) (all []claimedDelivery) {
	for _, i := range base.Partitions(partitions & g.inFlight & g.deliveries.numbered) {
		if claim := g.claims.Partitions[i]; g.holder(i).handsOver() {
			since := g.deliveries.progress[i].since + claim.Paused
			all = append(all, claimedDelivery{g.holder(i), claim.Session, claim.Taken, since, g.suspicion(i)})
		}
	}
	return all
}

// runningSuspects yields the suspects in flight, in no order. Each watch calls it, so it reads no other deliveries.
func (r *Replicated) runningSuspects(yield func(claimedDelivery) bool) {
	for g := range r.suspectGroups {
		for _, d := range g.claimedDeliveries(g.suspected()) {
			if !yield(d) {
				return
			}
		}
		if g.keys == nil {
			continue
		}
		for _, e := range g.keys.runningSuspects {
			if !yield(e.claimedDelivery()) {
				return
			}
		}
	}
}

// takeTimes has the earliest times at which the isolation lets a member take each kind of record, in milliseconds since
// 1970. They are times and not flags, so that a waiting member knows when to wake up.
type takeTimes struct {
	others, suspect int64  // for ordinary records, and for suspects; 0 if nothing restricts them
	heldBy          *group // a group whose suspect has set others; only for display, because a tie is random

	// When the member can take, and can book, its first prime suspect; [base.Never] if no prime suspect waits.
	prime, booking int64
}

// mayHaveSuspects is false if no group has a suspect. r may be nil.
func (r *Replicated) mayHaveSuspects() bool { return r != nil && len(r.suspectGroups) > 0 }

// takeTimes returns when a member of the topic can take each kind of record. It changes nothing, so watches can use it.
func (t *topicState) takeTimes(m *member) takeTimes {
	r := t.replicated
	at := takeTimes{prime: base.Never, booking: base.Never}
	if !m.handsOver() {
		return at
	}
	session := m.session()
	holdOthers := func(until int64, by *group) {
		if until > at.others {
			at.others = until
			at.heldBy = by
		}
	}
	// A handler may wait for room in this topic, which this member makes by settling records. To avoid a deadlock,
	// neither a suspect of another topic nor a booking restricts the member then. Its records may thus run beside a
	// prime suspect, which would be blamed for their crash. So lendRoom avoids most such waits.
	var primeEnd int64 // of the prime suspect that the connection runs
	for d := range r.runningSuspects {
		switch g := d.holder.group; {
		case d.session != session: // a suspect restricts only its own connection
		case !r.progressRules && g == m.group: // as in earlier releases; see progress_rules.go
			holdOthers(d.deadline(1), g)
		case !r.progressRules:
			at.suspect = max(at.suspect, d.deadline(1))
		case d.suspicion == primeSuspect:
			primeEnd = max(primeEnd, d.deadline(trialHandOvers))
			if !r.waitsForRoom(session, t, d.taken) { // an earlier send cannot come from its handler
				holdOthers(d.deadline(trialHandOvers), g)
			}
		case r.suspectGroups[g] == t || !r.waitsForRoom(session, t, 0):
			at.suspect = max(at.suspect, d.deadline(trialHandOvers))
		}
	}
	if due := m.primeDue(); due != base.Never {
		idle := r.idleAt(session)
		if m.BookedUntil != 0 { // deliveries that have begun in spite of the booking must not put it off for ever
			idle = min(idle, m.BookedUntil-bookingMargin)
		}
		at.booking = max(due, primeEnd)
		at.prime = max(at.booking, idle)
	}
	for booker := range r.bookers {
		if m.sharesRecordsWith(booker) {
			// One booking is enough. A second would stop another connection for the same record.
			at.booking = max(at.booking, booker.BookedUntil)
		}
		if booker.session() == session && !r.waitsForRoom(session, t, 0) {
			holdOthers(booker.BookedUntil, booker.group)
		}
	}
	// Even if a waiting send lets ordinary records run beside a prime suspect, no suspect may.
	at.suspect = max(at.suspect, at.others, primeEnd)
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
	waiting := m.owned & g.waiting() &^ g.quarantined
	for _, i := range base.Partitions(g.primes() & waiting) {
		if d.backingOff&base.Bit(i) == 0 {
			return 0
		}
		due = min(due, d.progress[i].backoffEnd)
	}
	return due
}

// sharesRecordsWith reports whether both members can take the same records. In a group ordered by partition, a record
// is only for the owner of its partition.
func (m *member) sharesRecordsWith(other *member) bool {
	return other == m || (other.group == m.group && m.group.keys != nil)
}

// idleAt returns when the last delivery of the session has lasted for its HandOver, or 0 if the session has none. From
// then on, the session counts as idle for a prime suspect.
func (r *Replicated) idleAt(session remote.Session) (at int64) {
	for g := range r.Broker.topics.allGroups {
		for _, i := range g.takenBy(session) {
			at = max(at, g.deadline(i))
		}
		for _, e := range g.keys.takenBy(session) {
			at = max(at, e.claimedDelivery().deadline(1))
		}
	}
	return at
}

// waitsForRoom reports whether a send of the session waits in this topic, and its call has a higher number than after.
func (r *Replicated) waitsForRoom(session remote.Session, t *topicState, after int64) bool {
	for _, s := range r.senders {
		if s.session == session && s.state == t && s.call > after && s.isWaiting() {
			return true
		}
	}
	return false
}

// lendRoom lets the current send exceed max_bytes by half if its connection runs a prime suspect. That handler may
// otherwise wait for a service which its own isolation has stopped. The send never overtakes one of its connection. If
// lendRoom returns true, the caller must call endLoan.
func (r *Replicated) lendRoom(t *topicState) bool {
	if !r.mayHaveSuspects() || !t.account.budget.isFull() || r.waitsForRoom(r.call.Session, t, 0) {
		return false
	}
	for d := range r.runningSuspects {
		if d.session == r.call.Session && d.suspicion == primeSuspect && d.deadline(trialHandOvers) > r.now {
			t.account.budget.lent = t.account.budget.max / 2
			return true
		}
	}
	return false
}

func (b *budget) endLoan() { b.lent = 0 }

// book books a prime suspect that is due, but that the member cannot take yet. Call it before the member takes records.
// It returns the member's times after that.
func (t *topicState) book(m *member, now int64) takeTimes {
	at := t.takeTimes(m)
	if at.booking <= now && now < at.prime {
		m.BookedUntil = at.prime + bookingMargin
		t.replicated.bookers[m] = true
		t.progressCount++
		return t.takeTimes(m)
	}
	return at
}

// trackTaken ends the bookings for a prime suspect that the member has just taken. The next prime suspect needs a new
// booking.
func (r *Replicated) trackTaken(m *member, first *base.ConsumerRecord) {
	taken := m.group.suspicion(first.Partition)
	if k := m.group.keys; k != nil {
		taken = k.inFlight[first.Delivery].suspicion()
	}
	if taken == primeSuspect {
		r.endBookings(m.sharesRecordsWith)
	}
}

// endBookings ends the bookings of the chosen members.
func (r *Replicated) endBookings(chosen func(*member) bool) {
	for m := range r.bookers {
		if chosen(m) {
			m.BookedUntil = 0
			delete(r.bookers, m)
		}
	}
}

// listSuspects rebuilds suspectGroups and bookers. Call it after each change that may make a suspect.
func (r *Replicated) listSuspects() {
	r.suspectGroups = map[*group]*topicState{}
	r.bookers = map[*member]bool{}
	for _, t := range r.Broker.topics.all() {
		for _, g := range t.groupList {
			r.suspectGroups[g] = t
			for _, m := range g.byName {
				if m.BookedUntil != 0 {
					r.bookers[m] = true
				}
			}
		}
	}
	r.pruneSuspects()
}

// pruneSuspects forgets the groups without suspects, and ends the bookings without a prime suspect. It runs after each
// call. It must not run while a member takes a record, because that record is neither in a queue nor in flight.
func (r *Replicated) pruneSuspects() {
	maps.DeleteFunc(r.suspectGroups, func(g *group, t *topicState) bool {
		return g.countSuspects() == 0 || t.stale.Load() || t.groups[g.name] != g
	})
	r.endBookings(func(m *member) bool { return r.suspectGroups[m.group] == nil || m.primeDue() == base.Never })
	r.wasRestricted = r.isRestricted()
}

// isRestricted reports whether suspects may keep some connection from a record.
func (r *Replicated) isRestricted() bool {
	for d := range r.runningSuspects {
		if d.deadline(trialHandOvers) > r.now {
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
