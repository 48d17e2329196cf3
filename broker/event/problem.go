package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/problem"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Problems returns what an operator should look at, the worst first: the list of the command status. It is empty if all
// is well, so it suits a health check. The kinds are damaged, disk_full, suspects, stuck, window_full, failing,
// no_members, full, disk_nearly_full, nearly_full, dead_letters, behind and no_groups.
//
// Problems changes nothing, and reads no backlog. It fails like [Broker.Topics].
func (b *Broker) Problems() ([]Problem, error) {
	topics, err := b.InspectAll()
	if err != nil {
		return nil, err
	}
	found, err := problem.Find(b, topics, topics, time.Now())
	if err != nil {
		return nil, err
	}
	problems := make([]Problem, len(found))
	for i := range found {
		problems[i] = found[i].Problem
	}
	return problems, nil
}

// queuedOf is for remote.QueuedOf.
func queuedOf(eventBroker any, topic string) (map[string]int, error) {
	b := eventBroker.(*Broker)
	if b.remote != nil {
		return client.Ask[map[string]int](b.remote, protocol.Queued, protocol.Call{Topic: topic})
	}
	return b.local.Queued(topic)
}

// holdsUp is for remote.HoldsUp.
func holdsUp(eventBroker any, topic, group string, partition int, offset int64) (bool, error) {
	b := eventBroker.(*Broker)
	if b.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Partition: partition, Offset: offset}
		return client.Ask[bool](b.remote, protocol.HoldsUp, call)
	}
	return b.local.HoldsUp(topic, group, partition, offset)
}

// outlinePending is for remote.OutlinePending.
func outlinePending(eventBroker any, topic, group string, shown remote.RecordName) (any, error) {
	b := eventBroker.(*Broker)
	if b.remote == nil {
		return b.Pending(topic, group, MaxPage)
	}
	at := Position{Partition: shown.Partition, Offset: shown.Offset}
	if shown.ID != "" {
		at.Offset = remote.NoRecord.Offset
	}
	call := protocol.Call{Topic: topic, Group: group, Count: MaxPage, Positions: []Position{at}, ID: shown.ID}
	return client.Ask[[]PendingRecord](b.remote, protocol.Pending, call)
}
