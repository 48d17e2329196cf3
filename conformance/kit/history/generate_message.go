package history

import (
	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Each of the messageMixes is for finding faults in one aspect.
var messageMixes = [][]weight{
	{{"publish", 2}, {"poll", 4}, {"ack", 2}, {"nack", 6}, {"dead_letters", 2}}, // attempts
	{{"publish", 5}, {"poll", 5}, {"ack", 5}, {"nack", 1}},                      // the log
	{{"publish", 6}, {"poll", 4}, {"ack", 2}, {"create_topic", 4}},              // new topics and groups
}

type messageGenerator struct {
	*model.Message
	*drawer
	groups []string
}

func newMessageGenerator(m *model.Message, d *drawer) *messageGenerator {
	d.drawMix(messageMixes)
	return &messageGenerator{m, d, pick(d, []string{"g"}, []string{"g", "h"})}
}

func (g *messageGenerator) begin(do func(op string, args ...any)) {
	do("create_topic", "t")
	if g.limited {
		do("create_topic", young(1))
	}
	for range g.IntN(3) {
		do("publish", "t", g.payload())
	}
	for _, group := range g.groups {
		do("poll", "t", group)
	}
}

func (g *messageGenerator) hasTopic(name string) bool { return g.Topics[name] != nil }

func (g *messageGenerator) arguments(_ surface.Operation, topic string) map[string]any {
	name := pick(g.drawer, g.groups...)
	group := model.MessageGroup{}
	if t := g.Topics[topic]; t != nil && t.Groups[name] != nil {
		group = *t.Groups[name]
	}
	attempt := max(1, group.Attempts)
	if g.chance(20) {
		attempt = 1 + g.Int64N(g.MaxAttempts)
	}
	return map[string]any{"topic": topic, "group": name, "payload": g.payload(), "offset": g.behind(group.Offset), "attempt": attempt}
}
