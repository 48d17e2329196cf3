package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// A service logs each dead letter that its workers make. But a crash or an operator makes a dead letter without a
// worker, and the group may have no member at that time. So the group lists these dead letters until a service has
// logged them (SV-31).
//
// For example, a record crashes the only process for the last time, and becomes a dead letter. After the restart, the
// service gets its delivery number from TakeUnlogged(0), logs it, and confirms that with TakeUnlogged(1).
//
// Invariants:
//
//   - At most one member works on the list. That member has taken the first member.Logging entries.
//   - Taking an entry does not remove it, because this process may crash, too. So a dead letter may be logged twice.
//   - The list has at most maxUnlogged entries.

const (
	maxUnlogged   = 1024 // the group only counts further dead letters
	unloggedChunk = 16   // how many a member takes at once
)

// addUnlogged lists a new dead letter, and wakes the group's services.
func (g *group) addUnlogged(r *Replicated, delivery int64) {
	if !r.hasProgressRules() {
		return
	}
	list := &g.deliveries.unlogged
	if len(list.Deliveries) == maxUnlogged {
		list.LeftOut++
		return
	}
	list.Deliveries = append(list.Deliveries, delivery)
	if r != nil {
		r.Estimate.AddPositions(2) // the second is for LeftOut
	}
	g.revoke(0, 0) // ends no delivery, and only wakes the services
}

func (g *group) hasUnlogged() bool {
	return g.deliveries != nil && len(g.deliveries.unlogged.Deliveries) > 0
}

// TakeUnlogged confirms that the member has logged this many dead letters of its last result, and returns the next
// dead letters. It returns none while another member has some.
func (c *Consumer) TakeUnlogged(logged int) (base.Unlogged, error) {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return base.Unlogged{}, err
	}
	defer t.mu.Unlock()
	if err := broker.CheckRange("count", logged, 0, unloggedChunk); err != nil {
		return base.Unlogged{}, err
	}
	list := &m.group.ensureDeliveries().unlogged
	list.Deliveries = list.Deliveries[min(logged, int(m.Logging)):]
	m.Logging = 0
	if len(list.Deliveries) == 0 {
		*list = base.Unlogged{}
		return base.Unlogged{}, nil
	}
	for _, other := range m.group.byName {
		if other.Logging > 0 {
			return base.Unlogged{}, nil
		}
	}
	m.Logging = int32(min(len(list.Deliveries), unloggedChunk))
	taken := base.Unlogged{Deliveries: slices.Clone(list.Deliveries[:m.Logging])}
	if len(taken.Deliveries) == len(list.Deliveries) { // so the count stays until the whole list is confirmed
		taken.LeftOut = list.LeftOut
	}
	return taken, nil
}

// HasUnlogged reports whether the member's group has dead letters that no service has logged.
func (c *Consumer) HasUnlogged() bool {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return false
	}
	defer t.mu.Unlock()
	return m.group.hasUnlogged()
}

// TakeUnlogged is [Consumer.TakeUnlogged].
func (r *Replicated) TakeUnlogged(m base.Member, logged int) (base.Unlogged, error) {
	c, err := r.Broker.topics.findConsumer(&r.caller, &m)
	if err != nil {
		return base.Unlogged{}, err
	}
	return c.TakeUnlogged(logged)
}
