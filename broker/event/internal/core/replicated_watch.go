package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// The methods whose names end with Status are the conditions of watches. They return when a waiting client should
// repeat its call if no other call comes, and what that depends on; see replicated_changes.go. They are no calls, and
// change no result. The zero status means now.

// SenderStatus is for a client whose sender of the call with this number waits for room.
func (r *Replicated) SenderStatus(number int64) remote.Status {
	if s, found := r.senders[number]; found && s.isWaiting() {
		return remote.Status{Due: base.Never, Subjects: [...]remote.Subject{s.Sender, nil, nil}}
	}
	return remote.Status{}
}

// ExpiryStatus is for a client whose sender has [base.Sent.NeedsExpiry]. Its time may be too early.
func (r *Replicated) ExpiryStatus() remote.Status {
	due := min(r.firstDeadline, base.Never-stopTime) + stopTime
	if r.Broker.budget != nil {
		due = min(due, r.firstPeriodEnd)
	}
	return remote.Status{Due: due, Subjects: [...]remote.Subject{nextExpiry{}, nil, nil}}
}

// BacklogStatus is for a client that waits for an idle group.
func (r *Replicated) BacklogStatus(m base.Member, unless base.Blockers) remote.Status {
	t, g := r.Broker.topics.findCurrent(m)
	if g == nil || t.isIdle(g) || t.hasOnlyQuarantined(g) || t.hasBlocker(g, unless) {
		return remote.Status{}
	}
	return remote.Status{Due: base.Never, Subjects: [...]remote.Subject{(*groupRecords)(g), (*topicRecords)(t), nil}}
}

// OwnershipStatus is for a client that waits for a change of the group after the call with this number.
func (r *Replicated) OwnershipStatus(m base.Member, after int64) remote.Status {
	_, g := r.Broker.topics.findCurrent(m)
	if g == nil {
		return remote.Status{}
	}
	changed := g.claims.Changed
	own := g.byName[m.Name]
	if own != nil && g.keys != nil {
		changed = max(g.keys.quiet.lastForAllAt(changed), g.claims.Members[m.Name].Joined)
	}
	if changed > after {
		return remote.Status{}
	}
	subjects := [...]remote.Subject{(*groupMembers)(g), own, nil}
	return remote.Status{Due: base.Never, Subjects: subjects, WakeUp: remote.ControlChange}
}

// RecordStatus is for a client that waits for a record. takes says that the client then asks for records.
func (r *Replicated) RecordStatus(m base.Member, takes bool) remote.Status {
	t, g := r.Broker.topics.findCurrent(m)
	if g == nil || g.byName[m.Name] == nil {
		return remote.Status{}
	}
	taker := g.byName[m.Name]
	status := remote.Status{Due: t.recordDue(taker)}
	if r.isFile() {
		status.WakeUp = t.wakeUpFor(taker)
		status.Claimant = taker.session()
		status.IsQueued = takes && g.keys != nil // a cluster has [turns] instead
	}
	status.Subjects = [...]remote.Subject{(*groupRecords)(g), (*groupMembers)(g), taker}
	if status.IsQueued {
		status.Subjects[0] = (*groupTakers)(g)
	} else if g.keys == nil {
		status.Subjects[0] = (*memberRecords)(taker)
	}
	return status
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
