package core

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Suspects returns the groups that suspects hold up, sorted by their topics and names, for the call problems (EX-56).
// Each process runs one suspect at a time. And a prime suspect of any group restricts its process: while it runs or is
// booked, the process's members take no ordinary records (crash_isolation.go).
func (iso *Isolation) Suspects() (found []remote.Suspects) {
	for _, t := range iso.topics.sorted() {
		for _, g := range t.groupList.sorted() {
			s := remote.Suspects{Topic: t.name, Group: g.name, Records: g.countSuspects()}
			// A group without suspects may be restricted, too, because a process has members in many groups.
			if iso.isActive() {
				iso.describeRestriction(t, g, &s)
			}
			if s.Records > 0 || s.Member != "" {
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
