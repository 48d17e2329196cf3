package blame

import "github.com/eventbroker/eventbroker/conformance/kit/model"

// inMessage adds the situations of a valid call, from the state before it.
func (c *call) inMessage(m *model.Message, before past) {
	topic := m.Topics[c.text("topic")]
	if topic == nil || c.Call.Op == "create_topic" {
		c.is(true, "MB-02", "")
		return
	}
	group := topic.Groups[c.text("group")]
	if group != nil {
		for _, other := range topic.Groups {
			c.is(other != group, "MB-09", "another group")
			c.is(other != group && len(other.DeadLetters) > 0, "MB-09", "another group's dead letters")
		}
	}
	switch c.Call.Op {
	case "publish":
		c.is(true, "MB-03", "")
		c.is(len(topic.Log) > 100, "MB-03", "a long log")
	case "poll":
		c.inDelivery(topic, group)
	case "ack":
		c.is(true, "MB-06", "")
		c.is(c.Returns == true, "MB-06", "true")
		c.is(c.Returns == false, "MB-06", "false")
		c.is(c.Returns == true && c.number("attempt") > 1, "MB-06", "after a failure")
		c.is(group != nil && !group.InFlight && group.Attempts > 0, "MB-07", "between attempts")
	case "nack":
		isLast := c.Returns == true && c.number("attempt") == m.MaxAttempts
		c.is(true, "MB-07", "")
		c.is(c.Returns == true && !isLast, "MB-07", "true")
		c.is(c.Returns == false, "MB-07", "false")
		c.is(group != nil && !group.InFlight && group.Attempts > 0, "MB-07", "between attempts")
		c.is(isLast, "MB-08", "")
	case "dead_letters":
		letters, _ := c.Returns.([]any)
		c.is(true, "MB-10", "")
		c.is(len(letters) > 1, "MB-10", "several")
		c.is(len(letters) > 0 && before.use("dead letters", c.text("group")) != "", "MB-10", "again")
		c.is(len(letters) > 0, "MB-08", "a dead letter")
	}
}

func (c *call) inDelivery(topic *model.MessageTopic, group *model.MessageGroup) {
	if group != nil && group.InFlight {
		c.is(true, "MB-05", "")
		return
	}
	c.is(true, "MB-04", "")
	c.is(c.Returns == nil, "MB-04", "the end")
	c.is(c.Returns != nil, "MB-04", "a delivery")
	c.is(group == nil && len(topic.Log) > 0, "MB-04", "a late group")
	c.is(group == nil && len(topic.Groups) > 0, "MB-09", "a second group")
	c.is(group != nil && group.Attempts > 0, "MB-07", "the next attempt")
}
