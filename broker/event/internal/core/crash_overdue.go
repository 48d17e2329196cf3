package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A handler that has timed out may run on, and crash its process when its record is in a back-off or in another
// process. So a service tells the group about these handlers, and the loss of the process counts for their records
// (CL-11). That count is separate, because the time limit has already failed the attempt.

// SetOverdue replaces the list of the records whose overdue handlers the member still runs.
func (c *Crashes) SetOverdue(m base.Member, records []base.Position) error {
	if err := broker.CheckCount("positions", len(records), base.MaxBatch); err != nil {
		return err
	}
	caller, err := c.topics.findConsumer(new(Consumer), &m)
	if err != nil {
		return err
	}
	if caller.cached == nil {
		return caller.notMemberError()
	}
	for _, at := range records {
		if err := caller.topic.state.checkPosition(at.Partition, at.Offset); err != nil {
			return err
		}
	}
	added := len(records) - len(caller.cached.Overdue)
	switch {
	case added <= 0:
	case c.call.DiskFull: // a longer list would need room in the next checkpoint
		records = records[:len(caller.cached.Overdue)]
	default:
		c.estimate.AddPositions(added)
	}
	caller.cached.Overdue = append([]base.Position(nil), records...)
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

// countOverdue counts a loss against the records whose overdue handlers the session ran.
func (c *Crashes) countOverdue(t *topicState, g *group, l loss) {
	for _, at := range g.overdueIn(c.call.Session, false) {
		if g.quarantined&base.Bit(at.Partition) != 0 { // the record may be unreadable
			continue
		}
		found := GroupView{t, g}.rejectableAt(at)
		if len(found) == 0 { // the record is no longer pending, for example because a later attempt has succeeded
			continue
		}
		p := found[0]
		retries := g.retriesOf(p)
		if l.isRepeated && slices.Contains(retries.Incidents.Copy().OverdueCrashes, l.number) {
			continue // another session of the process had such a handler, too
		}
		retries.OverdueLosses = min(retries.OverdueLosses+1, maxLosses)
		c.changeIncidents(retries, func(i *stored.Incidents) {
			i.OverdueCrashes = appendLast(i.OverdueCrashes, l.number, maxLosses)
		})
		if retries.OverdueLosses == maxLosses && t.hasRoomForDeadLetter(g, p.Partition, p.IsRedelivery) {
			c.convict(retries.Incidents)
			p.Reason = reasonLost
			_, _ = t.reject(g, p) // fails only without room
		}
	}
}
