package event

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// inspections has the faults in the result of inspect.
var inspections = []fault{
	{
		What: "by_bytes also counts the partitions that are full.",
		Around: faults.After(func(e *model.Event, _ call, status any) any {
			if blocked := status.(fields)["blocked"].(fields); e.IsFull() {
				blocked["by_bytes"] = blocked["by_bytes"].(int64) + status.(fields)["full"].(int64)
			}
			return status
		}, "inspect"),
	}, {
		What: "history_cut_at stays when the history drops a record for its own limit.",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				if t := placeOf(e, c).topic; t != nil && t.IsCut {
					defer func() { t.IsCut = true }()
				}
				return faults.Do(e, c)
			}
		},
	}, {
		What:   "redeliveries leaves out the dead letters in windows.",
		Around: inGroupStatus(func(g *group, status fields) { status["redeliveries"] = int64(len(g.Again)) }),
	}, {
		What:   "waiting_since counts a delayed record from its send.",
		Around: inGroupStatus(func(_ *group, status fields) { status["waiting_since"] = status["oldest"] }),
	}, {
		What:   "paused_since is missing in a paused group.",
		Around: inGroupStatus(func(_ *group, status fields) { status["paused_since"] = int64(0) }),
	}, {
		What:   "A group is replaying until it has acknowledged the retained records, too.",
		Around: inGroupStatus(func(g *group, status fields) { status["replaying"] = g.Cursors[0].Replays }),
	},
}

// inGroupStatus changes each group in the result of inspect.
func inGroupStatus(change func(*group, fields)) func(*model.Event) perform {
	return faults.After(func(e *model.Event, c call, status any) any {
		for _, g := range status.(fields)["groups"].([]any) {
			change(placeOf(e, c).topic.Groups[g.(fields)["name"].(string)], g.(fields))
		}
		return status
	}, "inspect")
}
