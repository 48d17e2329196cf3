package message

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// poll, ack and nack.
var deliveries = []fault{
	{
		What:   "poll skips a delivery in flight.",
		Breaks: "MB-05",
		Around: faults.Before(func(m *model.Message, c call) {
			if g := groupOf(m, c); g != nil && g.InFlight && g.Offset+1 < int64(len(m.Topics[c.Text("topic")].Log)) {
				*g = correct.Acked(*g)
			}
		}, "poll"),
	}, {
		What:   "A second poll of a delivery returns attempt 1.",
		Breaks: "MB-05",
		Around: func(m *model.Message) perform {
			return func(c call) (any, error) {
				g := groupOf(m, c)
				again := c.Op == "poll" && g != nil && g.InFlight
				result, err := faults.Do(m, c)
				if again && err == nil {
					result.(map[string]any)["attempt"] = int64(1)
				}
				return result, err
			}
		},
	}, {
		What:   "poll starts again after the last message.",
		Breaks: "MB-04",
		Around: faults.Before(func(m *model.Message, c call) {
			if g := groupOf(m, c); g != nil && g.Offset == int64(len(m.Topics[c.Text("topic")].Log)) {
				g.Offset = 0
			}
		}, "poll"),
	}, {
		What:   "A poll without a message counts as an attempt.",
		Breaks: "MB-04",
		Around: after(func(_ *model.Message, g *group, _ call, result any) any {
			if result == nil {
				g.Attempts++
			}
			return result
		}, "poll"),
	}, {
		What:   "ack and nack refuse attempts above the limit.",
		Around: faults.Refuses(func(m *model.Message, c call) bool { return c.Number("attempt") > m.MaxAttempts }, "ack", "nack"),
	},
	{What: "nack refuses an unknown group.", Around: faults.Refuses(isAbsentGroup, "nack")},
	{What: "ack accepts earlier attempts.", Breaks: "MB-06", Rules: acking(isEarlierAttempt)},
	{What: "nack accepts earlier attempts.", Breaks: "MB-07", Rules: nacking(isEarlierAttempt)},
	{What: "nack works twice.", Breaks: "MB-07", Rules: nacking(isKnown)},
	{
		What:   "ack accepts earlier offsets.",
		Breaks: "MB-06",
		Rules: acking(func(g group, offset, attempt int64) bool {
			return g.InFlight && g.Attempts == attempt && offset <= g.Offset
		}),
	}, {
		What:   "nack ignores the offset.",
		Breaks: "MB-07",
		Rules:  nacking(func(g group, _, attempt int64) bool { return g.InFlight && g.Attempts == attempt }),
	}, {
		What:   "ack delivers the next message without a poll.",
		Breaks: "MB-06",
		Around: after(func(m *model.Message, g *group, c call, result any) any {
			if result == true && g.Offset < int64(len(m.Topics[c.Text("topic")].Log)) {
				*g = correct.Polled(*g)
			}
			return result
		}, "ack"),
	}, {
		What:   "nack starts the next attempt without a poll.",
		Breaks: "MB-07",
		Rules: func(r *rules) {
			r.Nacked = func(g group) group {
				g.Attempts++
				return g
			}
		},
	}, {
		What:   "nack moves the group back to the first message.",
		Breaks: "MB-07",
		Rules: func(r *rules) {
			r.Nacked = func(g group) group {
				g.Offset = 0
				return correct.Nacked(g)
			}
		},
	}, {
		What:   "ack moves all groups of the topic.",
		Breaks: "MB-09",
		Around: inOtherGroups("ack", func(mine, other *group) { *other = group{Offset: mine.Offset} }),
	}, {
		What:   "nack counts in all groups that are at the same message.",
		Breaks: "MB-09",
		Around: inOtherGroups("nack", func(mine, other *group) {
			if mine.Offset == other.Offset {
				other.Attempts = mine.Attempts
			}
		}),
	}, {
		What:   "ack accepts later attempts.",
		Breaks: "MB-06",
		Rules: acking(func(g group, offset, attempt int64) bool {
			return g.InFlight && g.Offset == offset && attempt >= g.Attempts
		}),
	}, {
		What:   "ack compares offsets by identity, which works up to 256 in Python.",
		Breaks: "MB-06",
		Rules:  acking(func(g group, offset, attempt int64) bool { return correct.MayAck(g, offset, attempt) && offset <= 256 }),
	},
}

func acking(may func(g group, offset, attempt int64) bool) func(*rules) {
	return func(r *rules) { r.MayAck = may }
}

func nacking(may func(g group, offset, attempt int64) bool) func(*rules) {
	return func(r *rules) { r.MayNack = may }
}

func isEarlierAttempt(g group, offset, attempt int64) bool {
	return g.InFlight && g.Offset == offset && attempt <= g.Attempts
}

// isKnown does not ask whether the attempt is still in flight.
func isKnown(g group, offset, attempt int64) bool { return g.Offset == offset && g.Attempts == attempt }

// inOtherGroups changes the other groups of a topic after a call that returned true.
func inOtherGroups(op string, change func(mine, other *group)) func(*model.Message) perform {
	return after(func(m *model.Message, mine *group, c call, result any) any {
		for _, other := range m.Topics[c.Text("topic")].Groups {
			if result == true && other != mine {
				change(mine, other)
			}
		}
		return result
	}, op)
}
