package client

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// PlanSeek implements [remote.Repairer].
func (n *Connection) PlanSeek(topic, group string, s remote.Seek) (remote.SeekResult, error) {
	return Ask[remote.SeekResult](n, protocol.PlanSeek, protocol.Call{Topic: topic, Group: group, Seek: &s})
}

// Seek implements [remote.Repairer].
func (n *Connection) Seek(topic, group string, s remote.Seek) (remote.SeekResult, error) {
	return Ask[remote.SeekResult](n, protocol.RepairSeek, protocol.Call{Topic: topic, Group: group, Seek: &s})
}

// FindStart implements [remote.Repairer].
func (n *Connection) FindStart(topic, group string, partition int, start int64) (int64, error) {
	call := protocol.Call{Topic: topic, Group: group, Partition: partition, Offset: start}
	return Ask[int64](n, protocol.FindStart, call)
}

// PlanDelete implements [remote.Repairer].
func (n *Connection) PlanDelete(topic, group string) (remote.Deletion, error) {
	return Ask[remote.Deletion](n, protocol.PlanDelete, protocol.Call{Topic: topic, Group: group})
}

// Delete implements [remote.Repairer].
func (n *Connection) Delete(topic, group string, agreed *remote.Deletion) (remote.DeleteResult, error) {
	return Ask[remote.DeleteResult](n, protocol.RepairDelete, protocol.Call{Topic: topic, Group: group, Loss: agreed})
}

// SetMaxBytes is for [remote.Internals].
func (n *Connection) SetMaxBytes(limit int64) (remote.LimitChange, error) {
	return Ask[remote.LimitChange](n, protocol.SetMaxBytes, protocol.Call{Offset: limit})
}

// Suspects is for [remote.Internals]. n is nil in memory, where no process is lost.
func (n *Connection) Suspects() ([]remote.Suspects, error) {
	if n == nil {
		return nil, nil
	}
	return Ask[[]remote.Suspects](n, protocol.Suspects, protocol.Call{})
}
