package core

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// These look-ups read groups without their topic's lock, so they are only for a replicated broker.

// allGroups yields the groups of all topics, in no order.
func (t *table) allGroups(yield func(*group) bool) {
	for _, topic := range t.all() {
		for _, g := range topic.groups {
			if !yield(g) {
				return
			}
		}
	}
}

// CountNames counts the topics, groups and members.
func (r *Replicated) CountNames() (count int) {
	for _, t := range r.Broker.topics.all() {
		count += 1 + len(t.groupList)
		for _, g := range t.groupList {
			count += len(g.byName)
		}
	}
	return count
}

// findGroup returns the topic and the group. Either is nil if it does not exist.
func (t *table) findGroup(topic, name string) (*topicState, *group) {
	found := t.lookUp(topic)
	if found == nil {
		return nil, nil
	}
	return found, found.groups[name]
}

// findCurrent returns the topic and the group of the member. The group is nil if it does not exist, or if m stands
// for an earlier member than the member that has the name now.
func (t *table) findCurrent(m base.Member) (*topicState, *group) {
	topic, g := t.findGroup(m.Topic, m.Group)
	if !g.isCurrent(&m) {
		return topic, nil
	}
	return topic, g
}

// isCurrent reports whether the group exists, and m stands for no earlier member of this name. g may be nil.
func (g *group) isCurrent(m *base.Member) bool {
	return g != nil && (m.Joined == 0 || m.Joined == g.claims.Members[m.Name].Joined)
}

// findConsumer makes c a consumer for one call, and returns it. It has the member cached if the member exists. If m
// stands for an earlier member, the consumer finds no member.
func (t *table) findConsumer(c *Consumer, m *base.Member) (*Consumer, error) {
	topic, err := t.find(m.Topic)
	if err != nil {
		return nil, err
	}
	g := topic.groups[m.Group]
	*c = Consumer{topic: Topic{topic.broker, topic}, group: m.Group, member: m.Name, pinned: !g.isCurrent(m)}
	if !c.pinned {
		c.cached = g.byName[m.Name]
	}
	return c, nil
}
