package promises

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event"
)

var noHistory event.Retention

func (l *ledger) retention() event.Retention { return l.limits[len(l.limits)-1] }

func (l *ledger) retained(limits event.Retention) {
	l.limits = append(l.limits, limits)
	l.longest = max(l.longest, limits.Duration.Milliseconds())
}

// owedTo returns the records that one of the groups has not settled.
func owedTo(groups ...*group) (owed []*record) {
	for _, g := range groups {
		owed = append(owed, g.owed...)
	}
	return owed
}

// isHeld reports whether the record may be one of these, or behind one of them in its partition.
func isHeld(r *record, by []*record) bool {
	return slices.ContainsFunc(by, func(other *record) bool {
		return other.partition == r.partition && !r.precedes(other)
	})
}

// sawTopic hears all records that the topic had during an observation, which followed a call that began at callFrom.
func (l *ledger) sawTopic(kept []*record, inHistory int64, callFrom int64, observation span) {
	owed := owedTo(l.groups...)
	var dropped []*record
	for _, r := range l.entered {
		if len(l.groups) > 0 && !slices.Contains(owed, r) {
			r.settledFrom = min(r.settledFrom, callFrom)
		}
		if len(l.groups) == 0 || isHeld(r, owed) {
			r.heldUntil = never
		} else {
			r.heldUntil = min(r.heldUntil, observation.from+1)
		}
		r.isKept = slices.Contains(kept, r)
		if r.isKept {
			l.checkNotExpired(r, observation.from)
		} else if !r.isGone {
			r.isGone = true
			dropped = append(dropped, r)
		}
	}
	l.checkDropped(dropped, observation.to)
	l.markPast()
	var settled int64
	for _, r := range kept {
		if r.isPast || r.settledFrom != never {
			settled++
		}
	}
	l.check(historyIsSettled, inHistory <= settled, "the history counts %d records, but shows %d", inHistory, settled)
	l.limits = []event.Retention{l.retention()}
	l.entered = slices.DeleteFunc(l.entered, func(r *record) bool { return r.isGone && !slices.Contains(owed, r) })
}

// checkNotExpired checks a record that a call has returned at this time or later.
func (l *ledger) checkNotExpired(r *record, now int64) {
	l.check(historyExpires, !r.isGone, "%v is back after the topic has dropped it", r)
	if limits := l.retention(); limits.Duration > 0 {
		end := r.heldUntil + limits.Duration.Milliseconds() + l.longest/16 + 1 // "keep a record a 16th longer"
		l.check(historyExpires, now <= end, "%v is still there %d ms after its time", r, now-end)
	}
}

// checkDropped demands a reason for each record that the topic has dropped by this time.
func (l *ledger) checkDropped(dropped []*record, now int64) {
	hadNoRoom := slices.ContainsFunc(l.limits, func(limits event.Retention) bool {
		return limits == noHistory || l.mayBeUsedUp(limits, dropped)
	})
	for _, r := range dropped {
		l.check(keptUntilHandled, len(l.groups) > 0, "a topic without groups has dropped %v", r)
		for _, g := range l.groups {
			isSettled := !slices.Contains(g.owed, r)
			if !hadNoRoom {
				l.check(historyKeepsUnsettled, isSettled, "%v is gone, and %s has not settled it", r, g.name)
			} else if g.order == event.ByPartition { // otherwise "the group's window still has it"
				l.check(keptUntilHandled, isSettled, "%v is gone, and %s has not settled it", r, g.name)
			}
		}
		age := now - r.settledFrom
		mayBeOver := slices.ContainsFunc(l.limits, func(limits event.Retention) bool {
			return limits.Duration > 0 && age >= limits.Duration.Milliseconds()
		})
		l.check(historyLasts, hadNoRoom || mayBeOver, "%v is gone after at most %d ms", r, age)
	}
}

// mayBeUsedUp reports whether the kept records and these others may reach the size of the history.
func (l *ledger) mayBeUsedUp(limits event.Retention, others []*record) bool {
	var size int64
	for _, r := range l.entered {
		if r.isKept {
			size += r.size
		}
	}
	for _, r := range others {
		size += r.size
	}
	return limits.MaxBytes > 0 && size >= limits.MaxBytes-limits.MaxBytes/16 // "may drop a 16th of its size at once"
}

// backlog returns the records of the partition that count for its capacity: all from the first that a group needs
// which is not replaying. If all groups are replaying, it begins with the first record that is not past.
func (l *ledger) backlog(partition int) []*record {
	present := slices.DeleteFunc(slices.Clone(l.groups), func(g *group) bool { return g.replays[partition] })
	needed := owedTo(present...)
	return slices.DeleteFunc(slices.Clone(l.entered), func(r *record) bool {
		counts := isHeld(r, needed) || (len(present) == 0 && !r.isPast)
		return r.partition != partition || r.isGone || !counts
	})
}

