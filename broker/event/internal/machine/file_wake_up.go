package machine

import (
	"hash/crc32"

	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// WakeUpFor gives each group ordered by key its own wake-up, so that a record need not wake all its members.
func (m *fileMachine) WakeUpFor(level codec.Level, condition []byte) remote.WakeUp {
	var c protocol.Call
	_ = level.Decode(condition, &c) // any condition is harmless
	switch {
	case !m.core.IsOrderedByKey(c.Topic, c.Group):
	case c.Op == protocol.Ownership.Name:
		return remote.RareChange
	case c.Op == protocol.Next.Name:
		return wakeUpOf(c.Topic, c.Group)
	}
	return remote.AnyChange
}

// wakeUpOf must stay the same, because the processes of several versions share a file.
func wakeUpOf(topic, group string) remote.WakeUp {
	return remote.WakeUp(crc32.ChecksumIEEE([]byte(topic+"/"+group))>>1) + remote.RareChange + 1
}

var rareChange = []remote.WakeUp{remote.RareChange}

// wakeUpsOf follows a call that has had an effect. hadSenders says whether records waited for room before the call.
// With a budget, or if a sender has expired, the call may have published the waiting records of other topics.
func (m *fileMachine) wakeUpsOf(op *protocol.Operation, c *protocol.Call, hadSenders, hasExpired bool) []remote.WakeUp {
	hasBudget := m.core.Broker.Limits().MaxBytes != 0
	if op.Kind != protocol.Flows || m.core.HasRevoked() || hadSenders && hasBudget || hasExpired {
		return rareChange
	}
	m.wakeUps = m.wakeUps[:0]
	for group := range m.core.ActiveKeyGroups {
		m.wakeUps = append(m.wakeUps, wakeUpOf(c.Topic, group))
	}
	return m.wakeUps
}
