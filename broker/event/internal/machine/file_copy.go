package machine

import (
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Scan implements [remote.Scanner].
func (*stateMachine) Scan(level codec.Level, in remote.Input) (remote.Streamed, error) {
	return snapshot.Scan(level, in)
}

// Export returns a [remote.Streamed].
func (m *fileMachine) Export() any { return snapshot.NewStreamed(m.core.SnapshotFile(), m.blocks) }

// Import takes a result of Scan or of the function [Export], which must be the reader of the state machine's blocks.
// Call Fit next.
func (m *fileMachine) Import(from any) error {
	streamed := from.(*snapshot.Streamed)
	if err := snapshot.AdoptFile(streamed, m.capacity); err != nil {
		return err
	}
	m.core.RestoreFile(streamed.File)
	return nil
}

// FitCluster implements [remote.ClusterFitter].
func (m *fileMachine) FitCluster(wanted remote.Settings) error {
	return snapshot.FitCluster(m.core.Snapshot(), wanted)
}

// Repartition implements [remote.Repartitioner]. The other topics stay in their blocks.
func (m *fileMachine) Repartition(partitions map[string]int, wanted remote.Settings) (remote.Repartitioned, error) {
	replicated, err := core.NewReplicated(wanted.Limit, broker.Options(wanted.Limits), m.blocks)
	if err != nil {
		return remote.Repartitioned{}, err
	}
	file := m.core.SnapshotFile()
	r := snapshot.Repartitioning{
		Partitions: partitions, Capacity: wanted.Limit, PartitionOf: core.PartitionOf, Now: time.Now().UnixMilli(),
	}
	if err := r.Apply(file, m.blocks); err != nil {
		return remote.Repartitioned{}, err
	}
	replicated.RestoreFile(file)
	m.core = replicated
	return r.Report, nil
}
