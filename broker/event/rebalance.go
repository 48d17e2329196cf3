package event

import "context"

// A Rebalance is a change of the partitions that a member owns, both in ascending order.
type Rebalance struct {
	Revoked  []int // now belong to another member, or have done so meanwhile
	Assigned []int // now belong to this member
}

// NextRebalance waits until the partitions of the member change, and returns all changes since
// the last call. The first call returns the partitions that the member owns. A partition that
// was lost and came back is in both lists. If the member leaves, the topic is deleted or the
// broker is closed, the call returns the remaining partitions as revoked.
//
// It returns the error of ctx if ctx ends first, and otherwise fails like [Consumer.Next]. Only
// one goroutine should call it for a member, because every change is returned only once.
func (c *Consumer) NextRebalance(ctx context.Context) (Rebalance, error) {
	if r := c.remote(); r != nil {
		return r.nextRebalance(ctx)
	}
	t, m, err := c.lockMember(nil)
	if err != nil {
		return Rebalance{}, err
	}
	for {
		r, found := m.takeRebalance(t.stale.Load())
		changed := m.moves.watch()
		t.mu.Unlock()
		if found {
			return r, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return Rebalance{}, ctx.Err()
		}
		t.mu.Lock()
	}
}

// moves are the changes of a member's partitions that [Consumer.NextRebalance] has not returned
// yet.
type moves struct {
	known   uint64        // set of partitions that the member owned at the last call
	lost    uint64        // set of partitions that it has lost since then
	changed chan struct{} // closed after a change; nil if no call waits
}

// collectMoves returns the member's moves. From the first call on, the member collects them.
func (m *member) collectMoves() *moves {
	if m.moves == nil {
		m.moves = &moves{}
	}
	return m.moves
}

// watchDeliveries returns a channel that is closed when another call may have ended deliveries
// of the member. It is nil if the member has left. The caller needs it until ctx ends.
func (c *Consumer) watchDeliveries(ctx context.Context) <-chan struct{} {
	if r := c.remote(); r != nil {
		return r.watchDeliveries(ctx)
	}
	t, m, err := c.lockMember(nil)
	if err != nil {
		return nil
	}
	defer t.mu.Unlock()
	return m.collectMoves().watch()
}

// watch returns a channel that is closed after the next change, and also if a seek may have
// ended a delivery.
func (v *moves) watch() <-chan struct{} {
	if v.changed == nil {
		v.changed = make(chan struct{})
	}
	return v.changed
}

func (v *moves) wake() {
	if v != nil && v.changed != nil {
		close(v.changed)
		v.changed = nil
	}
}

// takeRebalance returns the changes since the last call, and whether the call should return
// them. stale says that the topic no longer exists.
func (m *member) takeRebalance(stale bool) (r Rebalance, found bool) {
	v, owned := m.collectMoves(), m.owned
	if stale {
		owned, v.lost = 0, v.known
	}
	revoked, assigned := v.known&v.lost, owned&^(v.known&^v.lost)
	v.known, v.lost = owned, 0
	return Rebalance{indices(revoked), indices(assigned)}, revoked|assigned != 0 || stale || m.group == nil
}
