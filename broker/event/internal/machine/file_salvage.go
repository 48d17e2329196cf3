package machine

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (m *fileMachine) ReplayAdditions(e remote.Entry) (refused int64) {
	var c protocol.Call
	if e.Level.Decode(e.Call, &c) != nil {
		return 0
	}
	switch protocol.Find(c.Op, e.Level) {
	case protocol.Create, protocol.CreateGroup, protocol.Join, protocol.JoinNew, protocol.JoinWith:
		m.Replay(e)
		return 0
	case protocol.Publish, protocol.Send, protocol.StartSend:
		refused = 1
	case protocol.PublishMany, protocol.SendMany, protocol.StartSendMany:
		refused = int64(len(c.Messages) + len(c.Records))
	default:
		return 0
	}
	value, effect, _ := m.applyEntry(&e, true)
	if effect != remote.Added {
		return refused
	}
	refused = 0
	offsets, _ := value.([]int64) // only PublishMany may publish a part
	for _, offset := range offsets {
		if offset == base.Full {
			refused++
		}
	}
	return refused
}

func (m *fileMachine) Waiting() int64 { return m.core.WaitingRecords() }

func (m *fileMachine) DropDamaged(report *remote.Damage) {
	file := m.core.SnapshotFile()
	snapshot.DropDamaged(file, m.blocks, report)
	old := m.core
	m.core = block.Must(core.NewReplicated(m.capacity, broker.Options(*old.Broker.Limits()), m.blocks))
	m.core.RestoreFile(file)
	m.core.Estimate = old.Estimate
}
