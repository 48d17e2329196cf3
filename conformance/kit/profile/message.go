package profile

import "github.com/eventbroker/eventbroker/conformance/kit/model"

// message follows a message broker. Its specification has one log, and names no invalid argument. So in the core,
// create_topic is called once, and only gives that log a name.
type message struct {
	topic  string // "" before create_topic
	groups names  // that have polled
}

func newMessage(args []any) (state, Profile) {
	m := &message{groups: names{}}
	if _, err := model.NewMessage(args, nil); err != nil {
		return m, Strict
	}
	return m, Core
}

func (m *message) try(c call, _ Selection) Profile {
	switch {
	case !c.isOrdinary():
		return Strict
	case c.Name == "create_topic" && m.topic == "":
		m.topic = c.text("topic")
	case c.Name == "create_topic", c.text("topic") != m.topic:
		return Strict
	case c.Name == "poll":
		m.groups[c.text("group")] = true
	case c.Takes("group") && !m.groups[c.text("group")]:
		return Strict
	}
	return Core
}
