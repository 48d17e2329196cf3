package event

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// JoinNew is [Topic.Join] for a name that is not in the group yet; otherwise it fails with
// [broker.ErrInvalidArgument]. The consumer stands only for this member, and never for a later
// member with the same name, so it cannot join again. If JoinNew fails on a cluster, no member remains.
func (t *Topic) JoinNew(group, member string) (*Consumer, error) {
	state, err := t.current()
	if err != nil {
		return nil, err
	}
	if err := t.broker.checkNames(group, member); err != nil { // before they are copied
		return nil, err
	}
	return t.broker.joinNew(context.Background(), state.name, strings.Clone(group), strings.Clone(member))
}

// Clone returns another handle for the same member. Each handle has its own [Consumer.Hurry].
func (c *Consumer) Clone() *Consumer {
	clone := &Consumer{topic: c.topic, group: c.group, member: c.member, fixed: c.fixed}
	if c.link != nil {
		clone.connect()
		clone.link.names = c.link.names
	} else if c.fixed {
		clone.cached = c.cached // never changes, so it needs no lock
	}
	return clone
}

func (b *Broker) joinNew(ctx context.Context, topic, group, member string) (*Consumer, error) {
	c, _, err := b.addMember(ctx, topic, group, member, nil)
	return c, err
}

// addMember adds a new member, which keeps the rules. It returns a fixed consumer, which refers to the given names, and,
// unless rules is nil, what the member owns.
func (b *Broker) addMember(ctx context.Context, topic, group, member string, rules *Rules) (*Consumer, added, error) {
	c := &Consumer{topic: Topic{broker: b}, group: group, member: member, fixed: true}
	if b.remote != nil {
		if rules != nil { // keeps a long text out of the log
			if err := rules.Order.check(); err != nil {
				return nil, added{}, err
			}
		}
		c.topic.state = standIn(topic)
		c.connect()
		joined, err := c.link.addMember(ctx, rules)
		if err != nil {
			return nil, added{}, err
		}
		return c, joined, nil
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return nil, added{}, err
	}
	if err := b.checkNames(group, member); err != nil {
		return nil, added{}, err
	}
	if rules != nil {
		if err := rules.check(); err != nil {
			return nil, added{}, err
		}
		if b.machine.has(handOverLevel) {
			rules.HandOver = cmp.Or(rules.HandOver, defaultHandOver)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.member(group, member) != nil {
		return nil, added{}, &broker.ArgumentError{Argument: "member", Reason: strconv.Quote(member) + " is already in the group " + strconv.Quote(group)}
	}
	if c.cached, err = t.join(group, member, rules); err != nil {
		return nil, added{}, err
	}
	c.topic.state = t
	return c, added{Owned: c.cached.owned, Partitions: len(t.partitions)}, nil
}
