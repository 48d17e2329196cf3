package pubsub

import (
	"iter"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// Groups, whose members take turns.
var groups = []fault{
	{
		What: "A failed message goes to the same member again.",
		Rules: rotatingAfter(func(d *delivery, end model.PubSubEnd) bool {
			return correct.Counts(d, end) || end == model.ByParking
		}),
	}, {
		What:  "The member that failed the last attempt also gets the next message.",
		Rules: rotatingAfter(func(_ *delivery, end model.PubSubEnd) bool { return end != model.ByParking }),
	}, {
		What: "A failed message goes to the next member in the same drain.",
		Rules: func(r *rules) {
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool {
				return correct.GoesOn(d, end) || (end == model.ByFailing && len(d.Cursor.Members) > 1)
			}
		},
	}, {
		What: "If a member leaves, the next member loses its turn.",
		Rules: leaving(func(c *cursor, turn int) {
			if n := len(c.Members); n > 0 {
				c.Turn = turn % n
			}
		}),
	}, {
		What:  "A member that leaves takes the dead letters of the group with it.",
		Rules: leaving(func(c *cursor, _ int) { c.Parked = nil }),
	}, {
		What: "A member that subscribes again inside its handler keeps its place in the turns.",
		Rules: func(r *rules) {
			r.Rotate = func(c *cursor, had *subscription) {
				i := slices.IndexFunc(c.Members, func(s *subscription) bool { return s.Name == had.Name })
				if i >= 0 {
					c.Turn = (i + 1) % len(c.Members)
				}
			}
		},
	}, {
		What: "A failure does not count if the member leaves inside its handler.",
		Rules: func(r *rules) {
			r.Miss = func(d *delivery) {
				if isSubscribed(d) {
					correct.Miss(d)
				}
			}
		},
	}, {
		What: "A drain serves a group where its last member subscribed, not its first.",
		Rules: func(r *rules) {
			r.Cursors = func(t *topic) iter.Seq[*cursor] {
				last := func(c *cursor) int { return slices.Index(t.Subscriptions, c.Members[len(c.Members)-1]) }
				return slices.Values(slices.SortedFunc(correct.Cursors(t), func(a, b *cursor) int { return last(a) - last(b) }))
			}
		},
	}, {
		What: "A new member of a disconnected group continues at the old position.",
		Rules: func(r *rules) {
			r.Disconnect = func(t *topic, c *cursor) {
				for name, g := range t.Groups {
					if g == c {
						defer func() { t.Groups[name] = c }()
					}
				}
				correct.Disconnect(t, c)
			}
		},
	}, {
		What: "Only the first member of a group has the reason of the disconnection.",
		Rules: func(r *rules) {
			r.Disconnect = func(t *topic, c *cursor) {
				others := slices.Clone(c.Members[1:])
				correct.Disconnect(t, c)
				for _, s := range others {
					t.ClearReason(s.Name)
				}
			}
		},
	},
}

// rotatingAfter gives the next member its turn only after some deliveries.
func rotatingAfter(when func(d *delivery, end model.PubSubEnd) bool) func(*rules) {
	return func(r *rules) {
		r.Rotate = func(*cursor, *subscription) {}
		r.Counts = func(d *delivery, end model.PubSubEnd) bool {
			if when(d, end) {
				correct.Rotate(d.Cursor, d.To)
			}
			return correct.Counts(d, end)
		}
	}
}

// leaving changes a cursor after a member has left it. turn is the value of Turn before that.
func leaving(change func(c *cursor, turn int)) func(*rules) {
	return func(r *rules) {
		r.Leave = func(c *cursor, s *subscription) {
			turn := c.Turn
			correct.Leave(c, s)
			change(c, turn)
		}
	}
}
