package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// PlanDelete counts what the deletion of the group would destroy, or of the topic if name is empty.
func (r *Replicated) PlanDelete(topic, name string) (remote.Deletion, error) {
	t, err := r.Broker.topics.find(topic)
	if err != nil {
		return remote.Deletion{}, err
	}
	if name != "" && t.groups[name] == nil {
		return remote.Deletion{}, t.unknownGroup(name)
	}
	l := remote.Deletion{Delayed: t.delays.len(), Accepted: int64(t.delays.len())}
	for i := range t.partitions {
		l.Accepted += t.partitions[i].end()
		if name == "" {
			l.Records += t.partitions[i].retained()
			l.History += t.partitions[i].replayEnd() - t.partitions[i].firstReadable()
		}
	}
	for _, g := range t.groups {
		if name != "" && g.name != name {
			continue
		}
		l.Groups++
		l.Members += len(g.byName)
		unhandled := t.countUnhandled(g)
		l.Lag += unhandled.Records
		l.DeadLetters += unhandled.DeadLetters
	}
	return l, nil
}

// RepairDelete is Delete of [remote.Repairer].
func (r *Replicated) RepairDelete(topic, group string, agreed *remote.Deletion) (remote.DeleteResult, error) {
	loss, err := r.PlanDelete(topic, group)
	var found base.Found
	switch {
	case err != nil, agreed != nil && exceeds(&loss, agreed):
	case group == "":
		found, err = r.Broker.DeleteTopic(topic)
	default:
		found, err = r.Broker.DeleteGroup(topic, group)
	}
	return remote.DeleteResult{Loss: loss, Deleted: found.Exists}, err
}

// exceeds reports whether l may have something that was not agreed. A delayed record that has entered its partition
// meanwhile is nothing new.
func exceeds(l, agreed *remote.Deletion) bool {
	unsettled := func(of *remote.Deletion) int { return of.Lag + of.Delayed*l.Groups }
	return l.Accepted != agreed.Accepted || unsettled(l) > unsettled(agreed) || l.Groups > agreed.Groups ||
		l.DeadLetters > agreed.DeadLetters || l.Members > agreed.Members
}
