package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// What happens after a handler or a filter has returned.
var outcomes = []fault{
	{
		What:   "A failed message holds back all subscriptions of the topic.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			r.Waits = func(t *topic, c *cursor) bool {
				for _, s := range t.Subscriptions {
					if s.Cursor != c && s.Cursor.Attempts > 0 && c.Next > s.Cursor.Next {
						return false
					}
				}
				return correct.Waits(t, c)
			}
		},
	}, {
		What:   "A subscription skips a message that its own handler published.",
		Breaks: "PS-05",
		Rules: func(r *rules) {
			before := map[*cursor]int64{}
			r.Waits = func(t *topic, c *cursor) bool { before[c] = t.End(); return correct.Waits(t, c) }
			r.Take = func(d *delivery) {
				correct.Take(d)
				if c := d.Cursor; d.Letter == nil && before[c] < d.Topic.End() {
					c.Next = min(c.Next+1, d.Topic.End())
				}
			}
		},
	}, {
		What: "A message fails if a call inside the handler was refused.",
		Around: func(p *model.PubSub) perform {
			drains, refused := 0, false
			outcome := p.Rules.Outcome
			p.Rules.Outcome = func(ret any) model.PubSubOutcome {
				defer func() { refused = false }()
				if refused {
					return model.Failed
				}
				return outcome(ret)
			}
			return func(c call) (any, error) {
				inside := drains > 0
				if c.Op == "drain" {
					drains++
					defer func() { drains-- }()
				}
				result, err := faults.Do(p, c)
				refused = refused || (inside && err != nil)
				return result, err
			}
		},
	}, {
		What: "An exception of a filter does not count as an attempt.",
		Rules: func(r *rules) {
			r.Miss = func(d *delivery) {
				if d.To.Filter == nil || correct.Filter(d.To.Filter, d.Payload) != model.Failed {
					correct.Miss(d)
				}
			}
		},
	}, {
		What:   "A message is given up at its second failure.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			r.GivesUp = func(d *delivery, limit int64) bool { return correct.GivesUp(d, min(2, limit)) }
		},
	}, {
		What:   "After a failure, the other subscriptions get the message again, too.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			r.Miss = func(d *delivery) {
				correct.Miss(d)
				for _, s := range d.Topic.Subscriptions {
					s.Cursor.Next = min(s.Cursor.Next, d.Offset)
				}
			}
		},
	}, {
		What:   "An exception of a handler ends its subscription.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			thrown := false
			r.Outcome = func(ret any) model.PubSubOutcome {
				thrown = ret == "throw"
				return correct.Outcome(ret)
			}
			r.Miss = func(d *delivery) {
				correct.Miss(d)
				if thrown {
					d.Cursor.Members = nil
				}
			}
		},
	}, {
		What:   "A handler that returns false confirms its message.",
		Breaks: "PS-03",
		Rules:  confirming(false),
	}, {
		What:   "A handler that throws confirms its message.",
		Breaks: "PS-03",
		Rules:  confirming("throw"),
	}, {
		What:   "A handler cannot call create_topic.",
		Breaks: "PS-03",
		Around: faults.Refuses(isInHandler, "create_topic"),
	}, {
		What:   "A handler cannot call subscribe.",
		Breaks: "PS-03",
		Around: faults.Refuses(isInHandler, "subscribe"),
	}, {
		What:   "A handler cannot call unsubscribe.",
		Breaks: "PS-03",
		Around: faults.Refuses(isInHandler, "unsubscribe"),
	}, {
		What:   "A drain also counts failed calls.",
		Breaks: "PS-05",
		Rules:  func(r *rules) { r.Counts = func(*delivery, model.PubSubEnd) bool { return true } },
	},
}

