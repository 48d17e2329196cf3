package event

import (
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// next_at, dead letters, rules, reasons, seek and delete_topic.
var workers = []fault{
	{
		What: "A late settlement ends the partition's next delivery.",
		Rules: func(r *rules) {
			r.MaySettle = func(c cursor, member string, delivery int64) bool {
				return c.Holder() == member && c.Delivery >= delivery
			}
		},
	}, {
		What: "next_at always begins with partition 0.",
		Rules: func(r *rules) {
			r.Take = func(t *topic, g *group, member string, limit, now int64) []int {
				forgetful := *g
				forgetful.First = nil
				return correct.Take(t, &forgetful, member, limit, now)
			}
		},
	}, {
		What: "Heads in a back-off count for the limit of a window.",
		Rules: func(r *rules) {
			r.Heads = func(w model.EventWindow) int64 { return correct.Heads(w) + w.Count(model.EventEntry.HasBackoff) }
		},
	}, {
		What: "Dead letters that are held back count for the limit of a window.",
		Rules: func(r *rules) {
			r.Heads = func(w model.EventWindow) int64 {
				return max(correct.Heads(w), w.Count(func(e model.EventEntry) bool { return e.Again }))
			}
		},
	}, {
		What:  "A dead letter that is offered again stays behind the head of its key.",
		Rules: func(r *rules) { r.GivesWay = func(model.EventEntry) bool { return false } },
	}, {
		What:  "In a full broker, a record in a window makes its partition full.",
		Rules: func(r *rules) { r.Margin = func(int64) int64 { return 0 } },
	}, {
		What:  "In a full broker, windows leave room up to a seventh of max_bytes.",
		Rules: func(r *rules) { r.Margin = func(maxBytes int64) int64 { return maxBytes / 7 } },
	}, {
		What: "Dead letters that are offered again need no room.",
		Rules: func(r *rules) {
			r.HasRoom = func(e *model.Event, g *group, partition int) bool {
				listed := *g
				listed.Again = nil
				return correct.HasRoom(e, &listed, partition)
			}
		},
	}, {
		What: "Dead letters that are offered again do not count towards max_bytes.",
		Rules: func(r *rules) {
			r.Stored = func(e *model.Event) int64 {
				listed := e.Copy().(*model.Event)
				for _, t := range listed.Topics {
					for _, g := range t.Groups {
						g.Again = nil
					}
				}
				return correct.Stored(listed)
			}
		},
	}, {
		What: "ack accepts a dead letter that is in flight.",
		Rules: func(r *rules) {
			r.MayAck = func(c cursor, member string, offset int64) bool {
				if c.InFlight == model.LetterInFlight {
					c.InFlight = c.Committed
				}
				return correct.MayAck(c, member, offset)
			}
		},
	}, {
		What: "poll takes a record while a dead letter of its partition is in flight.",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				free := *g
				free.Cursors = slices.Clone(g.Cursors)
				for p := range free.Cursors {
					if free.Cursors[p].InFlight == model.LetterInFlight {
						free.Cursors[p].InFlight = model.NoDelivery
					}
				}
				return correct.Reserve(t, &free, member, limit)
			}
		},
	}, {
		What: "After the deletion of a topic, deliveries are numbered from 1 again.",
		Around: faults.After(func(e *model.Event, _ call, result any) any {
			e.Deliveries = 0
			return result
		}, "delete_topic"),
	}, {
		What: "A record that has had more attempts than the rules allow never becomes a dead letter.",
		Rules: func(r *rules) {
			r.IsLast = func(m model.MemberRules, attempt int64) bool { return attempt == m.MaxAttempts }
		},
	}, {
		What: "The back-off doubles without a limit.",
		Rules: func(r *rules) {
			r.BackoffAfter = func(m model.MemberRules, attempt int64) int64 { return m.Backoff << (attempt - 1) }
		},
	}, {
		What: "A back-off is never longer than ten seconds.",
		Rules: func(r *rules) {
			r.BackoffAfter = func(m model.MemberRules, attempt int64) int64 { return min(correct.BackoffAfter(m, attempt), 10_000) }
		},
	}, {
		What: "Jitter depends only on the length of the back-off.",
		Rules: func(r *rules) {
			r.Jittered = func(backoff, _ int64) int64 { return correct.Jittered(backoff, 1) }
		},
	}, {
		What: "A reason is cut before its bytes are validated.",
		Rules: func(r *rules) {
			r.Reason = func(reason string) string { return correct.Reason(reason[:min(len(reason), 512)]) }
		},
	}, {
		What: "Several wrong bytes of a reason become one question mark.",
		Rules: func(r *rules) {
			r.Reason = func(reason string) string { return correct.Reason(strings.ToValidUTF8(reason, "?")) }
		},
	},
}
