package event

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var arrivals = []fault{
	{
		What:  "A delayed record arrives when it is sent.",
		Rules: startsAmong(func(r *model.EventRecord) { r.Due = 0 }),
	}, {
		What: "A delayed record arrives when it is due, even if its time is later.",
		Rules: startsAmong(func(r *model.EventRecord) {
			if r.Due > 0 {
				r.Time = 0
			}
		}),
	}, {
		What:  "A record without attributes arrives at the time 0.",
		Rules: startsAmong(func(r *model.EventRecord) { r.Attributes = "{}" }),
	}, {
		What:  "A start does not look at the records of a window.",
		Rules: func(r *rules) { r.AsksFor = func(int64, model.EventRecord) bool { return false } },
	},
}

var unsettledRecords = []fault{
	{
		What: "A history without limits keeps any surplus.",
		Rules: func(r *rules) {
			r.KeepsForNewGroup = func(_ *model.Event, t *topic, p int) bool {
				return t.Partitions[p].Unsettled == len(t.Partitions[p].History)
			}
		},
	}, {
		What: "A record stays unsettled only while a window has it.",
		Rules: func(r *rules) {
			r.StaysUnsettled = func(t *topic, p int, offset int64) bool {
				return correct.StaysUnsettled(withGroups(t, (*group).ByKey), p, offset)
			}
		},
	}, {
		What: "A record stays unsettled when the last group is deleted.",
		Rules: func(r *rules) {
			r.StaysUnsettled = func(t *topic, p int, offset int64) bool {
				return len(t.Groups) == 0 || correct.StaysUnsettled(t, p, offset)
			}
		},
	}, {
		What: "Only the group with the most records left counts.",
		Rules: func(r *rules) {
			r.Exempt = func(t *topic, p int) (most int) {
				for _, one := range t.Groups {
					most = max(most, correct.Exempt(withGroups(t, func(g *group) bool { return g == one }), p))
				}
				return most
			}
		},
	},
}

var replays = []fault{
	{
		What: "A group that is exactly the capacity before the end replays.",
		Rules: func(r *rules) {
			r.BeginsReplay = func(e *model.Event, t *topic, p int, offset int64) bool {
				smaller := *e
				smaller.Capacity--
				return correct.BeginsReplay(&smaller, t, p, offset)
			}
		},
	}, {
		What: "A group replays although the history has no limit.",
		Rules: func(r *rules) {
			r.BeginsReplay = func(e *model.Event, t *topic, p int, offset int64) bool {
				return correct.BeginsReplay(e, withMoreBytes(t), p, offset)
			}
		},
	}, {
		What: "A pause ends a replay.",
		Around: faults.After(func(e *model.Event, c call, changed any) any {
			cursors := placeOf(e, c).group.Cursors
			for p := range cursors {
				cursors[p].Replays = false
			}
			return changed
		}, "pause"),
	}, {
		What: "The history gives way to a record within the capacity.",
		Rules: func(r *rules) {
			r.CrowdsReplay = func(_ *model.Event, t *topic, p int) bool { return correct.CrowdsReplay(&model.Event{}, t, p) }
		},
	},
}

// startsAmong looks for a start among changed copies of the records.
func startsAmong(change func(*model.EventRecord)) func(*rules) {
	return func(r *rules) {
		r.StartOffset = func(l *log, start int64) int64 {
			records := l.Log()
			for i := range records {
				change(&records[i])
			}
			return correct.StartOffset(&log{Retained: records, Next: l.Next}, start)
		}
	}
}

// withGroups returns a copy of the topic that has only some of its groups.
func withGroups(t *topic, keeps func(*group) bool) *topic {
	changed := *t
	changed.Groups = map[string]*group{}
	for name, g := range t.Groups {
		if keeps(g) {
			changed.Groups[name] = g
		}
	}
	return &changed
}

// withMoreBytes returns a copy of the topic whose history may have one more byte.
func withMoreBytes(t *topic) *topic {
	changed := *t
	changed.Retention.MaxBytes++
	return &changed
}
