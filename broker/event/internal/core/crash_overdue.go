package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A handler that has timed out may run on, and crash its process when its record is in a back-off or in another
// process. So a service tells the group about these handlers, and the loss of the process counts for their records
// (CL-11). That is a count of its own; otherwise one timeout and two kills would make a dead letter.

// SetOverdue replaces the list of the records whose overdue handlers the member still runs.
func (r *Replicated) SetOverdue(m base.Member, records []base.Position) error {
	if err := broker.CheckCount("positions", len(records), base.MaxBatch); err != nil {
		return err
	}
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return err
	}
	if c.cached == nil {
		return c.notMemberError()
	}
	for _, at := range records {
		if err := c.topic.state.checkPosition(at.Partition, at.Offset); err != nil {
			return err
		}
	}
	added := len(records) - len(c.cached.Overdue)
	switch {
	case added <= 0:
	case r.isDiskFull():
		records = records[:len(c.cached.Overdue)]
	default:
		r.Estimate.AddPositions(added)
	}
	c.cached.Overdue = append([]base.Position(nil), records...)
	return nil
}

// overdueIn returns the records that have an overdue handler in the session, each once and sorted.
func (g *group) overdueIn(session remote.Session, withStopping bool) (records []base.Position) {
	for _, m := range g.byName {
		isChosen := withStopping || !m.Stopping
		if len(m.Overdue) > 0 && m.session() == session && isChosen {
			records = append(records, m.Overdue...)
		}
	}
	slices.SortFunc(records, comparePositions)
	return slices.Compact(records)
}

// countOverdueLosses follows the failed attempts of a lost session.
func (t *topicState) countOverdueLosses(g *group, session remote.Session) {
	for _, at := range g.overdueIn(session, false) {
		if g.quarantined&base.Bit(at.Partition) != 0 { // the record may be unreadable
			continue
		}
		found := GroupView{t, g}.rejectableAt(at)
		if len(found) == 0 {
			continue
		}
		p := found[0]
		retries := g.retriesOf(p)
		retries.OverdueLosses = min(retries.OverdueLosses+1, maxLosses)
		t.replicated.addOverdueCrash(retries)
		if retries.OverdueLosses == maxLosses && t.hasRoomForDeadLetter(g, p.Partition, p.IsRedelivery) {
			t.replicated.convict(retries.Incidents)
			p.Reason = reasonLost
			_, _ = t.reject(g, p) // fails only without room
		}
	}
}
