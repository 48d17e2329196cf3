package profile

import "github.com/eventbroker/eventbroker/conformance/kit/model"

// mostAttempts is the largest max_attempts in the core, because a broker may limit it.
const mostAttempts = 10

// message follows a message broker. Its specification has one log, and names no invalid argument. So in the core,
// create_topic is called once, and only gives that log a name.
type message struct {
	topic       string // "" before create_topic
	maxAttempts int64
	groups      names // that have polled
}

func newMessage(args []any) (state, Profile) {
	m := &message{groups: names{}}
	broker, err := model.NewMessage(args, nil)
	if err != nil || broker.MaxAttempts > mostAttempts {
		return m, Strict
	}
	m.maxAttempts = broker.MaxAttempts
	return m, Core
}

func (m *message) try(c call, _ Profile) Profile {
	attempt, _ := c.arg("attempt").(int64)
	switch {
	case !c.isOrdinary(), c.arg("payload") == "", attempt > m.maxAttempts: // a broker may validate these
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
