package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// Reject is for operators; a handler returns [ErrReject]. It makes a dead letter of one record that the group is
// retrying or running, and reports whether there was such a record at this position. It touches no other record. The
// dead letter keeps the reason of the record's last failure. If a handler has the record, its context ends, its result
// has no effect, and a new worker takes its place.
//
// Reject fails like [Broker.RetryRecordNow], and with [broker.ErrFull] if the partition's dead letters are full.
func (b *Broker) Reject(topic, group string, partition int, offset int64) (bool, error) {
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Partition: partition, Offset: offset}
		return client.Ask[bool](b.remote, protocol.Reject, call)
	}
	return b.local.Reject(topic, group, partition, offset)
}

// RejectID is [Broker.Reject] for the record with this ID. It validates the ID like [Broker.Cancel].
func (b *Broker) RejectID(topic, group, id string) (bool, error) {
	if b.remote != nil {
		return client.Ask[bool](b.remote, protocol.RejectID, protocol.Call{Topic: topic, Group: group, ID: id})
	}
	return b.local.RejectID(topic, group, id)
}
