// Package message defines deliberately faulty models of the message broker, which the cases must
// detect.
package message

import (
	"math"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// All has every fault.
var All = faults.Model[rules, *model.Message]{
	System: "message", Correct: model.CorrectMessageRules, New: model.NewMessageWith,
}.Break(slices.Concat(topics, deliveries, deadLetters))

var correct = model.CorrectMessageRules()

type (
	fault   = faults.Fault[rules, *model.Message]
	call    = faults.Call
	perform = faults.Perform
	rules   = model.MessageRules
	group   = model.MessageGroup
)

// groupOf returns the group of a call, or nil.
func groupOf(m *model.Message, c call) *group {
	if topic := m.Topics[c.Text("topic")]; topic != nil {
		return topic.Groups[c.Text("group")]
	}
	return nil
}

func isAbsentGroup(m *model.Message, c call) bool {
	return m.Topics[c.Text("topic")] != nil && groupOf(m, c) == nil
}

// after changes the results of an operation on an existing group.
func after(change func(m *model.Message, g *group, c call, result any) any, op string) func(*model.Message) perform {
	return faults.After(func(m *model.Message, c call, result any) any {
		if g := groupOf(m, c); g != nil {
			return change(m, g, c, result)
		}
		return result
	}, op)
}

// Topics, names, payloads and limits.
var topics = []fault{
	{What: "max_attempts can be at most 1,000.", Rules: func(r *rules) { r.MaxAttempts.Max = 1000 }},
	{What: "The constructor refuses a max_payload of 0.", Rules: func(r *rules) { r.MaxPayload.Min = 1 }},
	{What: "The constructor refuses a max_payload of 1.", Hears: faults.Refuse("max_payload", 1)},
	{What: "The constructor refuses a max_payload of 1 MiB.", Rules: func(r *rules) { r.MaxPayload.Max = 1<<20 - 1 }},
	{What: "Offsets have only 53 bits, as in JavaScript.", Breaks: "MB-11", Rules: func(r *rules) { r.Offset.Max = 1 << 53 }},
	{What: "Payloads are trimmed.", Breaks: "MB-03", Hears: func(c *call) { c.ChangeText(strings.TrimSpace, "payload") }},
	{What: "Names have the event broker's limits.", Rules: func(r *rules) { r.Identifier = model.IsIdentifier }},
	{What: "Without max_payload, a payload has at most 1,024 bytes.", Hears: faults.Default("max_payload", 1024)},
	{
		What:   "Names of 64 bytes are refused.",
		Breaks: "MB-02",
		Rules: func(r *rules) {
			r.Identifier = func(name string) bool { return correct.Identifier(name) && len(name) < 64 }
		},
	}, {
		What: "A poll that fails creates the topic.",
		Around: faults.AfterError(func(m *model.Message, c call) {
			_, _ = m.Call("create_topic", []any{c.Args["topic"]})
		}, "poll"),
	}, {
		What: "A second create_topic deletes the groups.",
		Around: faults.Before(func(m *model.Message, c call) {
			if topic := m.Topics[c.Text("topic")]; topic != nil {
				clear(topic.Groups)
			}
		}, "create_topic"),
	}, {
		What:   "A new group skips messages that all other groups have acknowledged.",
		Breaks: "MB-04",
		Around: faults.Before(func(m *model.Message, c call) {
			if topic := m.Topics[c.Text("topic")]; isAbsentGroup(m, c) && len(topic.Groups) > 0 {
				slowest := int64(math.MaxInt64)
				for _, g := range topic.Groups {
					slowest = min(slowest, g.Offset)
				}
				topic.Groups[c.Text("group")] = &group{Offset: slowest}
			}
		}, "poll"),
	}, {
		What: "A new group starts where the group with this name is in another topic.",
		Around: faults.Before(func(m *model.Message, c call) {
			for _, topic := range m.Topics {
				if other := topic.Groups[c.Text("group")]; other != nil && isAbsentGroup(m, c) {
					mine := m.Topics[c.Text("topic")]
					mine.Groups[c.Text("group")] = &group{Offset: min(other.Offset, int64(len(mine.Log)))}
				}
			}
		}, "poll"),
	}, {
		What:   "Payloads lose their NULs.",
		Breaks: "MB-03",
		Hears: func(c *call) {
			c.ChangeText(func(s string) string { return strings.ReplaceAll(s, "\x00", "") }, "payload")
		},
	}, {
		What:   "The log is full with 1,024 messages.",
		Breaks: "MB-03",
		Around: faults.Refuses(func(m *model.Message, c call) bool {
			topic := m.Topics[c.Text("topic")]
			return topic != nil && len(topic.Log) >= 1024
		}, "publish"),
	},
}
