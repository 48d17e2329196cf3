package fuzz

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// A pendingPlace is a record that reject can make a dead letter of (EX-54).
type pendingPlace struct {
	place
	id string // "" is none
}

func (p pendingPlace) hasID() bool { return p.id != "" }

func pendingPlaces(e *model.Event) (places []pendingPlace) {
	for _, topic := range slices.Sorted(maps.Keys(e.Topics)) {
		t := e.Topics[topic]
		for _, group := range slices.Sorted(maps.Keys(t.Groups)) {
			for _, r := range t.Groups[group].Pending(t) {
				places = append(places, pendingPlace{place{topic, group, "", r.Partition, r.Offset}, r.ID})
			}
		}
	}
	return places
}

// crowdedPlaces returns the pending records with an id whose group may have no room for another dead letter.
func crowdedPlaces(e *model.Event) []pendingPlace {
	return slices.DeleteFunc(pendingPlaces(e), func(p pendingPlace) bool {
		return !p.hasID() || int64(len(e.Topics[p.topic].Groups[p.group].DeadLetters)) < e.Capacity
	})
}

// drawRejectArguments usually aims reject and reject_id at a pending record, if there is one.
func (d drawer) drawRejectArguments(args arguments, e *model.Event, op string) {
	if (op != "reject" && op != "reject_id") || d.oneIn(8) {
		return
	}
	places := slices.DeleteFunc(pendingPlaces(e), func(p pendingPlace) bool { return op == "reject_id" && !p.hasID() })
	if crowded := crowdedPlaces(e); op == "reject_id" && len(crowded) > 0 {
		places = crowded
	}
	if len(places) > 0 {
		p := pick(d, places...)
		args["topic"], args["group"], args["id"] = p.topic, p.group, p.id
		args["partition"], args["offset"] = int64(p.partition), p.offset
	}
}
