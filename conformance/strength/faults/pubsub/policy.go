package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Retention, the policies keep, drop, disconnect and block, and what status tells about them.
var policies = []fault{
	{What: "A topic keeps 999 reasons of disconnection.", Rules: func(r *rules) { r.MostReasons-- }},
	{What: "keep holds nothing for a subscription with a filter.", Rules: keepingIf(func(_ *topic, c *cursor) bool { return c.Members[0].Filter == nil })},
	{What: "keep does not hold a message that has failed.", Rules: keepingIf(func(_ *topic, c *cursor) bool { return c.Attempts == 0 })},
	{What: "keep holds at most 256 messages.", Rules: keepingIf(func(t *topic, c *cursor) bool { return t.End()-c.Next <= 256 })},
	{
		What: "A subscription with disconnect stays while keep holds its messages for another.",
		Rules: func(r *rules) {
			r.Keeps = func(t *topic, c *cursor) bool {
				return correct.Keeps(t, c) || (c.Policy == model.Disconnect && c.Next >= t.FirstHeld())
			}
		},
	}, {
		What:  "keep cannot seek to the messages that it holds.",
		Rules: seekingFrom(func(t *topic, _ *cursor) int64 { return correct.Earliest(t) }),
	}, {
		What: "keep can seek to the messages that are held for another subscription.",
		Rules: seekingFrom(func(t *topic, c *cursor) int64 {
			if c.Policy == model.Keep {
				return t.FirstHeld()
			}
			return correct.Earliest(t)
		}),
	}, {
		What: "A running call moves its group back after a new member with keep has skipped its message.",
		Rules: func(r *rules) {
			r.Resume = func(p *model.PubSub, t *topic, c *cursor) {
				seeks := c.Seeks
				correct.Resume(p, t, c)
				c.Seeks = seeks
			}
		},
	}, {
		What: "A second member with keep makes its group skip the messages that it holds.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			correct.Resume(p, topicOf(p, c), subscriptionOf(p, c).Cursor)
			return result
		}, "subscribe"),
	}, {
		What: "drop keeps the number of failed attempts.",
		Rules: func(r *rules) {
			r.Drop = func(c *cursor, earliest int64) { c.Lost += earliest - c.Next; c.Next = earliest }
		},
	}, {
		What: "block also waits if there is room in the topic.",
		Rules: func(r *rules) {
			r.HoldsUp = func(t *topic) bool {
				return t.Retain > 0 && slices.ContainsFunc(t.Subscriptions, func(s *subscription) bool {
					return s.Cursor.Policy == model.Block && s.Cursor.Next < t.End()
				})
			}
		},
	}, {
		What: "block also waits for groups without members.",
		Rules: func(r *rules) {
			r.HoldsUp = func(t *topic) bool {
				earliest := correct.Earliest(t)
				for _, g := range t.Groups {
					if g.Policy == model.Block && t.Retain > 0 && g.Next <= earliest && t.End()-earliest == t.Retain {
						return true
					}
				}
				return correct.HoldsUp(t)
			}
		},
	}, {
		What: "A subscribe that fails clears the reason of the disconnection.",
		Around: faults.AfterError(func(p *model.PubSub, c call) {
			if t := topicOf(p, c); t != nil {
				t.ClearReason(c.Text("name"))
			}
		}, "subscribe"),
	}, {
		What: "A successful subscribe keeps the reason of the disconnection.",
		Around: func(p *model.PubSub) perform {
			return func(c call) (any, error) {
				t := topicOf(p, c)
				kept := c.Op == "subscribe" && t != nil && slices.Contains(t.Disconnected, c.Text("name"))
				result, err := faults.Do(p, c)
				if kept && err == nil {
					t.Disconnected = append(t.Disconnected, c.Text("name"))
				}
				return result, err
			}
		},
	}, {
		What: "status clears the reason of the disconnection.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if t := topicOf(p, c); t != nil {
				t.ClearReason(c.Text("name"))
			}
			return result
		}, "status"),
	},
}

// keepingIf makes keep act like drop unless the condition holds.
func keepingIf(holds func(*topic, *cursor) bool) func(*rules) {
	return func(r *rules) {
		r.Keeps = func(t *topic, c *cursor) bool { return correct.Keeps(t, c) && holds(t, c) }
	}
}

// seekingFrom replaces the first offset that seek accepts.
func seekingFrom(first func(*topic, *cursor) int64) func(*rules) {
	return func(r *rules) {
		r.SeekTo = func(_ *model.PubSub, t *topic, c *cursor) model.Range {
			return model.Range{Min: first(t, c), Max: t.End()}
		}
	}
}
