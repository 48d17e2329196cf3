package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var histories = []fault{
	{
		What:  "The duration of a history may be a millisecond too long.",
		Rules: func(r *rules) { r.HistoryDuration.Max++ },
	}, {
		What:  "A history needs max_bytes although the broker has that option.",
		Rules: func(r *rules) { r.NeedsSize = func(*model.Event) bool { return true } },
	}, {
		What: "A history with only a duration has no room for a replay.",
		Rules: func(r *rules) {
			r.HistoryHasRoom = func(t *topic) bool { return t.Retention.MaxBytes > 0 && correct.HistoryHasRoom(t) }
		},
	}, {
		What: "The history counts for the capacity.",
		Rules: func(r *rules) {
			r.IsFull = func(e *model.Event, t *topic, p int) bool {
				return int64(len(t.Partitions[p].Log())) >= e.Capacity
			}
		},
	}, {
		What: "The history makes the broker full.",
		Rules: func(r *rules) {
			r.Stored = func(e *model.Event) int64 { return correct.Stored(e) + e.HistoryBytes() }
		},
	}, {
		What:  "A new group begins in the history.",
		Rules: func(r *rules) { r.Start = func(l *log) int64 { return correct.StartOffset(l, 0) } },
	}, {
		What: "A record of the history keeps its id while it is in a window.",
		Around: afterInGroup(func(g *group) {
			for _, window := range g.Windows {
				for i := range window {
					window[i].Replayed = false
				}
			}
		}, "next_at"),
	}, {
		What:  "The history drops from the lowest partition first.",
		Rules: dropsIn(func(t *topic) { slices.Sort(t.Entered) }),
	}, {
		What: "The history drops records that a group without members needs.",
		Rules: dropsIn(func(t *topic) {
			t.Groups = withGroups(t, func(g *group) bool { return len(g.Members) > 0 }).Groups
		}),
	}, {
		What:  "The history drops nothing while a group needs its oldest record.",
		Rules: dropsIn(func(t *topic) { t.Entered = t.Entered[:min(1, len(t.Entered))] }),
	}, {
		What: "The history drops nothing without groups.",
		Rules: dropsIn(func(t *topic) {
			if len(t.Groups) == 0 {
				t.Entered = nil
			}
		}),
	}, {
		What: "A start stands for the first record with a later time.",
		Rules: func(r *rules) {
			r.StartOffset = func(l *log, start int64) int64 { return correct.StartOffset(l, start+min(start, 1)) }
		},
	}, {
		What: "A start stands for the record after the last one with an earlier time.",
		Rules: func(r *rules) {
			r.StartOffset = func(l *log, start int64) int64 {
				for _, record := range slices.Backward(l.Log()) {
					if record.Time < start {
						return record.Offset + 1
					}
				}
				return correct.StartOffset(l, start)
			}
		},
	}, {
		What: "create_group_at moves a group that exists.",
		Around: faults.After(func(e *model.Event, c call, created any) any {
			_, _ = faults.Do(e, c.As("seek_to"))
			return created
		}, "create_group_at"),
	}, {
		What: "seek_to that would skip the records of a window goes to the end.",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if g := placeOf(e, c).group; g != nil && g.ByKey() {
				_, _ = faults.Do(e, c.With("start", model.End))
			}
		}, "seek_to"),
	},
}

// dropsIn lets the history choose its record in a changed copy of the topic. The copy shares its partitions and groups.
func dropsIn(change func(*topic)) func(*rules) {
	return func(r *rules) {
		r.Droppable = func(t *topic, may func(*topic, int) bool) (int, bool) {
			changed := *t
			changed.Entered = slices.Clone(t.Entered)
			change(&changed)
			return correct.Droppable(&changed, may)
		}
	}
}
