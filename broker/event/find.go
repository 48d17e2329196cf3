package event

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
)

// Find returns the record with this ID, and for each group its state and what it waits for. It finds a record while the
// topic remembers the ID (see [Broker.SetIDWindow]), and a dead letter for as long as that exists. It reads like
// [Broker.Inspect], and fails like [Broker.Cancel].
func (b *Broker) Find(topic, id string) (RecordStatus, error) {
	if b.remote != nil {
		return client.Ask[RecordStatus](b.remote, protocol.FindRecord, protocol.Call{Topic: topic, ID: id})
	}
	return inspect.Find(&b.local, topic, id)
}