// seek, also inside handlers.
var seeks = []fault{
	{
		What: "A confirmation undoes a seek to the current message inside the handler.",
		Rules: func(r *rules) {
			r.Take = func(d *delivery) {
				correct.Take(d)
				if d.Letter == nil && d.Cursor.Next == d.Offset {
					d.Cursor.Next = d.Offset + 1
				}
			}
		},
	}, {
		What: "A failure undoes a seek inside the handler.",
		Rules: func(r *rules) {
			r.Overruled = func(d *delivery) bool {
				if d.Letter == nil {
					d.Cursor.Next = d.Offset
				}
				return correct.Overruled(d)
			}
		},
	}, {
		What:  "seek keeps the number of failed attempts.",
		Rules: seeking(func(c *cursor, offset int64) { c.Next, c.Seeks = offset, c.Seeks+1 }),
	}, {
		What:  "seek resets the number of lost messages.",
		Rules: seeking(func(c *cursor, offset int64) { correct.Seek(c, offset); c.Lost = 0 }),
	}, {
		What:  "seek forgets dead letters that are to be delivered again.",
		Rules: seeking(func(c *cursor, offset int64) { correct.Seek(c, offset); c.Again = nil }),
	}, {
		What: "A seek to a negative offset fails and moves to the first message.",
		Around: faults.AfterError(func(p *model.PubSub, c call) {
			if n, ok := c.Args["offset"].(int64); ok && n < 0 && !isAbsent(p, c) {
				subscriptionOf(p, c).Cursor.Next = 0
			}
		}, "seek"),
	}, {
		What: "A seek to the current position returns false.",
		Around: func(p *model.PubSub) perform {
			return func(c call) (any, error) {
				s := subscriptionOf(p, c)
				same := c.Op == "seek" && s != nil && s.Cursor.Next == c.Number("offset")
				result, err := faults.Do(p, c)
				if same && err == nil {
					result = false
				}
				return result, err
			}
		},
	}, {
		What: "A seek past the end is refused, even for an unknown subscription.",
		Around: faults.Refuses(func(p *model.PubSub, c call) bool {
			t := topicOf(p, c)
			return t != nil && isAbsent(p, c) && c.Number("offset") > t.End()
		}, "seek"),
	}, {
		What: "A seek of an unknown subscription accepts offsets outside 64 bits.",
		Around: faults.InsteadOfError(false, func(p *model.PubSub, c call) bool {
			_, is64 := c.Args["offset"].(int64)
			return !is64 && isAbsent(p, c)
		}, "seek"),
	}, {
		What:   "seek always moves to the first message.",
		Breaks: "PS-09",
		Rules:  seeking(func(c *cursor, _ int64) { correct.Seek(c, 0) }),
	}, {
		What:   "A failure after a seek loses the message.",
		Breaks: "PS-06",
		Rules: func(r *rules) {
			r.GivesUp = func(d *delivery, limit int64) bool { return d.Seeks > 0 || correct.GivesUp(d, limit) }
		},
	}, {
		What:   "seek stops at the offset where the subscription began.",
		Breaks: "PS-09",
		Around: func(p *model.PubSub) perform {
			starts := map[*cursor]int64{}
			return faults.After(func(p *model.PubSub, c call, result any) any {
				if s := subscriptionOf(p, c); s != nil {
					if c.Op == "subscribe" {
						starts[s.Cursor] = s.Cursor.Next
					}
					s.Cursor.Next = max(s.Cursor.Next, starts[s.Cursor])
				}
				return result
			}, "subscribe", "seek")(p)
		},
	},
}

func seeking(seek func(*cursor, int64)) func(*rules) {
	return func(r *rules) { r.Seek = seek }
}

// confirming makes another result of a handler confirm the message.
func confirming(wrong any) func(*rules) {
	return func(r *rules) {
		r.Outcome = func(ret any) model.PubSubOutcome { return correct.Outcome(ret == true || ret == wrong) }
	}
}

func isInHandler(p *model.PubSub, _ call) bool {
	return slices.ContainsFunc(p.Topics, func(t *topic) bool {
		return slices.ContainsFunc(t.Subscriptions, func(s *subscription) bool { return s.Cursor.Busy })
	})
}
