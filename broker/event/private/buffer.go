package private

import (
	"context"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/access"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/message"
)

// This file has calls for the buffers of C. room is the size of such a buffer. If need is greater, the call has changed
// nothing. A call with dst appends its results to it, allocates nothing if they fit, and returns it unchanged after an
// error.

// Join is [event.Broker.Join]. room and need count partitions.
func Join(b *event.Broker, topic, group, member string, room int) (partitions []int, need int, err error) {
	return access.Join(b, topic, group, member, room)
}

// JoinConsumer is [Join] for a handle.
func JoinConsumer(c *event.Consumer, room int) (partitions []int, need int, err error) {
	return access.JoinConsumer(c, room)
}

// Poll is [event.Broker.Poll]. room and need count bytes.
func Poll(
	b *event.Broker, dst []event.Record, topic, group, member string, maxRecords, room int,
) (records []event.Record, need int, err error) {
	local, connection := access.HomeOfBroker(b)
	if connection != nil {
		return connection.ConsumerForCall(topic, group, member).Poll(dst, maxRecords, room)
	}
	c, err := local.Consumer(topic, group, member)
	if err != nil {
		return dst, 0, err
	}
	return c.Poll(dst, maxRecords, room)
}

// PollConsumer is [Poll] for a handle.
func PollConsumer(
	c *event.Consumer, dst []event.Record, maxRecords, room int,
) (records []event.Record, need int, err error) {
	local, distant := access.HomeOfConsumer(c)
	if distant != nil {
		return distant.Poll(dst, maxRecords, room)
	}
	return local.Poll(dst, maxRecords, room)
}

// PublishMany is [event.Broker.PublishMany].
func PublishMany(b *event.Broker, dst []int64, topic string, messages []event.Message) ([]int64, error) {
	local, connection := access.HomeOfBroker(b)
	if connection != nil {
		return connection.PublishMany(dst, topic, messages)
	}
	t, err := local.Topic(topic)
	if err != nil {
		return dst, err
	}
	access.NoteSend(b, topic)
	return t.PublishMany(dst, messages)
}

// CheckMessageBytes returns the error of [PublishMany] for a batch that exceeds [event.MaxBatchBytes]. sizeOf returns
// the length of a payload.
func CheckMessageBytes(count int, sizeOf func(index int) int) error {
	return base.CheckMessageBytes(&broker.Limits{MaxPayload: broker.MaxMaxPayload}, count, sizeOf)
}

// AckMany is [event.Broker.AckMany].
func AckMany(b *event.Broker, dst []bool, topic, group, member string, positions []event.Position) ([]bool, error) {
	local, connection := access.HomeOfBroker(b)
	if connection != nil {
		return connection.ConsumerForCall(topic, group, member).AckMany(dst, positions)
	}
	c, err := local.Consumer(topic, group, member)
	if err != nil {
		return dst, err
	}
	return c.AckMany(dst, positions)
}

// A FailureList is the list of [ReadFailures].
type FailureList = base.FailureList

// ReadFailures is [event.Broker.Failures] for a caller that copies the list; see [base.FailureReader].
func ReadFailures(b *event.Broker, topic, group string, read func(FailureList)) error {
	return access.ReadFailures(b, topic, group, read)
}

// NextOptions are the options of [Next].
type NextOptions = base.NextOptions

// Next is [event.Consumer.Next] with options. The end of ctx is no failure: it then returns no records.
func Next(
	ctx context.Context, c *event.Consumer, dst event.Taken, settlements []event.Settlement, maxRecords int,
	o *NextOptions,
) (event.Taken, error) {
	local, distant := access.HomeOfConsumer(c)
	if distant != nil {
		return distant.NextAlone(ctx, dst, settlements, maxRecords, o)
	}
	return local.Next(ctx, dst, settlements, maxRecords, o, &base.Batch{})
}

// MaxRecord returns the largest Size that an [event.ConsumerRecord] of the broker can have.
func MaxRecord(b *event.Broker) int { return base.MaxRecordSize(new(broker.Limits(b.Options()))) }

// MaxRecordOfConsumer is [MaxRecord] for a handle.
func MaxRecordOfConsumer(c *event.Consumer) int {
	local, distant := access.HomeOfConsumer(c)
	if distant != nil {
		return base.MaxRecordSize(&distant.Connection.Limits)
	}
	return local.MaxRecord()
}

var pollMessage = remote.PollMessage.(func(*message.Broker, string, string, int) (message.Delivery, bool, error))

// PollMessage is [message.Broker.Poll]. If the payload has more than room bytes, the message is returned but does not
// count as delivered.
func PollMessage(b *message.Broker, topic, group string, room int) (d message.Delivery, waits bool, err error) {
	return pollMessage(b, topic, group, room)
}
