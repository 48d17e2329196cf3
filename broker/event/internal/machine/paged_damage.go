package machine

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A change that meets a damaged block ends halfway. A file then loads its state again. A replica has a redoLog instead,
// but only while blocks are known to be damaged, because it costs time and memory.

// A redoLog can rebuild the state after the last complete change.
type redoLog struct {
	state    []byte
	limits   broker.Limits // of that state
	changes  []func()      // since that state
	onlyAdds bool          // see [remote.Paged.OnlyAdd]
	possible []int64       // see [remote.Resizable.PossibleMaxBytes]
}

func (m *stateMachine) ExpectDamage() {
	m.redo = &redoLog{}
	m.restartRedo()
}

func (m *stateMachine) LiftQuarantines() {
	m.core.LiftQuarantines()
	m.restartRedo()
}

func (m *stateMachine) OnlyAdd() {
	m.redo.onlyAdds = true
	m.core.SkipDeliveries()
	m.restartRedo()
}

func (m *stateMachine) PossibleMaxBytes() []int64 {
	if m.redo == nil {
		return nil
	}
	return m.redo.possible
}

// restartRedo lets the redo log begin with the current state.
func (m *stateMachine) restartRedo() {
	if m.redo != nil {
		m.redo.state = m.State(codec.Latest)
		m.redo.limits = *m.core.Broker.Limits()
		m.redo.changes = nil
	}
}

// change makes a change, and may repeat it later. If the change needs a damaged block, it is tried again after a
// quarantine. If no quarantine helps, it fails without a further effect.
func (m *stateMachine) change(call core.Call, apply func()) error {
	if m.redo == nil {
		apply()
		return nil
	}
	for {
		err := catchDamage(apply)
		if err == nil {
			m.redo.changes = append(m.redo.changes, apply)
			return nil
		}
		use := m.core.LastBlockUse()
		block.Must(0, m.replaceCore(codec.Latest, m.redo.state, m.redo.limits))
		for _, earlier := range m.redo.changes {
			earlier()
		}
		m.core.Begin(call)
		helps := m.core.Quarantine(use)
		m.core.End()
		m.restartRedo() // so that no change is repeated twice
		if !helps {
			return err
		}
	}
}

func catchDamage(apply func()) (err error) {
	defer remote.CatchBlockError(&err)
	apply()
	return nil
}

// insist is change for what must not fail. No quarantine helps a search for an id, so the second try does without it.
func (m *stateMachine) insist(call core.Call, apply func(core.Call)) {
	if m.change(call, func() { apply(call) }) != nil {
		call.HasNoDuplicates = true
		_ = m.change(call, func() { apply(call) }) // it has no caller that could get the error
	}
}

// applyWithDamage is Apply with a redo log.
func (m *stateMachine) applyWithDamage(call core.Call, data []byte) remote.Result {
	if m.redo.onlyAdds {
		m.applyAddition(call, data)
		return remote.Result{}
	}
	var result remote.Result
	defer func() { result = remote.Result{} }() // the redo log would keep the records in memory
	if err := m.change(call, func() { result = m.applyCall(call, data) }); err != nil {
		return remote.NewResult(call.Level, nil, err)
	}
	return result
}

func (m *stateMachine) applyAddition(call core.Call, data []byte) {
	var c protocol.Call
	if call.Level.Decode(data, &c) != nil {
		return
	}
	op := protocol.Find(c.Op, call.Level)
	if op == protocol.SetMaxBytes { // it must see the true limit
		m.insist(call, func(call core.Call) { m.applyCall(call, data) })
		if 0 < c.Offset && c.Offset < m.MaxBytes() {
			m.redo.possible = append(m.redo.possible, c.Offset)
		}
		return
	}
	// Later sends may need the topic that replaces a deleted one. A group stays, because
	// a skipped seek may need its records.
	isDeletion := op == protocol.DeleteTopic || (op == protocol.RepairDelete && c.Group == "")
	if _, isAddition := asAddition(&c, call.Level); !isAddition && !isDeletion {
		c = protocol.Call{Op: protocol.Topics.Name} // the skipped call may have made room for waiting senders
	}
	call.LacksSettlements = true
	data = call.Level.Append(nil, &c)
	m.insist(call, func(call core.Call) {
		m.core.WithoutLimits(call, func() { m.applyCall(call, data) })
	})
}
