package machine

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
	"github.com/eventbroker/eventbroker/broker/event/internal/snapshot"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Repartition implements [remote.Repartitioner].
func (m *stateMachine) Repartition(partitions map[string]int, wanted remote.Settings) (remote.Repartitioned, error) {
	return m.repartition(partitions, wanted, nil)
}

// Repartition implements [remote.Repartitioner]. The other topics stay in their blocks.
func (m *fileMachine) Repartition(partitions map[string]int, wanted remote.Settings) (remote.Repartitioned, error) {
	return m.repartition(partitions, wanted, m.blocks)
}

func (m *stateMachine) repartition(
	partitions map[string]int, wanted remote.Settings, blocks remote.BlockReader,
) (remote.Repartitioned, error) {
	replicated, err := core.NewReplicated(wanted.Limit, broker.Options(wanted.Limits), blocks)
	if err != nil {
		return remote.Repartitioned{}, err
	}
	file := m.core.SnapshotFile()
	r := snapshot.Repartitioning{Partitions: partitions, Capacity: wanted.Limit, PartitionOf: core.PartitionOf}
	if err := r.Apply(file, blocks); err != nil {
		return remote.Repartitioned{}, err
	}
	replicated.RestoreFile(file)
	m.core = replicated
	return r.Report, nil
}
