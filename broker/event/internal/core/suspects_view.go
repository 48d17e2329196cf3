package core

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Suspects returns the groups that suspects hold up, sorted by their topics and names (EX-56).
func (r *Replicated) Suspects() (found []remote.Suspects) {
	if !r.mayHaveSuspects() {
		return nil
	}
	for _, t := range r.Broker.topics.sorted() {
		for _, g := range t.groupList.sorted() {
			s := remote.Suspects{Topic: t.name, Group: g.name, Records: g.countSuspects()}
			for _, name := range slices.Sorted(maps.Keys(g.byName)) {
				if at := t.takeTimes(g.byName[name]); at.others > r.Broker.callTime() {
					s.Member = name
					s.PrimeTopic = r.suspectGroups[at.heldBy].name
					s.PrimeGroup = at.heldBy.name
					break
				}
			}
			if s.Records > 0 || s.Member != "" {
				found = append(found, s)
			}
		}
	}
	return found
}
