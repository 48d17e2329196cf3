package core

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
)

// rebalanceChanges are the changes of a member's partitions that NextRebalance has not returned yet.
type rebalanceChanges struct {
	known   uint64        // set of partitions that the member owned at the last call
	lost    uint64        // set of partitions that it has lost since then
	changed chan struct{} // closed after a change; nil if no call waits
}

// ensureChanges returns the member's changes. From the first call on, the member collects them.
func (m *member) ensureChanges() *rebalanceChanges {
	if m.changes == nil {
		m.changes = &rebalanceChanges{}
	}
	return m.changes
}

// watch returns a channel that is closed after the next change, and also if a seek may have
// ended a delivery.
func (c *rebalanceChanges) watch() <-chan struct{} {
	if c.changed == nil {
		c.changed = make(chan struct{})
	}
	return c.changed
}

// wake closes the channel of watch. c may be nil.
func (c *rebalanceChanges) wake() {
	if c != nil && c.changed != nil {
		close(c.changed)
		c.changed = nil
	}
}

// takeRebalance returns the changes since the last call, and whether the call should return
// them. stale says that the topic no longer exists.
func (m *member) takeRebalance(stale bool) (r base.Rebalance, found bool) {
	c := m.ensureChanges()
	owned := m.owned
	if stale {
		owned = 0
		c.lost = c.known
	}
	revoked := c.known & c.lost
	assigned := owned &^ (c.known &^ c.lost)
	c.known = owned
	c.lost = 0
	r = base.Rebalance{Revoked: base.Partitions(revoked), Assigned: base.Partitions(assigned)}
	return r, revoked|assigned != 0 || stale || m.group == nil
}

// NextRebalance waits until the partitions of the member change, and returns all changes since the last call.
func (c *Consumer) NextRebalance(ctx context.Context) (base.Rebalance, error) {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return base.Rebalance{}, err
	}
	for {
		r, found := m.takeRebalance(t.stale.Load())
		changed := m.changes.watch()
		t.mu.Unlock()
		if found {
			return r, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return base.Rebalance{}, ctx.Err()
		}
		t.mu.Lock()
	}
}

// WatchDeliveries returns a channel that is closed when another call may have ended deliveries
// of the member, or nil if the member has left.
func (c *Consumer) WatchDeliveries() <-chan struct{} {
	t, m, err := c.lockMember(nil)
	if err != nil {
		return nil
	}
	defer t.mu.Unlock()
	return m.ensureChanges().watch()
}
