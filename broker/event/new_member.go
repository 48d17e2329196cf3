package event

// mutation: cases have no fixed consumers
import (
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
	return t.broker.joinNew(context.Background(), state.name, group, member)
}

// Clone returns another handle for the same member. Each handle has its own [Consumer.Hurry].
func (c *Consumer) Clone() *Consumer {
	clone := &Consumer{topic: c.topic, group: c.group, member: c.member, fixed: c.fixed}
	if c.link != nil {
		clone.link = clone.remote()
		clone.link.names = c.link.names
	} else if c.fixed {
		clone.cached = c.cached // never changes, so it needs no lock
	}
	return clone
}

func (b *Broker) joinNew(ctx context.Context, topic, group, member string) (*Consumer, error) {
	if b.remote != nil {
		c := &Consumer{topic: Topic{b, standIn(topic)}, group: strings.Clone(group), member: strings.Clone(member), fixed: true}
		c.link = c.remote()
		if err := c.link.joinNew(ctx); err != nil {
			return nil, err
		}
		return c, nil
	}
	handle, err := b.Topic(topic)
	if err != nil {
		return nil, err
	}
	c, err := handle.Consumer(group, member)
	if err != nil {
		return nil, err
	}
	t := c.topic.state
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.find(c) != nil {
		return nil, &broker.ArgumentError{Argument: "member", Reason: strconv.Quote(c.member) + " is already in the group " + strconv.Quote(c.group)}
	}
	t.join(c.group, c.member)
	c.cached, c.fixed = t.member(c.group, c.member), true
	return c, nil
}
