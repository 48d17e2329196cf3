package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A service settles the returns of its handlers (see next_return.go). But a connection that is closed, or is lost
// during a stop, can settle nothing, so the broker does that for it (CL-18).

// returnAll ends these deliveries of the current call's connection with a return. ranAlone says whether the connection
// had only one delivery.
func (r *Replicated) returnAll(t *topicState, deliveries []claimedDelivery, ranAlone bool) {
	for _, d := range deliveries {
		if !r.countsReturns() {
			r.Crashes.addOldReturn(d.attempt.retries)
			continue
		}
		if !hasFreeReturn(d.attempt.retries) {
			// A dead letter reads its record, so a damaged block must know whose partition it stops.
			r.call.Group = d.holder.group.name
			d.attempt.retries.LastLoss = base.LostInReturn // so that the next worker logs the failed attempt
		}
		// Among several records, this one may have been prefetched, or have run beside the cause. So it must run apart
		// before it can become a dead letter.
		why := cause{reason: remote.ReasonReturn, isLost: true, failedBatch: !ranAlone && d.suspicion == cleared}
		s := base.Settlement{Partition: d.partition, Delivery: d.number, Outcome: base.Release}
		if t.settle(d.holder, &s, why, r.call.now) == base.DeadLettered {
			d.holder.group.addUnlogged(r, d.number)
		}
		t.finish(d.holder.group)
	}
}

// returnAtLeave returns the records of a service of level 8, which settles no return before its leave.
func (r *Replicated) returnAtLeave(t *topicState, leaver *member) {
	held := slices.Collect(leaver.group.takenBy(r.call.Session))
	held = slices.DeleteFunc(held, func(d claimedDelivery) bool { return d.holder != leaver })
	r.returnAll(t, held, len(held) == 1)
}

// addSuspect follows a return that has made a suspect in the group.
func (iso *Isolation) addSuspect(t *topicState, g *group) {
	if iso.suspectGroups == nil {
		iso.suspectGroups = map[*group]*topicState{}
	}
	iso.suspectGroups[g] = t
}

// The rest is for the replay of level 8. There, a return costs nothing, but a record that has returned from three
// connections in a row is pending, so that an operator can reject it. Level 7 has only maxOldStopLosses.

const (
	oldNamingReturns = 3
	maxOldStopLosses = 250 // a record's free losses during a stop; each further one is a crash
)

// hasOldReturns is always false once raiseLevel has run.
func hasOldReturns(retries *stored.Retries) bool {
	return retries.Incidents != nil && len(retries.Incidents.Returns) >= oldNamingReturns
}

func (c *Crashes) addOldReturn(retries *stored.Retries) {
	if !slices.Contains(retries.Incidents.Copy().Returns, c.call.Session) {
		c.changeIncidents(retries, func(i *stored.Incidents) {
			i.Returns = appendLast(i.Returns, c.call.Session, oldNamingReturns)
		})
	}
	if hasOldReturns(retries) {
		retries.LastLoss = base.KeepsReturning
	}
}

// trackOldReturns follows a settlement other than an acknowledgement.
func (c *Crashes) trackOldReturns(s *base.Settlement, why *cause, retries *stored.Retries) {
	switch {
	case s.Outcome != base.Release || s.Rest > 0:
		forgetOldReturns(retries)
	case why.reason == remote.ReasonReturn:
		c.addOldReturn(retries)
	}
}

func forgetOldReturns(retries *stored.Retries) {
	if changed := retries.Incidents.Copy(); len(changed.Returns) > 0 {
		changed.Returns = nil
		retries.Incidents = changed.OrNil()
	}
}

// convertOldReturns gives each record the returns that the old rules have seen, but at most the free ones. So the
// upgrade costs no attempt, and a record that has been ending its workers does so only once more before its back-off.
func (g *group) convertOldReturns() {
	convert := func(retries *stored.Retries) {
		retries.StopLosses = min(max(retries.StopLosses, int32(len(retries.Incidents.Copy().Returns))), freeReturns)
		forgetOldReturns(retries)
		if retries.LastLoss == base.KeepsReturning {
			retries.LastLoss = base.NotLost
		}
	}
	for _, w := range g.keys.allWindows() {
		for _, e := range w.entries {
			convert(&e.Retries)
		}
	}
	for i := range g.deliveries.progress {
		convert(&g.deliveries.progress[i].retries)
		convert(&g.deliveries.progress[i].redeliveryRetries)
	}
}
