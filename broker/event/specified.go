package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// This file has the eight calls of the specification, in its order: New, Create, Join, Leave, Publish, Poll, Ack and
// Retry. The other files add extensions. Package internal/core has the rules, and its comment says where each one is.

// New is low-level: programs call eventbroker.At, also with "memory:". A broker from New orders a new group
// [ByPartition], because the records of Publish have no key. By default, a payload has at most 1,024 bytes, and a name
// 64 characters.
//
// New returns a broker in memory, without topics. Each partition will hold at most capacityPerPartition records, from 1
// through 1,000, or more with Options.KafkaLimits. It fails with [broker.ErrInvalidArgument] if the capacity or an
// option is out of range.
func New(capacityPerPartition int, options Options) (*Broker, error) {
	b := newEmptyBroker()
	if err := b.local.Init(capacityPerPartition, options); err != nil {
		return nil, err
	}
	return b, nil
}

// Create is low-level: prefer [Broker.CreateWith], which also creates the groups. It adds a topic with partitionCount
// empty partitions, from 1 through 64, and returns true. If the topic exists, it returns false and changes nothing. If
// a topic in a file or a cluster has another number of partitions, the Logger of the connection gets a warning, once.
//
// It fails with [broker.ErrInvalidArgument] if a name is malformed or the
// count is out of range, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Create(topic string, partitionCount int) (bool, error) {
	if b.remote == nil {
		return b.local.Create(topic, partitionCount)
	}
	isNew, warning, err := b.remote.Create(topic, partitionCount)
	b.remote.Log(warning)
	return isNew, err
}

// Join is low-level: it adds the member to the group and returns the partitions that the member now owns, in ascending
// order; the list may be empty. If the group does not exist, Join creates it. A new group starts at the earliest record
// of each partition.
//
// The partitions are divided anew: with n members sorted by name, partition p
// belongs to member p mod n. If a partition changes its owner, its record in
// flight is delivered again, to the new owner, except between the members of
// [Broker.JoinWith], services and loops. Joining again changes nothing.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, a name is malformed or
// the group is ordered [ByKey], and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Join(topic, group, member string) ([]int, error) {
	partitions, _, err := b.join(topic, group, member, MaxPartitions)
	return partitions, err
}

// Leave is low-level: it removes the member from the group, divides the partitions among the remaining members as
// [Broker.Join] does, and returns true. It returns false if the group or the member does not exist. The group keeps its
// progress, even without members.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist or a
// name is malformed, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Leave(topic, group, member string) (bool, error) {
	c, err := b.consumerForCall(topic, group, member)
	if err != nil {
		return false, err
	}
	return c.Leave()
}

// Publish is low-level: it appends the payload to the partition and returns its offset, counted from 0 in each
// partition. If the partition is full, it returns [Full] and appends nothing; there is room again when every group has
// acknowledged the earliest record. To wait for room or to get an error, use [Broker.Send].
//
// It fails with [broker.ErrInvalidArgument] if the topic or the partition does
// not exist, or if the payload is too long, or not valid UTF-8 without
// Options.Binary, and with [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Publish(topic string, partition int, payload string) (int64, error) {
	if b.remote != nil {
		return b.remote.Publish(topic, partition, payload)
	}
	t, err := b.local.Topic(topic)
	if err != nil {
		return 0, err
	}
	b.noteSend(context.Background(), topic)
	return t.Publish(partition, payload)
}

// Poll is low-level: it returns the next records for the member: at most one from each partition that it owns, and at
// most maxRecords, from 1 through 64. Each record is then in flight: its partition delivers nothing more to the group
// until the member calls [Broker.Ack] or [Broker.Retry], or the partition changes its owner.
//
// The result is empty if no record is available, or if the group or the member
// does not exist. Poll does not wait for records.
//
// It fails with [broker.ErrInvalidArgument] if the topic does not exist, a name
// is malformed or maxRecords is out of range, and with [broker.ErrClosed] after
// [Broker.Close].
func (b *Broker) Poll(topic, group, member string, maxRecords int) (records []Record, err error) {
	if b.remote != nil {
		records, _, err = b.remote.ConsumerForCall(topic, group, member).Poll(nil, maxRecords, base.AnyRoom)
		return records, err
	}
	c, err := b.local.Consumer(topic, group, member)
	if err == nil {
		records, _, err = c.Poll(nil, maxRecords, base.AnyRoom)
	}
	return records, err
}

// Ack is low-level: it acknowledges a record that [Broker.Poll] returned to the member, and returns true. The group
// continues with the next record of the partition. A record that every group has acknowledged is deleted. Ack returns
// false and changes nothing if the record is not in flight or if the member does not own the partition.
//
// It fails with [broker.ErrInvalidArgument] if the topic or the partition does
// not exist, a name is malformed or the offset is negative, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Ack(topic, group, member string, partition int, offset int64) (bool, error) {
	return b.settle(topic, group, member, partition, offset, true)
}

// Retry is low-level: it gives back a record that [Broker.Poll] returned to the member, and returns true. The next poll
// delivers the record again. Retry returns false and changes nothing if the record is not in flight or if the member
// does not own the partition.
//
// It fails with [broker.ErrInvalidArgument] if the topic or the partition does
// not exist, a name is malformed or the offset is negative, and with
// [broker.ErrClosed] after [Broker.Close].
func (b *Broker) Retry(topic, group, member string, partition int, offset int64) (bool, error) {
	return b.settle(topic, group, member, partition, offset, false)
}

// settle goes straight to the core, as Poll does, because consumerForCall would slow down frequent calls.
func (b *Broker) settle(topic, group, member string, partition int, offset int64, commit bool) (bool, error) {
	if b.remote != nil {
		return b.remote.ConsumerForCall(topic, group, member).Settle(partition, offset, commit)
	}
	c, err := b.local.Consumer(topic, group, member)
	if err != nil {
		return false, err
	}
	return c.Settle(partition, offset, commit)
}
