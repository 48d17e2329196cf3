package message

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var deadLetters = []fault{
	{
		What:   "A second nack adds the dead letter again.",
		Breaks: "MB-08",
		Around: after(func(_ *model.Message, g *group, c call, result any) any {
			if n := len(g.DeadLetters); result == false && n > 0 && g.DeadLetters[n-1].Offset == c.Number("offset") {
				g.DeadLetters = append(g.DeadLetters, g.DeadLetters[n-1])
			}
			return result
		}, "nack"),
	}, {
		What:   "dead_letters returns the newest first.",
		Breaks: "MB-10",
		Around: faults.After(func(_ *model.Message, _ call, result any) any {
			slices.Reverse(result.([]any))
			return result
		}, "dead_letters"),
	}, {
		What:   "The offset of a dead letter is its place in the list.",
		Breaks: "MB-08",
		Around: faults.After(func(_ *model.Message, _ call, result any) any {
			for i, letter := range result.([]any) {
				letter.(map[string]any)["offset"] = int64(i)
			}
			return result
		}, "dead_letters"),
	}, {
		What:   "dead_letters removes the dead letters.",
		Breaks: "MB-10",
		Around: after(func(_ *model.Message, g *group, _ call, result any) any {
			g.DeadLetters = nil
			return result
		}, "dead_letters"),
	}, {
		What:   "dead_letters ends the delivery.",
		Breaks: "MB-10",
		Around: after(func(_ *model.Message, g *group, _ call, result any) any {
			g.InFlight = false
			return result
		}, "dead_letters"),
	}, {
		What:   "dead_letters begins a delivery.",
		Breaks: "MB-10",
		Around: faults.After(func(m *model.Message, c call, result any) any {
			_, _ = m.Call("poll", []any{c.Args["topic"], c.Args["group"]})
			return result
		}, "dead_letters"),
	}, {
		What:   "A message has at most 5 attempts.",
		Breaks: "MB-01",
		Rules: func(r *rules) {
			r.GivesUp = func(g group, limit int64) bool { return correct.GivesUp(g, min(5, limit)) }
		},
	}, {
		What:   "A message is a dead letter only in the first group that gives it up.",
		Breaks: "MB-09",
		Around: inOtherGroups("nack", func(mine, other *group) {
			if n := len(mine.DeadLetters); n > 0 && slices.Contains(other.DeadLetters, mine.DeadLetters[n-1]) {
				mine.DeadLetters = mine.DeadLetters[:n-1]
			}
		}),
	}, {
		What:   "The group moves past a dead letter and the next message.",
		Breaks: "MB-08",
		Rules:  func(r *rules) { r.Parked = func(g group) group { return correct.Parked(correct.Parked(g)) } },
	},
}
