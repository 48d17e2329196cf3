package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/access"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func init() {
	remote.InternalsOf = func(b any) remote.Internals { return internals{b.(*Broker)} }

	access.HomeOfBroker = func(b any) (*core.Broker, *client.Connection) {
		return &b.(*Broker).local, b.(*Broker).remote
	}
	access.HomeOfConsumer = func(c any) (*core.Consumer, *client.Consumer) {
		return &c.(*Consumer).local, c.(*Consumer).remote
	}
	access.NewRemote = func(to remote.Client, limits broker.Limits) any {
		b := newEmptyBroker()
		b.remote = client.New(to, limits, b)
		return b
	}
	access.NewService = func(b any, topic, group string, o service.Options) (*service.Service, error) {
		return b.(*Broker).newService(topic, group, o)
	}
	access.NewClosing = func(b any, caller service.Caller) service.Closing { return b.(*Broker).newClosing(caller) }
	access.CloseNow = func(b any) error { return b.(*Broker).closeNow() }
	access.Join = func(b any, topic, group, member string, room int) ([]int, int, error) {
		return b.(*Broker).join(topic, group, member, room)
	}
	access.JoinConsumer = func(c any, room int) ([]int, int, error) { return c.(*Consumer).join(room) }
	access.ReadFailures = func(b any, topic, group string, read base.FailureReader) error {
		return b.(*Broker).readFailures(topic, group, read)
	}
	access.NoteSend = func(b any, topic string) { b.(*Broker).noteSend(context.Background(), topic) }
	access.Follow = func(s any, thread holder.Thread) { s.(*Sender).follow(thread) }
}

// internals implements [remote.Internals].
type internals struct{ broker *Broker }

func (i internals) UseProductionDefaults(backups remote.BackupWriter) {
	i.broker.hasProductionDefaults = true
	i.broker.backups = backups
	if i.broker.remote != nil {
		i.broker.remote.LogCreation()
	}
}

func (i internals) Repairer() remote.Repairer { return i.broker.remote }

func (i internals) SetMaxBytes(limit int64) (remote.LimitChange, error) {
	return i.broker.remote.SetMaxBytes(limit)
}

func (i internals) Disk() (remote.Disk, error) { return i.broker.remote.Disk() }

func (i internals) Suspects() ([]remote.Suspects, error) { return i.broker.remote.Suspects() }

func (i internals) Queued(topic string) (map[string]int, error) {
	if i.broker.remote != nil {
		return client.Ask[map[string]int](i.broker.remote, protocol.Queued, protocol.Call{Topic: topic})
	}
	return i.broker.local.Queued(topic)
}

func (i internals) HoldsUp(topic, group string, partition int, offset int64) (bool, error) {
	if i.broker.remote != nil {
		call := protocol.Call{Topic: topic, Group: group, Partition: partition, Offset: offset}
		return client.Ask[bool](i.broker.remote, protocol.HoldsUp, call)
	}
	return i.broker.local.HoldsUp(topic, group, partition, offset)
}

func (i internals) OutlinePending(topic, group string, shown remote.RecordName) (any, error) {
	if i.broker.remote == nil {
		return i.broker.Pending(topic, group, MaxPage)
	}
	at := Position{Partition: shown.Partition, Offset: shown.Offset}
	if shown.ID != "" {
		at.Offset = remote.NoRecord.Offset
	}
	call := protocol.Call{Topic: topic, Group: group, Count: MaxPage, Positions: []Position{at}, ID: shown.ID}
	return client.Ask[[]PendingRecord](i.broker.remote, protocol.Pending, call)
}
