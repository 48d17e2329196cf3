package event

import (
	"time"

	"github.com/eventbroker/eventbroker/broker/event/problem"
)

// Problems returns what an operator should look at, the worst first: the list of the command status. It is empty if all
// is well, so it suits a health check. The kinds are damaged, disk_full, suspects, stuck, window_full, failing,
// no_members, full, disk_nearly_full, nearly_full, dead_letters, behind and no_groups.
//
// Problems changes nothing, and reads no backlog. It fails like [Broker.Topics].
func (b *Broker) Problems() ([]Problem, error) {
	topics, err := b.InspectAll()
	if err != nil {
		return nil, err
	}
	found, err := problem.Find(b, topics, topics, time.Now())
	if err != nil {
		return nil, err
	}
	problems := make([]Problem, len(found))
	for i := range found {
		problems[i] = found[i].Problem
	}
	return problems, nil
}
