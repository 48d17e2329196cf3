package core

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// The methods whose names end with Due return the time at which a waiting client should repeat its call if no other
// call comes: 0 for now, or [base.Never]. They are no calls, and change no result.

// SenderDue is for a client whose sender of the call with this number waits for room.
func (r *Replicated) SenderDue(number int64) int64 {
	s, found := r.senders[number]
	return neverIf(found && s.isWaiting())
}

// BacklogDue is for a client that waits for an idle group.
func (r *Replicated) BacklogDue(m base.Member, unless base.Blockers) int64 {
	t, g := r.Broker.topics.findCurrent(m)
	return neverIf(g != nil && !t.isIdle(g) && !t.hasOnlyQuarantined(g) && !t.hasBlocker(g, unless))
}

// OwnershipDue is for a client that waits for a change of the group after the call with this number.
func (r *Replicated) OwnershipDue(m base.Member, after int64) int64 {
	_, g := r.Broker.topics.findCurrent(m)
	return neverIf(g != nil && g.claims.Changed <= after)
}

func neverIf(waits bool) int64 {
	if waits {
		return base.Never
	}
	return 0
}

// RecordDue is for a client that waits for a record.
func (r *Replicated) RecordDue(m base.Member) int64 {
	t, g := r.Broker.topics.findCurrent(m)
	if g == nil || g.byName[m.Name] == nil {
		return 0
	}
	return t.recordDue(g.byName[m.Name])
}

func (t *topicState) recordDue(taker *member) int64 {
	now := t.replicated.time() // of the last call; if it is too early, the client makes one call in vain
	if t.checkQuarantine(taker, false, now) != nil {
		return 0
	}
	at := t.readyAt(taker, now)
	if k := taker.group.keys; k != nil && t.replicated.Isolation.allowsTurns() {
		at = k.turns.postpone(taker, at, now)
	}
	if at > now {
		return at
	}
	return 0
}
