package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A record remembers its last crashes, so that they count only against the record that has caused them (CL-05). For
// example, A crashes its process twice beside 99 healthy records, which all become suspects. A then crashes alone, and
// is convicted. The 99 get their two attempts back, and run together again.
//
// Invariants:
//
//   - A crash belongs to the first convicted record that was lost in it. Another bad record may have caused that
//     crash, and is acquitted, too. So one of several bad records can cause more than four crashes.
//   - An acquittal never raises a suspicion, and changes only records that share a crash with the convicted record.

// maxCrashes is how many of its crashes a record remembers. It is above maxClearedLosses.
const maxCrashes = 8

// changeIncidents replaces the record's incidents by a changed copy, because snapshots share them. It does nothing for
// an old client, and on a full disk.
func (r *Replicated) changeIncidents(retries *stored.Retries, change func(*stored.Incidents)) {
	if !r.hasLevel(remote.IncidentLevel) || r.isDiskFull() {
		return
	}
	changed := retries.Incidents.Copy()
	change(&changed)
	retries.Incidents = changed.OrNil()
	r.Estimate.AddIncident()
}

// appendLast returns a new list with the last elements of list and the value, at most limit in all.
func appendLast[T any](list []T, value T, limit int) []T {
	return append(slices.Clip(list[max(len(list)-limit+1, 0):]), value)
}

// addCrash follows a lost attempt that counts.
func (r *Replicated) addCrash(retries *stored.Retries) {
	forgetReturns(retries)
	r.changeIncidents(retries, func(i *stored.Incidents) { i.Crashes = appendLast(i.Crashes, r.number, maxCrashes) })
}

// addOverdueCrash follows a loss that counts for an overdue handler of the record.
func (r *Replicated) addOverdueCrash(retries *stored.Retries) {
	r.changeIncidents(retries, func(i *stored.Incidents) {
		i.OverdueCrashes = appendLast(i.OverdueCrashes, r.number, maxLosses)
	})
}

// convict gets the incidents of a record that becomes a dead letter as the cause of its crashes. The others are
// acquitted at the end of the call, when the current crash has been counted for all of them. i is nil in memory.
func (r *Replicated) convict(i *stored.Incidents) {
	if i != nil {
		r.explainedCrashes = slices.Concat(r.explainedCrashes, i.Crashes, i.OverdueCrashes)
	}
}

// acquitOthers takes the explained crashes from all records.
func (r *Replicated) acquitOthers() {
	for g := range r.Broker.topics.allGroups {
		for _, w := range g.keys.allWindows() {
			for _, e := range w.entries {
				if n := r.dropExplained(&e.Retries); n > 0 {
					g.keys.lowerSuspicion(e, acquit(&e.Retries, &e.Failures, n, e.suspicion()))
				}
			}
		}
		if g.keys == nil {
			r.acquitByPartition(g.deliveries)
		}
	}
	r.explainedCrashes = nil
}

func (r *Replicated) acquitByPartition(d *deliveryState) {
	for i := range d.progress {
		p := &d.progress[i]
		for _, isRedelivery := range []bool{false, true} {
			retries := p.retriesOf(isRedelivery)
			if n := r.dropExplained(retries); n > 0 {
				before := suspicionOf(*d.suspectsOf(isRedelivery)&base.Bit(i) != 0, retries)
				d.setSuspicion(i, isRedelivery, acquit(retries, p.failuresOf(isRedelivery), n, before))
			}
		}
	}
}

// dropExplained takes the explained crashes from the record's incidents, and returns how many were lost attempts.
func (r *Replicated) dropExplained(retries *stored.Retries) (attempts int) {
	before := retries.Incidents
	if before == nil {
		return 0
	}
	isOpen := func(crash int64) bool { return !slices.Contains(r.explainedCrashes, crash) }
	after := before.Copy()
	after.Crashes = filter(before.Crashes, isOpen)
	after.OverdueCrashes = filter(before.OverdueCrashes, isOpen)
	retries.Incidents = after.OrNil()
	retries.OverdueLosses = max(retries.OverdueLosses-int32(len(before.OverdueCrashes)-len(after.OverdueCrashes)), 0)
	return len(before.Crashes) - len(after.Crashes)
}

// acquit gives a record n lost attempts back, and returns the suspicion that its other crashes justify.
func acquit(retries *stored.Retries, failures *int, n int, before suspicion) suspicion {
	*failures = max(*failures-n, 0)
	retries.Losses = max(retries.Losses-n, 0)
	if *failures == 0 {
		retries.Reason = ""
	}
	switch left := len(retries.Incidents.Copy().Crashes); {
	case left < maxLosses-1:
		return cleared
	case left < maxLosses:
		return min(before, suspect)
	}
	return before
}
