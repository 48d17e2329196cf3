package core

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Two kinds of record can hold up a group after its workers have ended, and the call problems reports both (EX-56):
//
//   - Suspects. Each process runs one suspect at a time. And a prime suspect of any group restricts its process:
//     while it runs or is booked, the process's members take no ordinary records (crash_isolation.go).
//   - A record that keeps returning: it has come back from several workers that ended while they handled it. It is
//     first in line each time, so it may end the next worker, too (crash_returns.go).

// Suspects returns the groups that such records hold up, sorted by their topics and names.
func (iso *Isolation) Suspects() (found []remote.Suspects) {
	for _, t := range iso.topics.sorted() {
		for _, g := range t.groupList.sorted() {
			s := remote.Suspects{Topic: t.name, Group: g.name, Records: g.countSuspects()}
			// A group without suspects may be restricted, too, because a process has members in many groups.
			if iso.isActive() {
				iso.describeRestriction(t, g, &s)
			}
			// The result of an older level has no fields for returns, so it would list the group without a cause.
			if iso.call.remembersIncidents() {
				GroupView{t, g}.describeReturning(&s)
			}
			if s.Records > 0 || s.Member != "" || s.Returning > 0 {
				found = append(found, s)
			}
		}
	}
	return found
}

// describeRestriction names the group's first member that may take no ordinary record now, and the group of the prime
// suspect that is the cause.
func (iso *Isolation) describeRestriction(t *topicState, g *group, s *remote.Suspects) {
	for _, name := range slices.Sorted(maps.Keys(g.byName)) {
		// others is the time from which the member may take ordinary records again.
		if at := iso.takeTimes(t, g.byName[name]); at.others > iso.call.now {
			s.Member = name
			s.PrimeTopic = iso.suspectGroups[at.primeGroup].name
			s.PrimeGroup = at.primeGroup.name
			return
		}
	}
}

// shownReturning is how many returning records of a group get a problem each.
const shownReturning = 10

// describeReturning counts the records that keep returning, and lists the first positions.
func (v GroupView) describeReturning(s *remote.Suspects) {
	g := v.group
	pending := v.Pending()
	if g.keys == nil { // it reads no block for other records, so that damage elsewhere cannot fail the call
		var partitions uint64
		for i, p := range g.deliveries.progress {
			if keepsReturning(&p.retries) || keepsReturning(&p.redeliveryRetries) {
				partitions |= base.Bit(i)
			}
		}
		pending = v.pendingIn(partitions &^ g.quarantined)
	}
	var all []base.Position
	for p := range pending {
		if p.KeepsReturning {
			all = append(all, base.Position{Partition: p.Partition, Offset: p.Offset})
		}
	}
	slices.SortFunc(all, comparePositions)
	s.Returning = len(all)
	for _, at := range all[:min(len(all), shownReturning)] {
		s.FirstReturning = append(s.FirstReturning, remote.RecordName{Partition: at.Partition, Offset: at.Offset})
	}
}
