package machine

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Watch returns functions that read m.core each time, because a cluster's checkpoint replaces the core.
func (m *stateMachine) Watch(level codec.Level, condition []byte) remote.Condition {
	c := new(protocol.Call)
	_ = level.Decode(condition, c) // any condition is harmless
	member := c.NamedMember()
	switch c.Op {
	case protocol.StopSend.Name:
		return func() remote.Status { return m.core.SenderStatus(c.Stamp) }
	case protocol.ExpireSends.Name:
		return func() remote.Status { return m.core.ExpiryStatus() }
	case protocol.Backlog.Name:
		return func() remote.Status { return m.core.BacklogStatus(member, c.Blockers()) }
	case protocol.Ownership.Name:
		return func() remote.Status { return m.ownershipStatus(c) }
	}
	return func() remote.Status { return m.core.RecordStatus(member, c.Count > 0) }
}

func (m *stateMachine) TakeChanges() remote.Changes { return m.core.TakeChanges() }

// confine tells the core which watches the current call may concern. op may be nil.
func (m *stateMachine) confine(op *protocol.Operation, c *protocol.Call, hasExpired bool) {
	if op != nil && !hasExpired {
		m.core.Confine(reachOf(op), c.Topic, c.Group, c.Member)
	}
}

// reachOf has the operations that programs repeat. An operator's call may make all watches check.
func reachOf(op *protocol.Operation) core.Reach {
	switch op {
	case protocol.Join, protocol.JoinWith, protocol.Leave:
		return core.ReachesMember
	case protocol.GiveBack, protocol.SetStopping, protocol.CreateGroup, protocol.CreateGroupAt:
		return core.ReachesGroup
	case protocol.StopSend, protocol.Create, protocol.CreateWith:
		return core.ReachesNothing
	}
	switch {
	case op.IsWork():
		return core.ReachesGroup
	case op.Kind == protocol.Flows:
		return core.ReachesTopic
	case op.OnlyReads():
		return core.ReachesNothing
	}
	return core.ReachesAll
}
