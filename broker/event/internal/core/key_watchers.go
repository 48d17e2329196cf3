package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// Any member of a group ordered by key can take any record. If a record woke all idle members, it would cost as much as
// their number. So it wakes one, and that member's call wakes the next if a record is left; see [topicState.wakeNext].
//
// Invariant: if the group has a record now or later, and a call waits to take it, then some call is about to try to
// take records, or has a timer for that time.

// keyWatchers are the members of a group ordered by key whose calls wait for a record in memory.
type keyWatchers struct {
	members []*member // the last is woken first, because its thread is the warmest; some may have left
	timer   *member   // may have the earliest timer, or is nil
	// hasOthers says that a call may wait without taking. Such a call wakes no other, so a record wakes all members.
	hasOthers bool
	hadTakers bool // a call has ever slept to take records
}

func (w *keyWatchers) add(m *member) {
	if len(w.members) > 2*len(m.group.byName) {
		w.members = slices.DeleteFunc(w.members, func(other *member) bool { return other.group == nil })
	}
	w.members = append(w.members, m)
}

// trackSleep follows a call of the member that has begun to sleep.
func (w *keyWatchers) trackSleep(m *member, takes bool) {
	w.hasOthers = w.hasOthers || !takes
	w.hadTakers = w.hadTakers || takes
	if m.sleepers.NextTimer() < w.nextTimer() {
		w.timer = m
	}
}

// mayHaveTakers reports whether a call may sleep to take records.
func (w *keyWatchers) mayHaveTakers() bool { return w.hadTakers && len(w.members) > 0 }

// nextTimer returns a time at which a call wakes by itself to take records, or [base.Never].
func (w *keyWatchers) nextTimer() int64 {
	if w.timer == nil || w.timer.group == nil {
		return base.Never
	}
	return w.timer.sleepers.NextTimer()
}

func (w *keyWatchers) wakeAll() {
	for len(w.members) > 0 {
		popLast(&w.members).wake()
	}
	w.hasOthers = false
}

// wakeWatcher makes a member of a group ordered by key try to take records, if one waits.
func (g *group) wakeWatcher() {
	w := &g.keys.watchers
	if w.hasOthers {
		w.wakeAll()
	}
	for len(w.members) > 0 {
		m := popLast(&w.members)
		m.wake()
		if m.group != nil && m.sleepers.IsTrying() {
			break
		}
	}
	if len(w.members) == 0 {
		g.watched = 0
	}
}
