package core

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Suspects returns the groups that suspects or returning records hold up, sorted by their topics and names (EX-56).
func (r *Replicated) Suspects() (found []remote.Suspects) {
	for _, t := range r.Broker.topics.sorted() {
		for _, g := range t.groupList.sorted() {
			s := remote.Suspects{Topic: t.name, Group: g.name, Records: g.countSuspects()}
			if r.mayHaveSuspects() {
				t.describeRestriction(g, &s)
			}
			if r.hasLevel(remote.IncidentLevel) {
				g.describeReturning(t, &s)
			}
			if s.Records > 0 || s.Member != "" || s.Returning > 0 {
				found = append(found, s)
			}
		}
	}
	return found
}

// describeRestriction sets the first member that a prime suspect keeps from records.
func (t *topicState) describeRestriction(g *group, s *remote.Suspects) {
	for _, name := range slices.Sorted(maps.Keys(g.byName)) {
		if at := t.takeTimes(g.byName[name]); at.others > t.broker.callTime() {
			s.Member = name
			s.PrimeTopic = t.replicated.suspectGroups[at.heldBy].name
			s.PrimeGroup = at.heldBy.name
			return
		}
	}
}

// shownReturning is how many returning records of a group get a problem each.
const shownReturning = 10

// describeReturning counts the records that keep returning, and lists the first positions.
func (g *group) describeReturning(t *topicState, s *remote.Suspects) {
	var all []base.Position
	for p := range (GroupView{t, g}).returning {
		all = append(all, base.Position{Partition: p.Partition, Offset: p.Offset})
	}
	slices.SortFunc(all, comparePositions)
	s.Returning = len(all)
	for _, at := range all[:min(len(all), shownReturning)] {
		s.FirstReturning = append(s.FirstReturning, remote.RecordName{Partition: at.Partition, Offset: at.Offset})
	}
}

// returning is [GroupView.Pending] for the records that keep returning. It reads no block for other records, so damage
// elsewhere cannot fail it.
func (v GroupView) returning(yield func(*Pending) bool) {
	g := v.group
	pending := v.Pending()
	if g.keys == nil {
		var partitions uint64
		for i, p := range g.deliveries.progress {
			if keepsReturning(&p.retries) || keepsReturning(&p.redeliveryRetries) {
				partitions |= base.Bit(i)
			}
		}
		pending = v.pendingIn(partitions &^ g.quarantined)
	}
	for p := range pending {
		if p.KeepsReturning && !yield(p) {
			return
		}
	}
}
