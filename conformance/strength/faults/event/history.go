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
		What: "A history with only a duration has no room for a replay.",
		Rules: func(r *rules) {
			r.HistoryHasRoom = func(t *topic) bool { return t.Retention.MaxBytes > 0 && correct.HistoryHasRoom(t) }
		},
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
		What:  "The history drops nothing while a group needs its oldest record.",
		Rules: dropsIn(func(t *topic) { t.Entered = t.Entered[:min(1, len(t.Entered))] }),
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
	}, {
		What:  "seek_to takes a start in the future for the end.",
		Hears: takesFutureForEnd("seek_to"),
	}, {
		What:  "create_group_at takes a start in the future for the end.",
		Hears: takesFutureForEnd("create_group_at"),
	},
}

func takesFutureForEnd(op string) func(*call) {
	return func(c *call) {
		if start, _ := c.Args["start"].(int64); c.Op == op && model.IsFuture(start) {
			*c = c.With("start", model.End)
		}
	}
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
