package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// Pause makes the group deliver no records until [Broker.Resume], and reports whether it was not paused before.
// Running handlers finish, their results count, and the members stay. In a file or a cluster, the pause is stored,
// and holds for all processes.
//
// It fails with [broker.ErrInvalidArgument] if the topic or the group does not exist, and with [broker.ErrClosed]
// after [Broker.Close].
func (b *Broker) Pause(topic, group string) (changed bool, err error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.Pause, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.SetPaused(topic, group, true)
}

// Resume ends the pause of the group, and reports whether it was paused. Waiting workers go on at once. It fails like
// [Broker.Pause].
func (b *Broker) Resume(topic, group string) (changed bool, err error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.Resume, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.SetPaused(topic, group, false)
}

// IsPaused reports whether the group is paused. It reads like [Broker.Inspect], and fails like [Broker.Pause].
func (b *Broker) IsPaused(topic, group string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.IsPaused, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.IsPaused(topic, group)
}

// RetryNow ends the back-offs of the group, and returns their number. The records keep their attempts. It fails like
// [Broker.Pause].
func (b *Broker) RetryNow(topic, group string) (int, error) {
	if b.remote != nil {
		return client.Ask[int](b.remote, protocol.RetryNow, protocol.Call{Topic: topic, Group: group})
	}
	return b.local.RetryNow(topic, group, nil)
}

// RetryRecordNow is [Broker.RetryNow] for one record, and reports whether that had a back-off. It also fails with
// [broker.ErrInvalidArgument] if the partition does not exist, or the offset is negative.
func (b *Broker) RetryRecordNow(topic, group string, partition int, offset int64) (bool, error) {
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Partition: partition, Offset: offset}
		ended, err := client.Ask[int](b.remote, protocol.RetryRecordNow, call)
		return ended > 0, err
	}
	ended, err := b.local.RetryNow(topic, group, &Position{Partition: partition, Offset: offset})
	return ended > 0, err
}
