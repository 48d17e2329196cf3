package fuzz

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

func isPaused(g *model.EventGroup) bool { return g.Paused }

func hasBackoffs(g *model.EventGroup) bool { return len(backoffsOf(g)) > 0 }

// backoffsOf returns the partition and the offset of each record that a back-off may belong to (EX-43).
func backoffsOf(g *model.EventGroup) (places []place) {
	for p, cursor := range g.Cursors {
		if cursor.BackoffEnd > 0 {
			places = append(places, place{partition: p, offset: cursor.Committed})
		}
	}
	for _, letter := range g.Again {
		if g.Cursors[letter.Partition].BackoffEnd > 0 {
			places = append(places, place{partition: letter.Partition, offset: letter.Offset})
		}
	}
	for p, window := range g.Windows {
		for _, entry := range window {
			if entry.BackoffEnd > 0 {
				places = append(places, place{partition: p, offset: entry.Offset})
			}
		}
	}
	return places
}

// toBackoff aims a call at a record that backs off, if there is one.
func (d drawer) toBackoff(p *place, e *model.Event) {
	var places []place
	for _, topic := range topicsWith(e, hasBackoffs) {
		groups := e.Topics[topic].Groups
		for _, group := range slices.Sorted(maps.Keys(groups)) {
			for _, at := range backoffsOf(groups[group]) {
				places = append(places, place{topic, group, p.member, at.partition, at.offset})
			}
		}
	}
	if len(places) > 0 {
		*p = pick(d, places...)
	}
}
