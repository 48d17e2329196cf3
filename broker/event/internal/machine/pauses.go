package machine

import (
	"maps"

	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A pause changes neither members nor deliveries, but a service must hear of it, because it may have records ahead
// (SV-23). So a pause also ends the watches of [protocol.Ownership].
//
// No snapshot has the pauses, so this works with clients and replicas of every level. A replica that has loaded a
// snapshot may miss a pause; the service then releases its records when their time is over.

// pauses maps each paused group to the number of the call that has paused it.
type pauses map[groupName]int64

type groupName struct{ topic, group string }

// trackPause follows a call that has paused a group. It also forgets the groups that were resumed or deleted.
func (m *stateMachine) trackPause(c *protocol.Call) {
	maps.DeleteFunc(m.pauses, func(g groupName, _ int64) bool {
		isPaused, _ := m.core.Broker.IsPaused(g.topic, g.group)
		return !isPaused
	})
	m.pauses[groupName{c.Topic, c.Group}] = m.core.Number()
}

// ownershipStatus is for a client that waits for a change or a pause of its group after the call number c.Stamp.
func (m *stateMachine) ownershipStatus(c *protocol.Call) remote.Status {
	if m.pauses[groupName{c.Topic, c.Group}] > c.Stamp {
		return remote.Status{}
	}
	return m.core.OwnershipStatus(c.NamedMember(), c.Stamp)
}
