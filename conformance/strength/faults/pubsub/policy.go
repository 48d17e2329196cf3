package pubsub

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Retention, the policies keep, drop, disconnect and block, and what status tells about them.
var policies = []fault{
	{What: "A topic keeps 999 reasons of disconnection.", Rules: func(r *rules) { r.MostReasons-- }},
	{What: "A topic keeps 1,001 reasons of disconnection.", Rules: func(r *rules) { r.MostReasons++ }},
	{What: "The policy keep cannot be named.", Around: faults.Refuses(func(_ *model.PubSub, c call) bool { return c.Args["policy"] == model.Keep }, "subscribe")},
	{
		What: "The default policy is drop.",
		Hears: func(c *call) {
			if _, given := c.Args["policy"]; !given && c.Op == "subscribe" {
				c.Args["policy"] = model.Drop
			}
		},
	},
	{What: "keep holds nothing for a group.", Rules: keepingIf(func(t *topic, c *cursor) bool { return !slices.Contains(slices.Collect(maps.Values(t.Groups)), c) })},
	{What: "keep holds nothing for a subscription with a filter.", Rules: keepingIf(func(_ *topic, c *cursor) bool { return c.Members[0].Filter == nil })},
	{What: "keep does not hold a message that has failed.", Rules: keepingIf(func(_ *topic, c *cursor) bool { return c.Attempts == 0 })},
	{What: "keep holds nothing after a seek.", Rules: keepingIf(func(_ *topic, c *cursor) bool { return c.Seeks == 0 })},
	{What: "keep holds at most 256 messages.", Rules: keepingIf(func(t *topic, c *cursor) bool { return t.End()-c.Next <= 256 })},
	{What: "A subscription with drop gets the messages that keep holds for another.", Rules: sharingWith(model.Drop)},
	{What: "A subscription with disconnect stays while keep holds its messages for another.", Rules: sharingWith(model.Disconnect)},
	{
		What:  "keep cannot seek to the messages that it holds.",
		Rules: seekingFrom(func(t *topic, _ *cursor) int64 { return correct.Earliest(t) }),
	}, {
		What: "keep cannot seek back to the last messages.",
		Rules: seekingFrom(func(t *topic, c *cursor) int64 {
			if c.Policy == model.Keep && t.Retain > 0 {
				return c.Next
			}
			return correct.Earliest(t)
		}),
	}, {
		What: "keep can seek to the messages that are held for another subscription.",
		Rules: seekingFrom(func(t *topic, c *cursor) int64 {
			if c.Policy == model.Keep {
				return t.FirstHeld()
			}
			return correct.Earliest(t)
		}),
	}, {
		What:  "Every policy can seek to its own position.",
		Rules: seekingFrom(func(t *topic, c *cursor) int64 { return min(c.Next, correct.Earliest(t)) }),
	}, {
		What:  "keep holds the messages of a group without members.",
		Rules: func(r *rules) { r.Resume = func(*model.PubSub, *topic, *cursor) {} },
	}, {
		What:  "A group without members skips its lost messages for a new member with any policy.",
		Rules: resumingAt(func(t *topic, _ *cursor) int64 { return correct.Earliest(t) }),
	}, {
		What: "A new member with keep gets the messages that were held for another subscription.",
		Rules: resumingAt(func(t *topic, c *cursor) int64 {
			if c.Policy == model.Keep {
				return t.FirstHeld()
			}
			return c.Next
		}),
	}, {
		What: "A new member with keep does not count the messages that its group has lost.",
		Rules: func(r *rules) {
			r.Resume = func(p *model.PubSub, t *topic, c *cursor) {
				lost := c.Lost
				correct.Resume(p, t, c)
				c.Lost = lost
			}
		},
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
		What: "A new member with keep counts the message of a running call as lost.",
		Rules: func(r *rules) {
			r.Resume = func(p *model.PubSub, t *topic, c *cursor) {
				c.Running = nil
				correct.Resume(p, t, c)
			}
		},
	}, {
		What: "A second member with keep makes its group skip the messages that it holds.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			correct.Resume(p, topicOf(p, c), subscriptionOf(p, c).Cursor)
			return result
		}, "subscribe"),
	}, {
		What: "drop counts one lost message, even if there are more.",
		Rules: func(r *rules) {
			r.Drop = func(c *cursor, earliest int64) { c.Lost++; c.Next, c.Attempts = earliest, 0 }
		},
	}, {
		What: "drop keeps the number of failed attempts.",
		Rules: func(r *rules) {
			r.Drop = func(c *cursor, earliest int64) { c.Lost += earliest - c.Next; c.Next = earliest }
		},
	}, {
		What: "A drain delivers messages that a handler has pushed out of the topic.",
		Rules: func(r *rules) {
			starts := map[*cursor]bool{}
			r.MayServe = func(c *cursor) bool {
				starts[c] = correct.MayServe(c)
				return starts[c]
			}
			r.Drop = func(c *cursor, earliest int64) {
				if starts[c] {
					correct.Drop(c, earliest)
				}
			}
			r.Waits = func(t *topic, c *cursor) bool {
				starts[c] = false
				return correct.Waits(t, c)
			}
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
	}, {
		What: "status returns 0 failed attempts.",
		Around: faults.After(func(_ *model.PubSub, _ call, result any) any {
			result.(map[string]any)["attempts"] = int64(0)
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

// sharingWith lets subscriptions with this policy read the messages that keep holds for others.
func sharingWith(policy string) func(*rules) {
	return func(r *rules) {
		r.Keeps = func(t *topic, c *cursor) bool {
			return correct.Keeps(t, c) || (c.Policy == policy && c.Next >= t.FirstHeld())
		}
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

// resumingAt replaces the offset to which a group without members skips when it gets a member.
func resumingAt(first func(*topic, *cursor) int64) func(*rules) {
	return func(r *rules) {
		r.Resume = func(_ *model.PubSub, t *topic, c *cursor) {
			if offset := first(t, c); c.Next < offset {
				correct.Drop(c, offset)
			}
		}
	}
}
