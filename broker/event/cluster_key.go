package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A deliveryClaim is a [partitionClaim] for a record of a group ordered by key.
type deliveryClaim struct {
	Session       remote.Session
	Taken, Paused int64
}

// takenBy returns the records that the session has in flight. k may be nil.
func (k *keyed) takenBy(session remote.Session) []*slot {
	return k.flightsWhere(func(s *slot) bool { return s.Claim.Session == session })
}

// loseByKey is [topicState.lose] for the windows of a group.
func (t *topicState) loseByKey(g *group, session remote.Session, now int64, suspect bool) {
	for _, s := range g.keyed.takenBy(session) {
		if s.Suspect && s.holder.rules.isLast(s.Failures+1) {
			t.settleByKey(s.holder, &Settlement{Partition: s.partition, Delivery: s.Delivery, Outcome: Reject}, cause{reason: reasonLost}, now)
			t.finish(g)
			continue
		}
		g.keyed.endDelivery(s)
		countFailure(&s.Failures)
		g.tally.fail(reasonLost, now)
		s.Suspect = s.Suspect || suspect
		g.keyed.offer(s)
	}
}

// busyFor is [group.busyFor] for the windows. k may be nil.
func (k *keyed) busyFor(session remote.Session, now int64) (left int64) {
	if k == nil || k.isolated == 0 {
		return 0
	}
	for _, s := range k.flights {
		if s.Suspect && s.Claim.Session == session {
			left = max(left, s.Since+milliseconds(s.holder.rules.HandOver)+s.Claim.Paused-now)
		}
	}
	return left
}

// isolateByKey returns the times from which suspects let the member take other records, and the first suspect (CL-05).
func (m *machine) isolateByKey(taker *member, now int64) (others, suspect int64) {
	g := taker.group
	session := g.claims.Members[taker.name].Session
	if left := g.busyFor(session, now); left > 0 {
		others = now + left
	}
	if len(g.keyed.suspects) == 0 {
		return others, never
	}
	return others, max(now+m.busyFor(session, now), g.keyed.suspects[0].Rests)
}

// patience is how many milliseconds the other members leave a record to the member whose turn it is.
const patience = 100

// turns decide which idle member of a group ordered by key a cluster wakes. If it woke all, each would add a call to
// the log. All replicas know the same turns, so they need not talk. Turns change no result, so an image lacks them.
type turns struct {
	idle  []*member // whose last call of Next has found nothing; the last one has the turn
	since int64     // from when the group has had a record that no member has taken, or 0
}

// note follows a call of Next that has asked for records.
func (u *turns) note(m *member, took bool, now int64) {
	if took && u.since != 0 && now >= u.since+patience { // the member with the turn may wait no more
		u.idle = nil
	}
	if u.forget(m); took {
		u.since = 0
	} else {
		u.idle = append(u.idle, m)
	}
}

func (u *turns) forget(m *member) {
	u.idle = slices.DeleteFunc(u.idle, func(other *member) bool { return other == m })
}

// postpone returns when the member should ask for a record that is available at this time.
func (u *turns) postpone(m *member, at, now int64) int64 {
	if at > now {
		u.since = 0
	} else if u.since == 0 {
		u.since = now
	}
	if at == never || len(u.idle) == 0 || u.idle[len(u.idle)-1] == m {
		return at
	}
	return max(at, u.since) + patience
}
