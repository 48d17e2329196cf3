package event

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var pauses = []fault{
	{
		What:   "A group ordered by key ignores a pause.",
		Around: ignoresPause((*group).ByKey),
	}, {
		What:   "A paused group delivers the dead letters that are offered again.",
		Around: ignoresPause(func(g *group) bool { return len(g.Again) > 0 }),
	}, {
		What:   "A paused group ends a hand-over at its deadline.",
		Around: ignoresPause(func(g *group) bool { return g.Cursors[0].Previous != "" }),
	}, {
		What:   "retry_now ends the back-off of a partition that has a record in flight.",
		Around: afterInGroup(func(g *group) { g.Cursors[0].BackoffEnd = 0 }, "retry_now"),
	}, {
		What: "retry_now ends the back-offs of all groups.",
		Around: faults.After(func(e *model.Event, c call, ended any) any {
			for name := range placeOf(e, c).topic.Groups {
				_, _ = faults.Do(e, c.With("group", name))
			}
			return ended
		}, "retry_now"),
	}, {
		What: "retry_record_now ends all back-offs of a group ordered by key.",
		Around: faults.After(func(e *model.Event, c call, ended any) any {
			if ended == true && placeOf(e, c).group.ByKey() {
				_, _ = faults.Do(e, c.As("retry_now"))
			}
			return ended
		}, "retry_record_now"),
	}, {
		What: "retry_record_now does not know the dead letters that are offered again.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				if g := placeOf(e, c).group; g != nil && c.Op == "retry_record_now" {
					again := g.Again
					g.Again = nil
					defer func() { g.Again = again }()
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What: "retry_record_now cuts the offset to 32 bits.",
		Hears: func(c *call) {
			if c.Op == "retry_record_now" {
				c.Args["offset"] = cut32(c.Args["offset"])
			}
		},
	},
}

// ignoresPause performs next_at as if the group were not paused, if when returns true.
func ignoresPause(when func(*group) bool) func(*model.Event) perform {
	return func(e *model.Event) perform {
		return func(c call) (any, error) {
			if g := placeOf(e, c).group; g != nil && g.Paused && c.Op == "next_at" && when(g) {
				g.Paused = false
				defer func() { g.Paused = true }()
			}
			return faults.Do(e, c)
		}
	}
}

// afterInGroup changes the group after each call of the operation, if the group exists.
func afterInGroup(change func(*group), op string) func(*model.Event) perform {
	return faults.After(func(e *model.Event, c call, result any) any {
		if g := placeOf(e, c).group; g != nil {
			change(g)
		}
		return result
	}, op)
}