func (l *ledger) mayHaveCaughtUp(g *group, partition int) bool {
	isOther := func(r *record) bool { return r.partition != partition || !r.isPast }
	past := slices.DeleteFunc(slices.Clone(g.owed), isOther)
	mayBeInWindow := g.order == event.ByKey && len(past) <= l.capacity
	return len(past) == 0 || mayBeInWindow || l.retention() == noHistory
}

// markPast ends the replays that have caught up, and then marks the records that only a replay can need.
func (l *ledger) markPast() {
	var backlogs []*record
	for partition := range maxPartitions {
		for _, g := range l.groups {
			g.replays[partition] = g.replays[partition] && !l.mayHaveCaughtUp(g, partition)
		}
		backlogs = append(backlogs, l.backlog(partition)...)
	}
	for _, r := range l.entered {
		r.isPast = l.retention() != noHistory && r.isKept && !slices.Contains(backlogs, r)
	}
}

// sendEnded hears whether the topic had room for the batch.
func (l *ledger) sendEnded(batch []*record, hasDelay, isFull bool) {
	hasCause := hasDelay && len(l.delayed)+len(batch) > l.capacity
	p := fullHasACause
	for partition := range maxPartitions {
		hasCause = hasCause || len(l.backlog(partition))+len(batch) > l.capacity
		if slices.ContainsFunc(l.groups, func(g *group) bool { return g.replays[partition] }) {
			p = replayRefusesNoSender
			hasCause = hasCause || l.mayBeUsedUp(l.retention(), batch)
		}
	}
	l.check(p, !isFull || hasCause, "the topic is full for %v", batch)
}

// moved hears the records that wait for a group after its creation or a seek. The call began at callFrom.
func (l *ledger) moved(g *group, waiting []*record, callFrom int64) {
	for _, r := range without(waiting, g.owed...) {
		l.checkNotExpired(r, callFrom)
	}
	g.owed = waiting
	unsettled := slices.DeleteFunc(slices.Clone(l.entered), func(r *record) bool { return r.settledFrom != never })
	clear(g.replays[:])
	for _, r := range waiting {
		if !isHeld(r, unsettled) { // so it is in the history
			g.replays[r.partition] = true
		}
	}
}

// A move is a call that has put a group at a start.
type move struct {
	start   int64
	call    span
	owed    []*record // to the group before the call
	delayed []*record // before the call; they may have entered the topic behind the start
}

// checkStart follows moved and sawTopic.
func (l *ledger) checkStart(g *group, m move) {
	for _, r := range slices.Concat(m.owed, l.entered) {
		isLater := r.available.from >= m.start
		if r.isPublished { // "it comes unless it was settled before the start"
			isLater = isLater || m.start <= min(r.settledFrom, m.call.from)
		}
		if isLater && (r.isKept || slices.Contains(m.owed, r)) {
			l.check(startByTime, slices.Contains(g.owed, r), "%s misses %v of %d", g.name, r, r.available.from)
		}
	}
	for _, r := range without(l.checkNoGap(g, m.owed), m.delayed...) {
		l.check(futureIsTheEnd, m.start <= m.call.to, "%s begins with %v", g.name, r)
		l.check(startByTime, r.available.to >= m.start || r.isPublished, "%s begins with the earlier %v", g.name, r)
	}
}

// checkDefaultStart is checkStart for a new group without a start.
func (l *ledger) checkDefaultStart(g *group) {
	others := slices.DeleteFunc(slices.Clone(l.groups), func(other *group) bool { return other == g })
	for _, r := range l.entered {
		if r.isKept && !r.isPast && r.settledFrom == never {
			l.check(defaultStart, slices.Contains(g.owed, r), "%s misses %v", g.name, r)
		}
	}
	for _, r := range l.checkNoGap(g, nil) {
		isNeeded := len(others) == 0 || isHeld(r, owedTo(others...))
		l.check(defaultStart, isNeeded, "%s begins with the settled %v", g.name, r)
	}
}

// checkNoGap returns the group's first record of each partition. It needs g.owed in the order of the broker's list.
func (l *ledger) checkNoGap(g *group, owedBefore []*record) (firsts []*record) {
	firsts = slices.CompactFunc(slices.Clone(g.owed), func(a, b *record) bool { return a.partition == b.partition })
	for _, first := range firsts {
		for _, r := range l.entered {
			// A seek that keeps the window replays nothing, so a record that was settled and deleted leaves no gap.
			isDeleted := first.isGone && r.isGone && !slices.Contains(owedBefore, r)
			if first.precedes(r) && !isDeleted {
				l.check(replayHasNoGap, slices.Contains(g.owed, r), "%s has %v, but not %v", g.name, first, r)
			}
		}
	}
	return firsts
}

func (l *ledger) seekRefused(g *group, m move) {
	l.check(futureIsTheEnd, m.start <= m.call.to, "the seek of %s was refused", g.name)
	isOnlyInWindow := func(r *record) bool { return r.isGone }
	l.check(seekFailsOnlyToSave, slices.ContainsFunc(g.owed, isOnlyInWindow), "the topic has all that %s needs", g.name)
}
