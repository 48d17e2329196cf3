package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A record remembers its last crashes, so that they can be taken back; crash.go says when. For example, A crashes its
// process twice beside 99 healthy records, which all become suspects. A then crashes alone, and is convicted. The 99
// get their two attempts back, and run together again.
//
// Invariants:
//
//   - A crash belongs to the first convicted record that was lost in it. Another bad record may have caused that
//     crash, and is acquitted, too. So a second bad record can cause more crashes than its limit allows.
//   - An acquittal never raises a suspicion, and changes only records that share a crash with the convicted record.

// maxCrashes is how many of its crashes a record remembers. It is above maxClearedLosses.
const maxCrashes = 8

// changeIncidents replaces the record's incidents by a changed copy, because snapshots share them. It does nothing
// below codec.Incidents, or on a full disk.
func (c *Crashes) changeIncidents(retries *stored.Retries, change func(*stored.Incidents)) {
	if !c.call.remembersIncidents() || c.call.DiskFull {
		return
	}
	changed := retries.Incidents.Copy()
	change(&changed)
	retries.Incidents = changed.OrNil()
	c.estimate.AddIncident()
}

// appendLast returns a new list with the last elements of list and the value, at most limit in all.
func appendLast[T any](list []T, value T, limit int) []T {
	return append(slices.Clip(list[max(len(list)-limit+1, 0):]), value)
}

// addCrash remembers a lost attempt that counts.
func (c *Crashes) addCrash(retries *stored.Retries, number int64) {
	forgetOldReturns(retries)
	c.changeIncidents(retries, func(i *stored.Incidents) { i.Crashes = appendLast(i.Crashes, number, maxCrashes) })
}

// convict marks the crashes of a new dead letter as explained. The other records are acquitted at the end of the call,
// when the current crash has been counted for all of them. i may be nil.
func (c *Crashes) convict(i *stored.Incidents) {
	if i != nil {
		c.explained = slices.Concat(c.explained, i.Crashes, i.OverdueCrashes)
	}
}

// acquitOthers ends each call. It takes the crashes that the call has explained from all records.
func (c *Crashes) acquitOthers() {
	if c.explained == nil {
		return
	}
	for g := range c.topics.allGroups {
		for _, w := range g.keys.allWindows() {
			for _, e := range w.entries {
				if n := c.dropExplained(&e.Retries); n > 0 {
					failures := e.Failures
					g.keys.lowerSuspicion(e, acquit(&e.Retries, &failures, n, e.suspicion()))
					g.window(e.partition).setFailures(e, failures)
				}
			}
		}
		if g.keys == nil {
			c.acquitByPartition(g.deliveries)
		}
	}
	c.explained = nil
}

func (c *Crashes) acquitByPartition(d *deliveryState) {
	for i := range d.progress {
		p := &d.progress[i]
		for _, isRedelivery := range []bool{false, true} {
			retries := p.retriesOf(isRedelivery)
			if n := c.dropExplained(retries); n > 0 {
				before := suspicionOf(*d.suspectsOf(isRedelivery)&base.Bit(i) != 0, retries)
				d.setSuspicion(i, isRedelivery, acquit(retries, p.failuresOf(isRedelivery), n, before))
			}
		}
	}
}

// dropExplained takes the explained crashes from the record's incidents, and returns how many were lost attempts.
func (c *Crashes) dropExplained(retries *stored.Retries) (attempts int) {
	before := retries.Incidents
	if before == nil {
		return 0
	}
	isOpen := func(crash int64) bool { return !slices.Contains(c.explained, crash) }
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
	// A suspect needs two crashes that are left, and a prime suspect three, whatever the member's rules are (CL-05).
	switch left := len(retries.Incidents.Copy().Crashes); {
	case left < maxLosses-1:
		return cleared
	case left < maxLosses:
		return min(before, suspect)
	}
	return before
}
