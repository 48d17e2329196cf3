package machine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

func (*stateMachine) IsSend(operation string) bool {
	switch protocol.Find(operation, codec.Latest) {
	case protocol.Publish, protocol.PublishMany, protocol.Send, protocol.StartSend, protocol.SendMany,
		protocol.StartSendMany:
		return true
	}
	return false
}

func (m *stateMachine) HoldMoves(now time.Time) {
	_ = m.change(core.Call{}, func() { m.core.HoldMoves(now) }) // it reads no block
}

func (m *stateMachine) HasHistory() bool { return m.core.HistoryBytes() > 0 }

func (m *stateMachine) Shed(bytes int64, now time.Time, level codec.Level) {
	if bytes == 0 && m.core.IsRaisedBy(codec.UnsettledStart) { // an older log has no call for this
		return
	}
	m.insist(core.Call{Time: now, Level: level}, func(call core.Call) {
		m.core.Begin(call)
		m.core.ShedBytes(bytes - m.core.PauseSurpluses())
		m.core.End()
	})
}
