package fuzz

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

func isPaused(g *model.EventGroup) bool { return g.Paused }

func hasRests(g *model.EventGroup) bool { return len(restsOf(g)) > 0 }

// restsOf returns the partition and the offset of each record that a rest may belong to (EX-43).
func restsOf(g *model.EventGroup) (places []place) {
	for p, cursor := range g.Cursors {
		if cursor.Rest > 0 {
			places = append(places, place{partition: p, offset: cursor.Committed})
		}
	}
	for _, letter := range g.Again {
		if g.Cursors[letter.Partition].Rest > 0 {
			places = append(places, place{partition: letter.Partition, offset: letter.Offset})
		}
	}
	for p, window := range g.Windows {
		for _, entry := range window {
			if entry.Rest > 0 {
				places = append(places, place{partition: p, offset: entry.Offset})
			}
		}
	}
	return places
}

// toRest aims a call at a record that rests, if there is one.
func (d drawer) toRest(p *place, e *model.Event) {
	var places []place
	for _, topic := range topicsWith(e, hasRests) {
		groups := e.Topics[topic].Groups
		for _, group := range slices.Sorted(maps.Keys(groups)) {
			for _, rest := range restsOf(groups[group]) {
				places = append(places, place{topic, group, p.member, rest.partition, rest.offset})
			}
		}
	}
	if len(places) > 0 {
		*p = pick(d, places...)
	}
}
