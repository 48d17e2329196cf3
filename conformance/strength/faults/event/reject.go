package event

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var rejects = []fault{
	{
		What: "reject leaves the back-off of the partition.",
		Around: aroundReject(func(before, after *group) {
			for p := range after.Cursors {
				after.Cursors[p].BackoffEnd = before.Cursors[p].BackoffEnd
			}
		}),
	}, {
		What: "reject ends the back-offs of all records of a group ordered by key.",
		Around: aroundReject(func(_, after *group) {
			for _, window := range after.Windows {
				for i := range window {
					window[i].BackoffEnd = 0
				}
			}
		}),
	}, {
		What: "reject also ends the delivery of another record of the partition.",
		Around: aroundReject(func(before, after *group) {
			if !after.ByKey() && len(after.Again) < len(before.Again) {
				after.Cursors[0].InFlight, after.Cursors[0].Delivery, after.Cursors[0].Since = model.NoDelivery, 0, 0
			}
		}),
	}, {
		What:   "reject counts no failed attempt for a record in flight.",
		Around: aroundReject(func(before, after *group) { after.Counters = before.Counters }),
	}, {
		What: "reject keeps the member of a hand-over for the next record.",
		Around: aroundReject(func(before, after *group) {
			for p := range after.Cursors {
				after.Cursors[p].Previous = before.Cursors[p].Previous
			}
		}),
	}, {
		What: "reject returns false if there is no room for the dead letter.",
		Around: faults.InsteadOfError(false, func(e *model.Event, c call) bool {
			at := placeOf(e, c)
			return at.cursor != nil && c.Number("offset") >= 0
		}, "reject"),
	}, {
		What: "reject cuts the offset to 32 bits.",
		Hears: func(c *call) {
			if c.Op == "reject" {
				c.Args["offset"] = cut32(c.Args["offset"])
			}
		},
	},
}

// reasons has the faults of the reason in pending.
var reasons = []fault{
	{
		What:   "The operation retry leaves the earlier reason.",
		Around: keepsReasonIn("retry"),
	}, {
		What: "A change of the owner ends the reason.",
		Rules: func(r *rules) {
			r.HandOver = func(c cursor, owner string, log *log) cursor {
				if owner != c.Owner {
					c.Reason = ""
				}
				return correct.HandOver(c, owner, log)
			}
		},
	},
}

// aroundReject changes the group after each reject or reject_id that has made a dead letter.
func aroundReject(change func(before, after *group)) func(*model.Event) perform {
	return aroundInGroup(func(before, after *group, result any) {
		if result == true {
			change(before, after)
		}
	}, "reject", "reject_id")
}

func keepsReasonIn(op string) func(*model.Event) perform {
	return aroundInGroup(func(before, after *group, _ any) {
		for p := range after.Cursors {
			after.Cursors[p].Reason = before.Cursors[p].Reason
		}
	}, op)
}

// aroundInGroup changes the group after each call of the operations, if the group exists.
func aroundInGroup(change func(before, after *group, result any), ops ...string) func(*model.Event) perform {
	return func(e *model.Event) perform {
		return func(c call) (any, error) {
			if !slices.Contains(ops, c.Op) || placeOf(e, c).group == nil {
				return faults.Do(e, c)
			}
			before := placeOf(e.Copy().(*model.Event), c).group
			result, err := faults.Do(e, c)
			change(before, placeOf(e, c).group, result)
			return result, err
		}
	}
}
