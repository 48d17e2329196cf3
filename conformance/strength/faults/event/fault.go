// Package event defines deliberately faulty models of the event broker, which the cases must
// detect.
package event

import (
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// All has every fault.
var All = breakable.Break(slices.Concat(
	arguments, topics, members, deliveries, batches, handles, workers, handOvers, sends, ids, pauses, histories,
	arrivals, unsettledRecords, replays, freedIDs, endedDelays, rejects, reasons, findings, inspections,
))

// Common has mistakes that a report must show under their own clause.
var Common = breakable.Break([]fault{
	{
		What:   "Names can have 65 characters.",
		Breaks: "EB-20",
		Rules:  func(r *rules) { r.Identifier = regexp.MustCompile(`^[A-Za-z0-9_-]{1,65}$`).MatchString },
	}, {
		What:   "Payloads are trimmed.",
		Breaks: "EB-21",
		Hears:  func(c *call) { c.ChangeText(strings.TrimSpace, "payload") },
	}, {
		What:   "An empty payload is refused.",
		Breaks: "EB-21",
		Around: faults.Refuses(func(_ *model.Event, c call) bool { return c.Args["payload"] == "" }, "publish"),
	}, {
		What:   "A new group starts at the end of the log.",
		Breaks: "EB-07",
		Rules:  func(r *rules) { r.Start = func(l *log) int64 { return l.Next } },
	}, {
		What:   "poll goes through the partitions downwards.",
		Breaks: "EB-12",
		Rules: func(r *rules) {
			r.Reserve = func(t *topic, g *group, member string, limit int64) []int {
				ready := correct.Reserve(t, g, member, int64(len(g.Cursors)))
				slices.Reverse(ready)
				return ready[:min(len(ready), int(limit))]
			}
		},
	}, {
		What:   "create of an existing topic skips the check of the count.",
		Breaks: "EB-02",
		Around: faults.InsteadOfError(false, func(e *model.Event, c call) bool { return placeOf(e, c).topic != nil }, "create"),
	},
})

var (
	breakable = faults.Model[rules, *model.Event]{System: "event", Correct: model.CorrectEventRules, New: model.NewEventWith}
	correct   = model.CorrectEventRules()
)

type (
	fault   = faults.Fault[rules, *model.Event]
	call    = faults.Call
	perform = faults.Perform
	rules   = model.EventRules
	topic   = model.EventTopic
	log     = model.EventPartition
	group   = model.EventGroup
	cursor  = model.EventCursor
)

// A place has the parts of the model that the arguments of a call name. A field is nil if the
// part does not exist.
type place struct {
	topic  *topic
	log    *log
	group  *group
	cursor *cursor
}

func placeOf(e *model.Event, c call) place {
	var at place
	if at.topic = e.Topics[c.Text("topic")]; at.topic == nil {
		return at
	}
	at.group = at.topic.Groups[c.Text("group")]
	p := c.Number("partition")
	if p < 0 || p >= int64(len(at.topic.Partitions)) {
		return at
	}
	at.log = at.topic.Partitions[p]
	if at.group != nil {
		at.cursor = &at.group.Cursors[p]
	}
	return at
}

func isAbsentTopic(e *model.Event, c call) bool {
	return correct.Identifier(c.Text("topic")) && placeOf(e, c).topic == nil
}

func isAbsentGroup(e *model.Event, c call) bool {
	at := placeOf(e, c)
	return at.topic != nil && at.group == nil
}

func isMember(e *model.Event, c call) bool {
	at := placeOf(e, c)
	return at.group != nil && slices.Contains(at.group.Members, c.Text("member"))
}

func isAbsentMember(e *model.Event, c call) bool {
	return placeOf(e, c).group != nil && !isMember(e, c)
}

// makeTopic creates the topic of a call if it does not exist.
func makeTopic(e *model.Event, c call) {
	_, _ = e.Call("create", []any{c.Args["topic"], int64(1)})
}

// makeGroup creates the group of a call, without members, if it does not exist.
func makeGroup(e *model.Event, c call) {
	_, _ = faults.Do(e, c.As("create_group"))
}
