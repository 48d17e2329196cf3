package machine

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// leavesOut reports whether a result shows that some records of the call were refused, are duplicates, or wait.
func leavesOut(result any) bool {
	offsets, _ := result.([]int64)
	sent := sentOf(result)
	return sent.Waiting != 0 || sent.Duplicates() > 0 || slices.Contains(offsets, base.Full)
}

func (m *fileMachine) BeginAdditions() (dropped int64) { return m.core.LiftLimits() }

func (m *fileMachine) ReplayAdditions(e remote.Entry) (dropped int64) {
	var c protocol.Call
	if e.Level.Decode(e.Call, &c) != nil {
		return 0
	}
	dropped, isAddition := asAddition(&c, e.Level)
	if !isAddition {
		return 0
	}
	e.Call = e.Level.Append(nil, &c)
	if !e.LeavesOut {
		e.ReadCache = nil // it is about another state
		var out remote.Outcome
		if _, _ = m.applyEntry(&e, true, &out); out.Effect == remote.Added {
			return 0
		}
	}
	return dropped
}

// asAddition reports whether the call is safe after a lost call, and how many records it sends. It may change the call.
func asAddition(c *protocol.Call, level codec.Level) (records int64, isAddition bool) {
	switch protocol.Find(c.Op, level) {
	case protocol.Create, protocol.CreateWith, protocol.CreateGroup, protocol.Join, protocol.JoinNew, protocol.JoinWith:
	case protocol.Cancel, protocol.SetIDWindow: // they name no delivery
	case protocol.CancelKeepingID, protocol.Forget, protocol.EndDelay: // likewise
	case protocol.Pause, protocol.Resume, protocol.Retain: // likewise
	case protocol.CreateGroupAt: // the start may need a damaged block, so the group begins early enough for any
		if c.Offset == base.End {
			c.Op = protocol.CreateGroup.Name
		}
		c.Offset = 0
	case protocol.Publish, protocol.Send, protocol.StartSend:
		records = 1
	case protocol.PublishMany, protocol.SendMany, protocol.StartSendMany:
		records = int64(len(c.Messages) + len(c.Records))
	default:
		return 0, false
	}
	return records, true
}

func (m *fileMachine) DropDamaged(report *remote.Damage) {
	file := m.core.SnapshotFile()
	snapshot.DropDamaged(file, m.blocks, report)
	old := m.core
	m.core = block.Must(core.NewReplicated(m.capacity, broker.Options(*old.Broker.Limits()), m.blocks))
	m.core.RestoreFile(file)
	m.core.Estimate = old.Estimate
}
