package pubsub

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Dead letters, redeliver and discard.
var deadLetters = []fault{
	{What: "The third failure also drops the next message.", Breaks: "PS-06", Rules: givingUpAt(3, func(d *delivery) { d.Cursor.Next = min(d.Cursor.Next+1, d.Topic.End()) })},
	{What: "The tenth failure drops the whole backlog.", Breaks: "PS-06", Rules: givingUpAt(10, func(d *delivery) { d.Cursor.Next = d.Topic.End() })},
	{
		What:  "A subscription has at most 10 dead letters.",
		Rules: parkingIf(func(d *delivery) bool { return len(d.Cursor.Parked) < 10 }),
	}, {
		What: "A message becomes a dead letter only once.",
		Rules: parkingIf(func(d *delivery) bool {
			return !slices.ContainsFunc(d.Cursor.Parked, func(l *letter) bool { return l.Offset == d.Offset })
		}),
	}, {
		What: "Only one of several messages with the same payload becomes a dead letter.",
		Rules: parkingIf(func(d *delivery) bool {
			return !slices.ContainsFunc(d.Cursor.Parked, func(l *letter) bool { return l.Payload == d.Payload && l.Offset != d.Offset })
		}),
	}, {
		What: "dead_letters sorts by offset.",
		Around: faults.After(func(_ *model.PubSub, _ call, result any) any {
			slices.SortStableFunc(result.([]any), func(a, b any) int {
				return int(a.(map[string]any)["offset"].(int64) - b.(map[string]any)["offset"].(int64))
			})
			return result
		}, "dead_letters"),
	}, {
		What: "A dead letter disappears when the topic removes its message.",
		Around: faults.Before(func(p *model.PubSub, c call) {
			if s := subscriptionOf(p, c); s != nil {
				s.Cursor.Parked = slices.DeleteFunc(s.Cursor.Parked, func(l *letter) bool { return l.Offset < correct.Earliest(topicOf(p, c)) })
			}
		}, "dead_letters", "redeliver"),
	},
	{What: "discard refuses an unknown subscription.", Around: faults.Refuses(isAbsent, "discard")},
	{What: "discard also deletes the dead letters that are being offered again.", Rules: discarding(func(c *cursor) { c.Again = nil })},
	{What: "discard resets the failed attempts of the next message.", Rules: discarding(func(c *cursor) { c.Attempts = 0 })},
	{
		What: "discard is done for all subscriptions of the topic.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if t := topicOf(p, c); t != nil {
				for cursor := range correct.Cursors(t) {
					correct.Discard(cursor)
				}
			}
			return result
		}, "discard"),
	},
	{What: "redeliver refuses an unknown subscription.", Around: faults.Refuses(isAbsent, "redeliver")},
	{
		What: "redeliver is done for all subscriptions of the topic.",
		Around: faults.After(func(p *model.PubSub, c call, result any) any {
			if t := topicOf(p, c); t != nil {
				for cursor := range correct.Cursors(t) {
					correct.Redeliver(cursor)
				}
			}
			return result
		}, "redeliver"),
	}, {
		What: "Redelivery is in the order of offsets.",
		Rules: func(r *rules) {
			r.Redeliver = func(c *cursor) int64 {
				slices.SortStableFunc(c.Parked, func(a, b *letter) int { return int(a.Offset - b.Offset) })
				return correct.Redeliver(c)
			}
		},
	}, {
		What: "A second redeliver comes before the first.",
		Rules: func(r *rules) {
			r.Redeliver = func(c *cursor) int64 {
				waiting := c.Again
				c.Again = nil
				n := correct.Redeliver(c)
				c.Again = append(c.Again, waiting...)
				return n
			}
		},
	}, {
		What: "A dead letter that fails again becomes the first of the list.",
		Rules: func(r *rules) {
			r.Park = func(d *delivery) {
				correct.Park(d)
				if c, last := d.Cursor, len(d.Cursor.Parked)-1; d.Letter != nil {
					c.Parked = slices.Insert(c.Parked[:last], 0, c.Parked[last])
				}
			}
		},
	}, {
		What: "After a failed redelivery, the drain continues with the next dead letter.",
		Rules: func(r *rules) {
			r.Miss = func(d *delivery) {
				correct.Miss(d)
				if c := d.Cursor; d.Letter != nil {
					c.Again = append(c.Again[1:], c.Again[0])
				}
			}
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool {
				isFailedRedelivery := end == model.ByFailing && d.Letter != nil
				return correct.GoesOn(d, end) || (isFailedRedelivery && d.Cursor.Again[0].Attempts == 0)
			}
		},
	}, {
		What: "A failed redelivery counts for the next message, too.",
		Rules: func(r *rules) {
			r.Miss = func(d *delivery) {
				correct.Miss(d)
				if d.Letter != nil {
					d.Cursor.Attempts++
				}
			}
		},
	}, {
		What: "A successful redelivery resets the failed attempts of the next message.",
		Rules: func(r *rules) {
			r.Take = func(d *delivery) {
				correct.Take(d)
				if d.Letter != nil {
					d.Cursor.Attempts = 0
				}
			}
		},
	}, {
		What: "Redelivery ignores the filter.",
		Rules: func(r *rules) {
			again := false
			r.Waits = func(t *topic, c *cursor) bool {
				again = len(c.Again) > 0
				return correct.Waits(t, c)
			}
			r.Filter = func(f *model.PubSubFilter, payload string) model.PubSubOutcome {
				if again {
					return model.Confirmed
				}
				return correct.Filter(f, payload)
			}
		},
	}, {
		What: "After a seek inside the handler, a confirmed dead letter is delivered again.",
		Rules: func(r *rules) {
			r.Take = func(d *delivery) {
				if d.Letter == nil || d.Seeks == d.Cursor.Seeks {
					correct.Take(d)
				}
			}
			r.GoesOn = func(d *delivery, end model.PubSubEnd) bool {
				return correct.GoesOn(d, end) && (d.Letter == nil || d.Seeks == d.Cursor.Seeks)
			}
		},
	},
}

// givingUpAt replaces the default limit of attempts. The function runs after each new dead letter.
func givingUpAt(attempt int64, then func(*delivery)) func(*rules) {
	return func(r *rules) {
		r.GivesUp = func(d *delivery, limit int64) bool {
			if limit == model.DefaultMaxAttempts {
				limit = attempt
			}
			return correct.GivesUp(d, limit)
		}
		r.Park = func(d *delivery) {
			correct.Park(d)
			then(d)
		}
	}
}

// discarding makes discard change the cursor in another way, too.
func discarding(also func(*cursor)) func(*rules) {
	return func(r *rules) {
		r.Discard = func(c *cursor) int64 {
			also(c)
			return correct.Discard(c)
		}
	}
}

func parkingIf(may func(*delivery) bool) func(*rules) {
	return func(r *rules) {
		r.Park = func(d *delivery) {
			if may(d) {
				correct.Park(d)
			}
		}
	}
}
