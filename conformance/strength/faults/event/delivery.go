package event

import (
	"maps"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// poll, ack and retry.
var deliveries = []fault{
	{
		What:   "poll starts after the last partition of the previous poll.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			next := map[*group]int{}
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				ready, start := correct.Reserve(t, g, member, 64), next[g]
				behind := func(p int) int { return (p - start + 64) % 64 } // a topic has at most 64 partitions
				slices.SortFunc(ready, func(p, q int) int { return behind(p) - behind(q) })
				ready = ready[:min(len(ready), int(limit))]
				if len(ready) > 0 {
					next[g] = ready[len(ready)-1] + 1
				}
				slices.Sort(ready)
				return ready
			}
		},
	}, {
		What:   "poll returns at most 32 records.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				return correct.Reserve(t, g, member, min(32, limit))
			}
		},
	}, {
		What:   "poll skips partition 32 if partition 0 has a delivery: the set has 32 bits.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				return slices.DeleteFunc(correct.Reserve(t, g, member, limit), func(p int) bool {
					return p >= 32 && g.Cursors[p%32].InFlight != model.NoDelivery
				})
			}
		},
	}, {
		What:   "poll puts more records in flight than it returns.",
		Breaks: "EB-12",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			_, _ = faults.Do(e, c.With("max_records", int64(64)))
			return result
		}, "poll"),
	}, {
		What:   "poll returns the next record of a partition that has a delivery.",
		Breaks: "EB-12",
		Around: faults.Before(func(e *model.Event, c call) {
			at := placeOf(e, c)
			if at.group == nil {
				return
			}
			for p := range at.group.Cursors {
				cursor := &at.group.Cursors[p]
				_, follows := at.topic.Partitions[p].At(cursor.InFlight + 1)
				if cursor.Owner == c.Text("member") && cursor.InFlight != model.NoDelivery && follows {
					cursor.Committed, cursor.InFlight = cursor.InFlight+1, model.NoDelivery
				}
			}
		}, "poll"),
	}, {
		What:   "ack compares members without regard to case.",
		Breaks: "EB-20",
		Rules: func(r *rules) {
			r.MayAck = func(c cursor, member string, offset int64) bool {
				return strings.EqualFold(c.Holder(), member) && c.InFlight == offset
			}
		},
	}, {
		What:   "ack accepts every offset up to the delivery.",
		Breaks: "EB-13",
		Rules:  func(r *rules) { r.MayAck = upToTheDelivery },
	}, {
		What:   "retry accepts every offset up to the delivery.",
		Breaks: "EB-13",
		Rules:  func(r *rules) { r.MayRetry = upToTheDelivery },
	}, {
		What:   "ack also accepts the offset after the delivery, as in Kafka.",
		Breaks: "EB-13",
		Rules: func(r *rules) {
			r.MayAck = func(c cursor, member string, offset int64) bool {
				return c.Holder() == member && c.InFlight != model.NoDelivery && (offset == c.InFlight || offset == c.InFlight+1)
			}
		},
	}, {
		What:   "ack accepts the next record without a poll.",
		Breaks: "EB-13",
		Around: faults.Before(func(e *model.Event, c call) {
			at := placeOf(e, c)
			if at.cursor == nil || at.cursor.Owner != c.Text("member") || c.Number("offset") != at.cursor.Committed {
				return
			}
			if _, waiting := at.log.At(at.cursor.Committed); waiting {
				at.cursor.InFlight = at.cursor.Committed
			}
		}, "ack"),
	}, {
		What:   "A second ack returns true.",
		Breaks: "EB-13",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			at := placeOf(e, c)
			isOwner := at.cursor != nil && at.cursor.Owner == c.Text("member")
			return result == true || (isOwner && c.Number("offset") < at.cursor.Committed)
		}, "ack"),
	}, {
		What:   "An ack of a wrong offset ends the delivery.",
		Breaks: "EB-13",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			if at := placeOf(e, c); at.cursor != nil && at.cursor.Owner == c.Text("member") {
				at.cursor.InFlight = model.NoDelivery
			}
			return result
		}, "ack"),
	}, {
		What:   "retry returns true without a delivery.",
		Breaks: "EB-13",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			at := placeOf(e, c)
			isOwner := at.cursor != nil && at.cursor.Owner == c.Text("member")
			return result == true || (isOwner && at.cursor.InFlight == model.NoDelivery)
		}, "retry"),
	}, {
		What:   "retry moves the group back to the earliest record.",
		Breaks: "EB-13",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			if at := placeOf(e, c); result == true {
				at.cursor.Committed = correct.Start(at.log)
			}
			return result
		}, "retry"),
	}, {
		What:   "The 100th retry skips the record.",
		Breaks: "EB-13",
		Around: func(e *model.Event) perform {
			retries := map[*cursor]int{}
			return faults.After(func(e *model.Event, c call, result any) any {
				if cursor := placeOf(e, c).cursor; result == true {
					if retries[cursor]++; retries[cursor]%100 == 0 {
						cursor.Committed++
					}
				}
				return result
			}, "retry")(e)
		},
	}, {
		What:   "retry also accepts the offset after the delivery.",
		Breaks: "EB-13",
		Rules: func(r *rules) {
			r.MayRetry = func(c cursor, member string, offset int64) bool {
				return correct.MayRetry(c, member, offset) || (offset > 0 && correct.MayRetry(c, member, offset-1))
			}
		},
	}, {
		What:   "retry finds no delivery above partition 31: the set has 32 bits.",
		Breaks: "EB-13",
		Around: faults.After(func(_ *model.Event, c call, result any) any {
			return result == true && c.Number("partition") < 32
		}, "retry"),
	}, {
		What:   "Each member of the group can retry a delivery.",
		Breaks: "EB-13",
		Around: faults.Before(func(e *model.Event, c call) {
			if cursor := placeOf(e, c).cursor; cursor != nil && isMember(e, c) && cursor.InFlight == c.Number("offset") {
				c.Args["member"] = cursor.Owner
			}
		}, "retry"),
	}, {
		What:   "An ack by another member of the group ends the delivery.",
		Breaks: "EB-13",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			if cursor := placeOf(e, c).cursor; cursor != nil && isMember(e, c) && cursor.Owner != c.Text("member") {
				cursor.InFlight = model.NoDelivery
			}
			return result
		}, "ack"),
	}, {
		What:   "poll also takes records from the partitions of other members.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				all := *g
				all.Cursors = slices.Clone(g.Cursors)
				for p := range all.Cursors {
					if slices.Contains(g.Members, member) {
						all.Cursors[p].Owner = member
					}
				}
				return correct.Reserve(t, &all, member, limit)
			}
		},
	}, {
		What:   "Partitions without an available record count towards the limit of poll.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				return slices.DeleteFunc(correct.Reserve(t, g, member, limit), func(p int) bool {
					return len(g.Members) == 1 && int64(p) >= limit
				})
			}
		},
	}, {
		What:   "Every record has the name of the first topic.",
		Breaks: "EB-16",
		Around: faults.After(func(e *model.Event, _ call, result any) any {
			for _, record := range result.([]any) {
				record.(map[string]any)["topic"] = slices.Min(slices.Collect(maps.Keys(e.Topics)))
			}
			return result
		}, "poll"),
	}, {
		What:   "poll returns its own records, which the caller overwrites.",
		Breaks: "EB-16",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			for _, record := range result.([]any) {
				fields := record.(map[string]any)
				retained := placeOf(e, c).topic.Partitions[fields["partition"].(int64)].Retained
				if i := slices.IndexFunc(retained, func(r model.EventRecord) bool { return r.Offset == fields["offset"] }); i >= 0 {
					retained[i].Payload = "overwritten"
				}
			}
			return result
		}, "poll"),
	},
}

func upToTheDelivery(c cursor, member string, offset int64) bool {
	return c.Holder() == member && c.InFlight != model.NoDelivery && offset <= c.InFlight
}
