package machine

import (
	"bytes"
	"io"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

var _ remote.Paged = (*stateMachine)(nil)

func (m *stateMachine) WriteBlocks(
	level codec.Level, from remote.BlockReader, to remote.BlockWriter, rewrite remote.Rewrite,
) []byte {
	plan := m.planOrdered(level, rewrite, to)
	file := m.core.SnapshotFile()
	block.Must(0, m.Resume(level, from, nil))
	snapshot.WriteBlocks(file, &block.Writer{From: from, To: to, Plan: plan}, level)
	return encodeFile(level, file)
}

func (m *stateMachine) State(level codec.Level) []byte {
	return encodeFile(level, m.core.SnapshotFile())
}

func encodeFile(level codec.Level, file *stored.File) []byte {
	var state bytes.Buffer
	block.Must(0, level.Write(&state, file))
	return state.Bytes()
}

func (m *stateMachine) Resume(level codec.Level, from remote.BlockReader, state []byte) error {
	m.blocks = from
	m.redo = nil
	return m.replaceCore(level, state, *m.core.Broker.Limits())
}

func (m *stateMachine) replaceCore(level codec.Level, state []byte, limits broker.Limits) error {
	replicated, err := core.NewPaged(m.core.Broker.Capacity(), broker.Options(limits), m.blocks)
	if err != nil {
		return err
	}
	if err := restoreEncoded(replicated, level, state); err != nil {
		return err
	}
	m.core = replicated
	m.findExpiry()
	return nil
}

func (*stateMachine) Stream(level codec.Level, from remote.BlockReader, state []byte, to io.Writer) error {
	var file stored.File
	if err := codec.Latest.Decode(state, &file); err != nil {
		return err
	}
	return snapshot.NewStreamed(&file, from).Encode(level, to)
}

func (m *stateMachine) RaiseLevel(now time.Time, level codec.Level) {
	if m.core.IsRaisedBy(level) {
		m.insist(core.Call{Time: now, Level: level}, func(call core.Call) {
			m.core.Begin(call)
			m.core.End()
		})
	}
}

func (m *stateMachine) Stored() int64 { return m.core.BlockBytes() }

func (m *stateMachine) Unsaved() int64 { return m.core.Estimate.Unsaved }

func (m *stateMachine) Readers() (places int, bytes int64) { return m.core.Readers() }
