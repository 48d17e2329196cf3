package event

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// freedIDs has the faults of forget, latest, cancel_keeping_id and the ids of redeliveries.
var freedIDs = []fault{
	{
		What:  "A dead letter loses its id when it enters a window.",
		Rules: remembersIn(changesGroups(removeLettersFromWindows)),
	}, {
		What: "A dead letter that is offered again takes the id from a later record.",
		Rules: func(r *rules) {
			r.Remembers = func(t *topic, id string) (receipt, bool) {
				if letter, found := t.Redelivered(id); found {
					return letter, true
				}
				return correct.Remembers(t, id)
			}
		},
	}, {
		What: "Of several dead letters with one id, the one that was offered again first has it.",
		Rules: remembersIn(func(t *topic) {
			for _, name := range slices.Sorted(maps.Keys(t.Groups)) {
				for _, letter := range t.Groups[name].Again {
					_, isRecent := t.RecentIDs[letter.ID]
					if _, isKept := t.Kept(letter.ID); !isKept && !isRecent && !letter.Forgotten {
						t.RecentIDs[letter.ID] = receipt{Partition: letter.Partition, Offset: letter.Offset}
					}
				}
			}
		}),
	}, {
		What: "A dead letter whose id was forgotten does not keep it after redeliver.",
		Around: func(e *model.Event) perform {
			forgotten := map[string]bool{}
			return func(c call) (any, error) {
				forgotten[c.Text("id")] = forgotten[c.Text("id")] || c.Op == "forget"
				result, err := faults.Do(e, c)
				if g := placeOf(e, c).group; g != nil && c.Op == "redeliver" {
					for i, letter := range g.Again {
						g.Again[i].Forgotten = forgotten[letter.ID]
					}
				}
				return result, err
			}
		},
	}, {
		What: "A record in a window keeps an id that is forgotten.",
		Around: afterInTopic(func(t *topic, _ call) {
			for _, g := range t.Groups {
				for _, window := range g.Windows {
					for i := range window {
						window[i].Forgotten = false
					}
				}
			}
		}, "forget", true),
	}, {
		What: "forget cancels a delayed record.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				result, err := faults.Do(e, c)
				if err != nil && c.Op == "forget" {
					return faults.Do(e, c.As("cancel"))
				}
				return result, err
			}
		},
	}, {
		What: "A send with latest that fails has freed the id.",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if options, _ := c.Args["options"].(map[string]any); options["latest"] == true {
				_, _ = e.Call("forget", []any{c.Args["topic"], options["id"]})
			}
		}, "send"),
	}, {
		What: "cancel_keeping_id keeps the id in a topic without an id window.",
		Around: afterInTopic(func(t *topic, c call) {
			if t.IDWindow == 0 {
				t.RecentIDs[c.Text("id")] = receipt{Offset: model.Delayed}
			}
		}, "cancel_keeping_id", true),
	},
}

// endedDelays has the faults of end_delay and end_delays.
var endedDelays = []fault{
	{
		What: "end_delay makes all records due.",
		Around: faults.After(func(e *model.Event, c call, ended any) any {
			if ended == true {
				_, _ = faults.Do(e, c.As("end_delays"))
			}
			return ended
		}, "end_delay"),
	}, {
		What:   "end_delay gives the record's new sequence to the next record, too.",
		Around: afterInTopic(func(t *topic, _ call) { t.Sequence-- }, "end_delay", true),
	}, {
		What: "end_delays counts the records that are due already.",
		Around: faults.After(func(e *model.Event, c call, _ any) any {
			status, _ := faults.Do(e, c.As("inspect"))
			return status.(map[string]any)["delayed"]
		}, "end_delays"),
	}, {
		What: "end_delays goes through the records by partition, and not by the time at which they are due.",
		Around: faults.Before(func(e *model.Event, c call) {
			if t := placeOf(e, c).topic; t != nil {
				due := model.Now
				for _, log := range t.Partitions {
					for i := range log.Delayed {
						if due++; log.Delayed[i].Due > model.Now {
							log.Delayed[i].Due = due
						}
					}
				}
			}
		}, "end_delays"),
	},
}

// changesGroups lets a change of a copied topic replace its groups. The copy of a group shares its lists.
func changesGroups(change func(*group)) func(*topic) {
	return func(t *topic) {
		t.Groups = maps.Clone(t.Groups)
		for name, g := range t.Groups {
			t.Groups[name] = new(*g)
			change(t.Groups[name])
		}
	}
}

func removeLettersFromWindows(g *group) {
	g.Windows = slices.Clone(g.Windows)
	for p, window := range g.Windows {
		g.Windows[p] = slices.DeleteFunc(slices.Clone(window), func(e model.EventEntry) bool { return e.Again })
	}
}

// afterInTopic changes the topic after each call of the operation that has this result.
func afterInTopic(change func(*topic, call), op string, result any) func(*model.Event) perform {
	return faults.After(func(e *model.Event, c call, got any) any {
		if got == result {
			change(placeOf(e, c).topic, c)
		}
		return got
	}, op)
}
