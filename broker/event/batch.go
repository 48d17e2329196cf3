package event

import (
	"errors"
	"slices"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// A Message is one item of [Broker.PublishMany].
type Message struct {
	Partition int    // from 0
	Payload   string // as for [Broker.Publish]
}

// A Position identifies a record within its topic.
type Position struct {
	Partition int   // from 0
	Offset    int64 // in its partition, from 0
}

// PublishMany publishes up to [MaxBatch] messages in one atomic call. It returns
// what [Broker.Publish] would return for each: an offset or [Full]. If one
// message is invalid, it fails and publishes none.
func (b *Broker) PublishMany(topic string, messages []Message) ([]int64, error) {
	return b.AppendPublishMany(nil, topic, messages)
}

// AppendPublishMany is [Broker.PublishMany], but appends the results to dst. If it
// fails, it returns dst unchanged.
func (b *Broker) AppendPublishMany(dst []int64, topic string, messages []Message) ([]int64, error) {
	t, err := b.topics.find(topic)
	if err != nil {
		return dst, err
	}
	if err := broker.CheckCount("messages", len(messages), MaxBatch); err != nil {
		return dst, err
	}
	if b.remote != nil {
		offsets, err := ask[[]int64](b.remote, call{Op: "publish_many", Topic: topic, Messages: onHeap(messages)})
		return append(dst, offsets...), err
	}
	for i := range messages {
		if err := b.checkMessage(t, &messages[i]); err != nil {
			return dst, batchError(err, "messages", "message", i)
		}
	}
	dst = slices.Grow(dst, len(messages))
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range messages {
		dst = append(dst, t.append(messages[i].Partition, entry{text: messages[i].Payload}))
	}
	return dst, nil
}

func (b *Broker) checkMessage(t *topicState, m *Message) error {
	if err := t.checkPartition(m.Partition); err != nil {
		return err
	}
	return b.limits.CheckPayload(m.Payload)
}

// AckMany acknowledges up to [MaxBatch] records in one atomic call. It returns
// what [Broker.Ack] would return for each. If one position is invalid, it fails
// and acknowledges none.
func (b *Broker) AckMany(topic, group, member string, positions []Position) ([]bool, error) {
	return b.AppendAckMany(nil, topic, group, member, positions)
}

// AppendAckMany is [Broker.AckMany], but appends the results to dst. If it
// fails, it returns dst unchanged.
func (b *Broker) AppendAckMany(dst []bool, topic, group, member string, positions []Position) ([]bool, error) {
	c, err := b.consumer(topic, group, member)
	if err != nil {
		return dst, err
	}
	if err := broker.CheckCount("positions", len(positions), MaxBatch); err != nil {
		return dst, err
	}
	if b.remote != nil {
		acked, err := ask[[]bool](b.remote, call{Op: "ack_many", Topic: topic, Group: group, Member: member, Positions: onHeap(positions)})
		return append(dst, acked...), err
	}
	t := c.topic.state
	for i, p := range positions {
		if err := t.checkPosition(p.Partition, p.Offset); err != nil {
			return dst, batchError(err, "positions", "position", i)
		}
	}
	acked := slices.Grow(dst, len(positions))
	t.mu.Lock()
	m := t.find(&c)
	for _, p := range positions {
		acked = append(acked, m != nil && t.settle(m, p.Partition, p.Offset, true))
	}
	if m != nil {
		t.finish(m.group)
	}
	t.mu.Unlock()
	if err := c.checkMissing(m); err != nil {
		return dst, err
	}
	return acked, nil
}

// batchError adds the index of the invalid item to the error of a check.
func batchError(err error, argument, element string, index int) error {
	var refused *broker.ArgumentError
	errors.As(err, &refused) // checks return no other type
	return &broker.ArgumentError{Argument: argument,
		Reason: refused.Argument + " of " + element + " " + strconv.Itoa(index) + ": " + refused.Reason}
}
