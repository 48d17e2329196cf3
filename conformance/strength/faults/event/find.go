package event

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

type fields = map[string]any

var findings = []fault{
	hides("retrying", "dead_letter"),
	hides("dropped", "waiting"),
	{
		What:   "find calls a record handled if seek_to has skipped it.",
		Around: handlesIn("seek_to"),
	}, {
		What:   "A seek back and forth leaves a record handled.",
		Around: aroundInGroup(func(before, after *group, _ any) { after.Handled = before.Handled }, "seek"),
	}, {
		What:   "A group stays late for the records that a seek has given to it.",
		Around: aroundInGroup(func(before, after *group, _ any) { after.Starts = before.Starts }, "seek"),
	}, {
		What: "find calls a corrected record a dead letter when its id window is over.",
		Around: findsIn(changesGroups(func(g *group) {
			g.DeadLetters = slices.Clone(g.DeadLetters)
			for i := range g.DeadLetters {
				g.DeadLetters[i].Outdated = false
			}
		})),
	}, {
		What:   "find does not see the dead letters that wait to be offered again.",
		Around: findsIn(changesGroups(func(g *group) { g.Again = nil })),
	}, {
		What: "find blames a back-off that has ended.",
		Around: waitsFor("backoff", func(_ *group, found fields) bool {
			head, _ := found["head"].(fields)
			return found["waits_for"] == "turn" && head != nil && head["rests_until"] != int64(0)
		}),
	}, {
		What:   "find blames the pause for a record whose handler runs.",
		Around: waitsFor("pause", func(g *group, found fields) bool { return g.Paused && found["state"] == "running" }),
	}, {
		What: "Of several dead letters, find takes the one with the lowest delivery number.",
		Around: findsIn(changesGroups(func(g *group) {
			g.DeadLetters = slices.CompactFunc(slices.Clone(g.DeadLetters), func(a, b model.EventLetter) bool {
				return a.ID == b.ID
			})
		})),
	}, {
		What: "find returns the offset -2 for a record that was delayed and is published.",
		Around: faults.After(func(e *model.Event, c call, found any) any {
			if first, _ := correct.Remembers(placeOf(e, c).topic, c.Text("id")); first.WasDelayed {
				found.(fields)["offset"] = model.Delayed
			}
			return found
		}, "find"),
	}, {
		What: "In a topic without groups, find calls each published record waiting.",
		Around: faults.After(func(e *model.Event, c call, found any) any {
			if len(placeOf(e, c).topic.Groups) == 0 && found.(fields)["offset"].(int64) >= 0 {
				found.(fields)["state"] = "waiting"
			}
			return found
		}, "find"),
	},
}

// hides returns a fault in the order in which the groups decide the state of a record.
func hides(later, earlier string) fault {
	return fault{
		What: "The state " + later + " of one group hides the state " + earlier + " of another.",
		Around: faults.After(func(_ *model.Event, _ call, found any) any {
			for _, g := range found.(fields)["groups"].([]any) {
				if found.(fields)["state"] == earlier && g.(fields)["state"] == later {
					found.(fields)["state"] = later
				}
			}
			return found
		}, "find"),
	}
}

// waitsFor makes find name this cause in the chosen groups.
func waitsFor(cause string, isChosen func(g *group, found fields) bool) func(*model.Event) perform {
	return faults.After(func(e *model.Event, c call, result any) any {
		for _, found := range result.(fields)["groups"].([]any) {
			if found := found.(fields); isChosen(placeOf(e, c).topic.Groups[found["name"].(string)], found) {
				found["waits_for"] = cause
			}
		}
		return result
	}, "find")
}

// handlesIn marks all records as handled by the group after each call of the operation.
func handlesIn(op string) func(*model.Event) perform {
	return faults.After(func(e *model.Event, c call, result any) any {
		if at := placeOf(e, c); at.group != nil {
			for p, log := range at.topic.Partitions {
				for offset := range log.Next {
					at.group.Handled[model.EventPosition{Partition: p, Offset: offset}] = true
				}
			}
		}
		return result
	}, op)
}

// findsIn performs find in a changed copy of the topic.
func findsIn(change func(*topic)) func(*model.Event) perform {
	return func(e *model.Event) perform {
		return func(c call) (any, error) {
			t := placeOf(e, c).topic
			if c.Op != "find" || t == nil {
				return faults.Do(e, c)
			}
			changed := *e
			changed.Topics = maps.Clone(e.Topics)
			changed.Topics[c.Text("topic")] = new(*t)
			change(changed.Topics[c.Text("topic")])
			return faults.Do(&changed, c)
		}
	}
}
