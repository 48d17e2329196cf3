package core

import (
	"maps"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A crash shows which record has caused it only if the suspects run apart (see crash_suspicion.go). But a process that
// runs one record at a time holds up healthy records. So the isolation has two steps (CL-10). Both apply to a
// process with all its connections, groups and topics, because a crash ends all its handlers:
//
//   - A process runs one suspect at a time, beside ordinary records.
//   - A prime suspect runs alone. A busy process might never become idle, so a member first books the record. During
//     a booking, the process takes only prime suspects, and its running handlers can finish.
//
// For example, a process runs the records A and B when the prime suspect P becomes due. The next member that asks
// books P, and gets no record. When A and B are settled, it takes P. When P is settled, the process goes on.
//
// Invariants:
//
//   - Each restriction has a deadline, because a handler may hang. A booking waits for a delivery until that has lasted
//     for its member's HandOver. A running suspect restricts its process for trialHandOvers times as long.
//   - Only members that take part in hand-overs are restricted, because only their losses count.
//   - A restriction gives way to a send that waits for room, if the two could otherwise wait for each other. See
//     takeTimes and lendRoom.
//   - Between calls, suspectGroups has every group with a suspect, and bookers has every member with a booking. So a
//     broker without suspects skips all of this. Neither is stored, because listSuspects derives them.

// Isolation decides when a member may take which kind of record. Only a replicated broker has it.
type Isolation struct {
	topics           *table
	call             *Call // the current or last call
	processes        processTable
	senders          map[int64]*ownedSender // it only reads them
	hasProgressRules *bool                  // a join may turn them on

	suspectGroups map[*group]*topicState // each group that has suspects => its topic
	bookers       map[*member]bool       // the members that have a booking, which may have expired
	wasRestricted bool                   // the result of isRestricted at the end of the last call
}

const (
	// trialHandOvers times the rule HandOver is how long a suspect may run before it counts as hung. With a factor of
	// 1 and a HandOver of five minutes, a healthy job of ten minutes would be lost beside the next suspect.
	trialHandOvers = 3
	// bookingMargin is for how many milliseconds a booking outlasts the deadlines of the deliveries that it waits for.
	// Otherwise another member of the process could take a record first.
	bookingMargin = 1000
)

// isActive is false if no group has a suspect.
func (iso *Isolation) isActive() bool { return len(iso.suspectGroups) > 0 }

// runningSuspects yields the suspects in flight, in no order. Each watch calls it, so it reads no other deliveries.
func (iso *Isolation) runningSuspects(yield func(claimedDelivery) bool) {
	for g := range iso.suspectGroups {
		for _, i := range g.claimedPartitions(g.suspected()) {
			if !yield(g.claimedDelivery(i)) {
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
	primeGroup      *group // of the prime suspect that has set others; only for display, because a tie is random

	// When the member can take, and can book, its first prime suspect; [base.Never] if no prime suspect waits.
	prime, booking int64
}

// takeTimes returns when a member of the topic can take each kind of record. It changes nothing, so watches can use it.
func (iso *Isolation) takeTimes(t *topicState, m *member) takeTimes {
	at := takeTimes{prime: base.Never, booking: base.Never}
	if !m.handsOver() {
		return at
	}
	own := iso.processes.of(m.session())
	holdOthers := func(until int64, by *group) {
		if until > at.others {
			at.others = until
			at.primeGroup = by
		}
	}
	// A handler may wait for room in this topic, which this member makes by settling records. To avoid a deadlock,
	// neither a suspect of another topic nor a booking restricts the member then. Its records may thus run beside a
	// prime suspect, which would be blamed for their crash. So lendRoom avoids most such waits.
	var primeEnd int64 // of the prime suspect that the process runs
	for d := range iso.runningSuspects {
		switch g := d.holder.group; {
		case iso.processes.of(d.claim.Session) != own: // a suspect restricts only its own process
		case !*iso.hasProgressRules && g == m.group: // as in earlier releases; see replicated_progress_rules.go
			holdOthers(d.deadline(1), g)
		case !*iso.hasProgressRules:
			at.suspect = max(at.suspect, d.deadline(1))
		case d.suspicion == primeSuspect:
			primeEnd = max(primeEnd, d.deadline(trialHandOvers))
			if !iso.waitsForRoom(own, t, d.claim.Taken) { // an earlier send cannot come from its handler
				holdOthers(d.deadline(trialHandOvers), g)
			}
		case iso.suspectGroups[g] == t || !iso.waitsForRoom(own, t, 0):
			at.suspect = max(at.suspect, d.deadline(trialHandOvers))
		}
	}
	if due := m.primeDue(); due != base.Never {
		idle := iso.idleAt(own)
		if m.BookedUntil != 0 { // deliveries that have begun in spite of the booking must not put it off for ever
			idle = min(idle, m.BookedUntil-bookingMargin)
		}
		at.booking = max(due, primeEnd)
		at.prime = max(at.booking, idle)
	}
	for booker := range iso.bookers {
		if m.sharesRecordsWith(booker) {
			// One booking is enough. A second would stop another process for the same record.
			at.booking = max(at.booking, booker.BookedUntil)
		}
		if iso.processes.of(booker.session()) == own && !iso.waitsForRoom(own, t, 0) {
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

// idleAt returns when the last delivery of the process has lasted for its HandOver, or 0 if the process has none. From
// then on, the process counts as idle for a prime suspect.
func (iso *Isolation) idleAt(own process) (at int64) {
	for _, session := range iso.processes.sessions(own) {
		for g := range iso.topics.allGroups {
			for d := range g.takenBy(session) {
				at = max(at, d.deadline(1))
			}
		}
	}
	return at
}

// waitsForRoom reports whether a send of the process waits in this topic, and its call has a higher number than after.
func (iso *Isolation) waitsForRoom(own process, t *topicState, after int64) bool {
	for _, s := range iso.senders {
		if s.state == t && s.call > after && s.isWaiting() && iso.processes.of(s.session) == own {
			return true
		}
	}
	return false
}

// lendRoom lets the current send exceed max_bytes by half if its process runs a prime suspect. That handler may
// otherwise wait for a service which its own isolation has stopped. The send never overtakes one of its process. If
// lendRoom returns true, the caller must call endLoan.
func (iso *Isolation) lendRoom(t *topicState) bool {
	if !iso.isActive() || !t.account.budget.isFull() {
		return false
	}
	own := iso.processes.ofCall(iso.call)
	if iso.waitsForRoom(own, t, 0) {
		return false
	}
	for d := range iso.runningSuspects {
		isOwnPrime := iso.processes.of(d.claim.Session) == own && d.suspicion == primeSuspect
		if isOwnPrime && d.deadline(trialHandOvers) > iso.call.now {
			t.account.budget.lent = t.account.budget.max / 2
			return true
		}
	}
	return false
}

func (b *budget) endLoan() { b.lent = 0 }

// book books a prime suspect that is due, but that the member cannot take yet. Call it before the member takes records.
// It returns the member's times after that.
func (iso *Isolation) book(t *topicState, m *member, now int64) takeTimes {
	at := iso.takeTimes(t, m)
	if at.booking <= now && now < at.prime { // the record is due, but the process is busy
		m.BookedUntil = at.prime + bookingMargin
		iso.bookers[m] = true
		t.progressCount++ // the call may return no record, but has changed the state
		return iso.takeTimes(t, m)
	}
	return at
}

// trackTaken ends the bookings for a prime suspect that the member has just taken. The next prime suspect needs a new
// booking.
func (iso *Isolation) trackTaken(m *member, first *base.ConsumerRecord) {
	taken := m.group.suspicion(first.Partition)
	if k := m.group.keys; k != nil {
		taken = k.inFlight[first.Delivery].suspicion()
	}
	if taken == primeSuspect {
		iso.endBookings(m.sharesRecordsWith)
	}
}

// endBookings ends the bookings of the chosen members.
func (iso *Isolation) endBookings(chosen func(*member) bool) {
	for m := range iso.bookers {
		if chosen(m) {
			m.BookedUntil = 0
			delete(iso.bookers, m)
		}
	}
}

// listSuspects rebuilds suspectGroups and bookers. Call it after each change that may make a suspect.
func (iso *Isolation) listSuspects() {
	iso.suspectGroups = map[*group]*topicState{}
	iso.bookers = map[*member]bool{}
	for _, t := range iso.topics.all() {
		for _, g := range t.groupList {
			iso.suspectGroups[g] = t
			for _, m := range g.byName {
				if m.BookedUntil != 0 {
					iso.bookers[m] = true
				}
			}
		}
	}
	iso.pruneSuspects()
}

// pruneSuspects forgets the groups without suspects, and ends the bookings without a prime suspect. It runs after each
// call. It must not run while a member takes a record, because that record is neither in a queue nor in flight.
func (iso *Isolation) pruneSuspects() {
	maps.DeleteFunc(iso.suspectGroups, func(g *group, t *topicState) bool {
		return g.countSuspects() == 0 || t.stale.Load() || t.groups[g.name] != g
	})
	// A member that has left has no group, so the first term also keeps primeDue from it.
	iso.endBookings(func(m *member) bool { return iso.suspectGroups[m.group] == nil || m.primeDue() == base.Never })
	iso.wasRestricted = iso.isRestricted()
}

// isRestricted reports whether suspects may keep some process from a record.
func (iso *Isolation) isRestricted() bool {
	for d := range iso.runningSuspects {
		if d.deadline(trialHandOvers) > iso.call.now {
			return true
		}
	}
	for m := range iso.bookers {
		if m.BookedUntil > iso.call.now {
			return true
		}
	}
	return false
}

// allowsTurns reports whether members may wait for each other's turn. During a restriction they must not, because the
// member with the turn may take nothing.
func (iso *Isolation) allowsTurns() bool { return !iso.wasRestricted }

// ConcernsAllMembers reports whether the current call must wake the members of all topics, because suspects may have
// kept any of them from a record, or may do so now.
func (iso *Isolation) ConcernsAllMembers() bool {
	return iso.isActive() && (iso.wasRestricted || iso.isRestricted())
}
