package machine

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func (m *fileMachine) Load(session remote.Session) int { return m.core.Load(session) }

var controlChange = []remote.WakeUpTime{{WakeUp: remote.ControlChange}}

// wakeUpTimesOf follows a call. hadSenders says whether records waited for room before the call. With a budget, or if
// something has expired, the call may have published those records, also in other topics.
func (m *fileMachine) wakeUpTimesOf(op *protocol.Operation, hadSenders, hasExpired bool) []remote.WakeUpTime {
	hasBudget := m.core.Broker.Limits().MaxBytes != 0
	mayHavePublished := hadSenders && (hasBudget || hasExpired)
	if op.Kind != protocol.Flows || m.core.HasRevoked() || mayHavePublished || m.core.Isolation.ConcernsAllMembers() {
		return controlChange
	}
	m.wakeUpTimes = m.core.AppendWakeUpTimes(m.wakeUpTimes[:0])
	return m.wakeUpTimes
}
