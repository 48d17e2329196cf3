package event

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Topics, the room in their partitions, and the groups that read them.
var topics = []fault{
	{What: "A publish that fails creates the topic.", Breaks: "EB-04", Around: faults.AfterError(makeTopic, "publish")},
	{What: "ack creates the group.", Breaks: "EB-06", Around: faults.Before(makeGroup, "ack")},
	{What: "retry creates the group.", Breaks: "EB-06", Around: faults.Before(makeGroup, "retry")},
	{What: "leave creates the group.", Breaks: "EB-06", Around: faults.Before(makeGroup, "leave")},
	{
		What:   "A join with a wrong member creates the group.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			makeGroup(e, c.With("member", "m"))
		}, "join"),
	}, {
		What:   "A second create empties the topic.",
		Breaks: "EB-02",
		Around: func(e *model.Event) perform {
			return func(c call) (any, error) {
				old := placeOf(e, c).topic
				result, err := faults.Do(e, c)
				if result == false && c.Op == "create" {
					e.Topics[c.Text("topic")] = &topic{Partitions: newLogs(len(old.Partitions)), Groups: map[string]*group{}}
				}
				return result, err
			}
		},
	}, {
		What:   "A second create adds partitions.",
		Breaks: "EB-02",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			t := placeOf(e, c).topic
			more := newLogs(max(0, int(c.Number("partition_count"))-len(t.Partitions)))
			t.Partitions = append(t.Partitions, more...)
			for _, g := range t.Groups {
				for range more {
					g.Cursors = append(g.Cursors, cursor{InFlight: model.NoDelivery})
				}
				for p, owner := range correct.Assign(g) {
					g.Cursors[p] = correct.HandOver(g.Cursors[p], owner, nil)
				}
			}
			return result
		}, "create"),
	}, {
		What:   "A broker has at most 32 topics.",
		Around: faults.Refuses(func(e *model.Event, c call) bool { return len(e.Topics) >= 32 && placeOf(e, c).topic == nil }, "create"),
	}, {
		What: "A topic has at most 128 groups.",
		Around: faults.Refuses(func(e *model.Event, c call) bool {
			return isAbsentGroup(e, c) && len(placeOf(e, c).topic.Groups) >= 128
		}, "join"),
	}, {
		What:   "After the first wrap of the ring buffer, poll returns the payload of the oldest record.",
		Breaks: "EB-12",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			for _, record := range result.([]any) {
				fields := record.(map[string]any)
				if fields["offset"].(int64) >= e.Capacity {
					fields["payload"] = placeOf(e, c).topic.Partitions[fields["partition"].(int64)].Retained[0].Payload
				}
			}
			return result
		}, "poll"),
	}, {
		What:   "A new group starts at the same offset in all partitions.",
		Breaks: "EB-07",
		Around: afterFirstJoin(func(at place) {
			for p := range at.group.Cursors {
				at.group.Cursors[p].Committed = at.group.Cursors[0].Committed
			}
		}),
	}, {
		What:   "Only the first 64 groups hold back records.",
		Breaks: "EB-14",
		Rules: func(r *rules) {
			r.Removable = func(t *topic, p int, offset int64) bool {
				names := slices.Sorted(maps.Keys(t.Groups))
				return len(names) > 0 && !slices.ContainsFunc(names[:min(64, len(names))], func(name string) bool {
					return offset >= t.Groups[name].Cursors[p].Committed
				})
			}
		},
	}, {
		What:   "A publish that fails uses an offset.",
		Breaks: "EB-04",
		Around: faults.AfterError(func(e *model.Event, c call) {
			if l := placeOf(e, c).log; l != nil {
				l.Next++
			}
		}, "publish"),
	}, {
		What:   "A partition retains at most 999 records.",
		Breaks: "EB-05",
		Around: faults.Before(func(e *model.Event, _ call) { e.Capacity = min(e.Capacity, 999) }, "publish"),
	}, {
		What:   "A broker with 32 topics refuses a second create.",
		Breaks: "EB-02",
		Around: faults.Refuses(func(e *model.Event, c call) bool {
			return len(e.Topics) == 32 && placeOf(e, c).topic != nil
		}, "create"),
	}, {
		What:   "The limit of 128 groups is for all topics together.",
		Breaks: "EB-06",
		Around: faults.Refuses(func(e *model.Event, c call) bool {
			groups := 0
			for _, t := range e.Topics {
				groups += len(t.Groups)
			}
			return isAbsentGroup(e, c) && groups >= 128
		}, "join"),
	}, {
		What:   "Groups without members hold back no record.",
		Breaks: "EB-14",
		Rules: func(r *rules) {
			r.Removable = func(t *topic, p int, offset int64) bool {
				for _, g := range t.Groups {
					if len(g.Members) > 0 && offset >= g.Cursors[p].Committed {
						return false
					}
				}
				return len(t.Groups) > 0
			}
		},
	}, {
		What:   "Groups are the same if topic, hyphen and group give the same text.",
		Breaks: "EB-06",
		Around: func(e *model.Event) perform {
			groups := map[string]*group{}
			return func(c call) (any, error) {
				key := c.Text("topic") + "-" + c.Text("group")
				if isAbsentGroup(e, c) && groups[key] != nil {
					placeOf(e, c).topic.Groups[c.Text("group")] = groups[key]
				}
				result, err := faults.Do(e, c)
				groups[key] = placeOf(e, c).group
				return result, err
			}
		},
	}, {
		What:   "The capacity is for all partitions of a topic together.",
		Breaks: "EB-05",
		Around: faults.After(func(e *model.Event, c call, result any) any {
			retained := 0
			for _, l := range placeOf(e, c).topic.Partitions {
				retained += len(l.Retained)
			}
			if int64(retained) > e.Capacity {
				return model.Full
			}
			return result
		}, "publish"),
	}, {
		What:   "poll creates the group.",
		Breaks: "EB-06",
		Around: faults.Before(makeGroup, "poll"),
	}, {
		What:   "The first member of an empty group starts at the earliest record.",
		Breaks: "EB-11",
		Rules: func(r *rules) {
			r.HandOver = func(before cursor, owner string, l *log) cursor {
				if before.Owner == "" {
					before.Committed = correct.Start(l)
				}
				return correct.HandOver(before, owner, l)
			}
		},
	}, {
		What:   "A topic without groups removes its oldest record to make room.",
		Breaks: "EB-14",
		Around: faults.Before(func(e *model.Event, c call) {
			if at := placeOf(e, c); at.log != nil && len(at.topic.Groups) == 0 && int64(len(at.log.Retained)) == e.Capacity {
				at.log.Retained = at.log.Retained[1:]
			}
		}, "publish"),
	},
}

func newLogs(n int) []*log {
	logs := make([]*log, n)
	for p := range logs {
		logs[p] = &log{}
	}
	return logs
}

// afterFirstJoin changes a group that a join has created.
func afterFirstJoin(change func(place)) func(*model.Event) perform {
	return func(e *model.Event) perform {
		return func(c call) (any, error) {
			isNew := c.Op == "join" && isAbsentGroup(e, c)
			result, err := faults.Do(e, c)
			if isNew && err == nil {
				change(placeOf(e, c))
			}
			return result, err
		}
	}
}
