package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Retention, the policies drop, disconnect and block, and what status tells about them.
var policies = []fault{
	{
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
				delete(t.Disconnected, c.Text("name"))
			}
		}, "subscribe"),
	}, {
		What: "A successful subscribe keeps the reason of the disconnection.",
		Around: func(p *model.PubSub) perform {
			return func(c call) (any, error) {
				t := topicOf(p, c)
				kept := c.Op == "subscribe" && t != nil && t.Disconnected[c.Text("name")]
				result, err := faults.Do(p, c)
				if kept {
					t.Disconnected[c.Text("name")] = true
				}
				return result, err
			}
		},
	}, {
		What: "status clears the reason of the disconnection.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if t := topicOf(p, c); t != nil {
				delete(t.Disconnected, c.Text("name"))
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
