package pubsub

import (
	"math"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

// Options, names and payloads.
var options = []fault{
	{What: "The constructor refuses the largest max_attempts.", Rules: func(r *rules) { r.MaxAttempts.Max-- }},
	{What: "The constructor refuses a max_payload of 0.", Rules: func(r *rules) { r.MaxPayload.Min = 1 }},
	{What: "The constructor refuses a max_payload of 1.", Hears: faults.Refuse("max_payload", 1)},
	{What: "The constructor refuses a max_payload of 1 MiB.", Rules: func(r *rules) { r.MaxPayload.Max-- }},
	{What: "The constructor refuses workers of 0.", Rules: func(r *rules) { r.Workers.Min = 1 }},
	{What: "A pool cannot have one worker.", Hears: faults.Refuse("workers", 1)},
	{What: "The constructor refuses the largest block_timeout.", Rules: func(r *rules) { r.Timeout.Max-- }},
	{What: "A pool can have 1,025 workers and more.", Rules: func(r *rules) { r.Workers.Max = math.MaxInt32 }},
	{What: "create_topic refuses a retain of 0.", Rules: func(r *rules) { r.Retain.Min = 1 }},
	{What: "create_topic refuses the largest retain.", Rules: func(r *rules) { r.Retain.Max-- }},
	{What: "A member of a group can have a filter.", Rules: func(r *rules) { r.FilterInGroup = true }},
	{What: "Topics are found without regard to case.", Breaks: "PS-01", Hears: func(c *call) { c.ChangeText(strings.ToLower, "topic") }},
	{What: "Subscriptions are found without regard to case.", Breaks: "PS-02", Hears: func(c *call) { c.ChangeText(strings.ToLower, "name") }},
	{What: "Groups are found without regard to case.", Hears: func(c *call) { c.ChangeText(strings.ToLower, "group") }},
	{What: "The option dispatcher ignores case.", Hears: func(c *call) { c.ChangeText(strings.ToLower, "dispatcher") }},
	{What: "The option policy ignores case.", Hears: func(c *call) { c.ChangeText(strings.ToLower, "policy") }},
	{What: "Payloads are trimmed.", Breaks: "PS-03", Hears: func(c *call) { c.ChangeText(strings.TrimSpace, "payload") }},
	{What: "Names have the event broker's limits.", Rules: func(r *rules) { r.Identifier = model.IsIdentifier }},
	{
		What:   "Names of 64 bytes are refused.",
		Breaks: "PS-01",
		Rules: func(r *rules) {
			r.Identifier = func(name string) bool { return correct.Identifier(name) && len(name) < 64 }
		},
	}, {
		What:  "Without max_attempts, a message has 5 attempts.",
		Hears: faults.Default("max_attempts", 5),
	}, {
		What:  "An empty dispatcher is the default.",
		Hears: inNew(func(c *call) { deleteIf(c, "dispatcher", "") }),
	}, {
		What: "The number of workers is ignored without a pool.",
		Hears: inNew(func(c *call) {
			if c.Args["dispatcher"] != "pool" {
				delete(c.Args, "workers")
			}
		}),
	}, {
		What: "A publish to an unknown topic does not validate the payload.",
		Around: faults.InsteadOfError(model.Absent, func(p *model.PubSub, c call) bool {
			return topicOf(p, c) == nil && correct.Identifier(c.Text("topic"))
		}, "publish"),
	}, {
		What:   "Payloads lose their NULs.",
		Breaks: "PS-03",
		Hears: func(c *call) {
			c.ChangeText(func(s string) string { return strings.ReplaceAll(s, "\x00", "") }, "payload")
		},
	},
}

func inNew(change func(*call)) func(*call) {
	return func(c *call) {
		if c.Op == faults.New {
			change(c)
		}
	}
}

func deleteIf(c *call, option string, value any) {
	if c.Args[option] == value {
		delete(c.Args, option)
	}
}
