package event

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker"
)

// A Consumer is a handle for a member of a group, returned by [Topic.Consumer]
// or [Topic.Join]. Its methods do the same as those of [Broker], but you do not pass
// the names again. You can create it before the member joins, and use it again after
// the member has left.
//
// Any number of goroutines may use it. It must not be copied. The zero Consumer
// behaves as if its broker were closed.
type Consumer struct {
	topic         Topic
	group, member string
	cached        *member         // found by the last call, or nil; guarded by the topic's lock
	fixed         bool            // whether it stands only for the cached member, not for a later one of the same name
	link          *remoteConsumer // see remote
}

// Join adds the member to the group and returns its partitions, like
// [Broker.Join].
func (c *Consumer) Join() ([]int, error) {
	partitions, _, err := c.JoinWithin(MaxPartitions)
	return partitions, err
}

// JoinWithin is Join with a limited buffer, like [Broker.JoinWithin].
func (c *Consumer) JoinWithin(room int) (partitions []int, need int, err error) {
	if c.fixed {
		return nil, 0, &broker.ArgumentError{Argument: "consumer", Reason: "was made for one new member, and cannot join again"}
	}
	if r := c.remote(); r != nil {
		return r.join(room)
	}
	c, err = c.lookUp()
	if err != nil {
		return nil, 0, err
	}
	if err := c.topic.broker.checkNames(c.group, c.member); err != nil {
		return nil, 0, err
	}
	t := c.topic.state
	if need = len(t.partitions); need > room {
		return nil, need, nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	m, err := t.join(c.group, c.member, nil)
	if err != nil {
		return nil, 0, err
	}
	return indices(m.owned), need, nil
}

// Leave removes the member from the group and reports whether it was a member,
// like [Broker.Leave].
func (c *Consumer) Leave() (bool, error) {
	if r := c.remote(); r != nil {
		return r.leave()
	}
	c, err := c.lookUp()
	if err != nil {
		return false, err
	}
	t := c.topic.state
	t.mu.Lock()
	m := t.find(c)
	if m != nil {
		m.group.leave(m)
	}
	t.mu.Unlock()
	return m != nil, c.checkMissing(m)
}

// Poll returns the next records for the member: at most one from each of its
// partitions, and at most maxRecords, from 1 through 64. See [Broker.Poll].
func (c *Consumer) Poll(maxRecords int) ([]Record, error) { return c.AppendPoll(nil, maxRecords) }

// AppendPoll is Poll, but appends the records to dst, like [Broker.AppendPoll].
func (c *Consumer) AppendPoll(dst []Record, maxRecords int) ([]Record, error) {
	dst, _, err := c.AppendPollWithin(dst, maxRecords, anyRoom)
	return dst, err
}

// AppendPollWithin is AppendPoll with a limited buffer, like
// [Broker.AppendPollWithin].
func (c *Consumer) AppendPollWithin(dst []Record, maxRecords, room int) (records []Record, need int, err error) {
	if c.topic.isStale() {
		if r := c.remote(); r != nil {
			return r.poll(dst, maxRecords, room)
		}
		var err error
		if c, err = c.lookUp(); err != nil {
			return dst, 0, err
		}
	}
	if err := broker.CheckRange("max_records", maxRecords, 1, MaxRecords); err != nil {
		return dst, 0, err
	}
	t := c.topic.state
	t.mu.Lock()
	m := t.find(c)
	if m != nil {
		if t.delays != nil {
			t.publishDue(c.topic.broker.currentTime())
		}
		dst, need = t.reserve(dst, m, maxRecords, room)
	}
	t.mu.Unlock()
	return dst, need, c.checkMissing(m)
}

// Ack acknowledges a record that the member has polled, and reports whether the
// record was in flight, like [Broker.Ack].
func (c *Consumer) Ack(partition int, offset int64) (bool, error) {
	return c.settle(partition, offset, true)
}

// Retry makes the next poll deliver a record again, and reports whether the
// record was in flight, like [Broker.Retry].
func (c *Consumer) Retry(partition int, offset int64) (bool, error) {
	return c.settle(partition, offset, false)
}

func (c *Consumer) settle(partition int, offset int64, commit bool) (bool, error) {
	if c.topic.isStale() {
		if r := c.remote(); r != nil {
			return r.settle(partition, offset, commit)
		}
		var err error
		if c, err = c.lookUp(); err != nil {
			return false, err
		}
	}
	if err := c.topic.state.checkPosition(partition, offset); err != nil {
		return false, err
	}
	t := c.topic.state
	t.mu.Lock()
	m := t.find(c)
	ended := m != nil && t.settle(m, partition, offset, commit)
	if ended {
		t.finish(m.group)
	}
	t.mu.Unlock()
	return ended, c.checkMissing(m)
}

// lookUp returns a consumer with the same names for the topic that now has this name. Frequent
// calls look up the topic only if it is stale.
func (c *Consumer) lookUp() (*Consumer, error) {
	state, err := c.topic.lookUp()
	if state == c.topic.state {
		return c, err
	}
	return &Consumer{topic: Topic{c.topic.broker, state}, group: c.group, member: c.member, fixed: c.fixed}, err
}

// checkMissing validates the names if no member was found. If one was found, the
// names are valid, because only valid names are stored.
func (c *Consumer) checkMissing(m *member) error {
	if m != nil {
		return nil
	}
	return c.topic.broker.checkNames(c.group, c.member)
}

func (b *Broker) checkNames(group, member string) error {
	if err := b.limits.CheckName("group", group); err != nil {
		return err
	}
	return b.limits.CheckName("member", member)
}

// indices returns the partitions of a set in ascending order.
func indices(set uint64) []int {
	list := make([]int, 0, bits.OnesCount64(set))
	for ; set != 0; set &= set - 1 {
		list = append(list, bits.TrailingZeros64(set))
	}
	return list
}
