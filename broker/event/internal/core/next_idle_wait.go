package core

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/namelist"
)

// WaitIdle waits until the group has settled every record. It returns [base.ErrBlocker] as soon as the
// group has one of these blockers.
func (b *Broker) WaitIdle(ctx context.Context, topic, group string, unless base.Blockers) error {
	for {
		t, g, err := b.lockGroup(topic, group)
		if err != nil {
			return err
		}
		if t.stale.Load() { // deleted since it was found
			t.mu.Unlock()
			continue
		}
		if g == nil {
			err := t.unknownGroup(group)
			t.mu.Unlock()
			return err
		}
		if t.hasBlocker(g, unless) {
			t.mu.Unlock()
			return base.ErrBlocker
		}
		wait := t.watchIdle(g)
		wait.untilBackoff = wait.untilBackoff || unless.Backoff // all calls for the group share the wait
		t.mu.Unlock()
		select {
		case <-wait.over:
		case <-ctx.Done():
			if err := t.checkIdleWait(g, wait, ctx.Err()); err != nil {
				return err
			}
		}
		if !wait.repeat {
			return nil
		}
	}
}

// unknownGroup needs the topic's lock.
func (t *topicState) unknownGroup(group string) error {
	return namelist.Unknown("group", group, maps.Keys(t.groups))
}

// An idleWait ends when a group has settled every record.
type idleWait struct {
	over   chan struct{} // closed at the end
	repeat bool          // the calls must check again, for example because the group is deleted; set before the end

	untilBackoff bool // a call must check again when a back-off begins
}

// isIdle reports whether the group has settled every record. The group must have its deliveries.
func (t *topicState) isIdle(g *group) bool {
	return g.ready|g.deliveries.toRedeliver == 0 && t.delays == nil && !g.keys.hasRecords()
}

// hasBlocker reports whether the group is not idle, and has one of these blockers.
func (t *topicState) hasBlocker(g *group, by base.Blockers) bool {
	g.ensureDeliveries()
	isDelayed := by.Delayed && t.delays != nil
	isPaused := by.Paused && g.isPaused()
	if isDelayed || (isPaused && !t.isIdle(g)) {
		return true
	}
	return by.Backoff && g.backsOff()
}

// backsOff reports whether a record of the group waits for the end of a back-off, or would if it were not over.
func (g *group) backsOff() bool {
	if d := g.deliveries; g.keys == nil {
		return d != nil && d.backingOff&(g.ready|d.toRedeliver) != 0
	}
	hasBackoff := func(e *entry) bool { return e.Rests != 0 }
	return slices.ContainsFunc(g.keys.windows, func(w window) bool { return len(w.backingOff) > 0 }) ||
		slices.ContainsFunc(g.keys.suspects, hasBackoff) || slices.ContainsFunc(g.keys.primes, hasBackoff)
}

// announceBackoff follows the beginning of a back-off.
func (g *group) announceBackoff() {
	if g.idle != nil && g.idle.untilBackoff {
		g.endIdleWait(true)
	}
}

// watchIdle returns a wait that ends when the group is idle, perhaps at once.
func (t *topicState) watchIdle(g *group) *idleWait {
	if g.idle == nil {
		g.ensureDeliveries()
		g.idle = &idleWait{over: make(chan struct{})}
		t.groupIndex.trackAttended(g)
	}
	wait := g.idle
	if t.isIdle(g) {
		g.endIdleWait(false)
	}
	return wait
}

// endIdleWait ends the calls of WaitIdle, or makes them check again.
func (g *group) endIdleWait(repeat bool) {
	if g.idle != nil {
		g.idle.repeat = repeat
		close(g.idle.over)
		g.idle = nil
	}
}

// checkIdleWait returns an error that says which records are left, unless the wait has ended just now. It takes
// the lock.
func (t *topicState) checkIdleWait(g *group, wait *idleWait, cause error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if g.idle != wait {
		return nil
	}
	return base.NotIdle(cause, t.describeBacklog(g))
}

// lag returns the number of records that the group has not settled, including the delayed records.
func (t *topicState) lag(g *group) int { return t.delays.len() + t.countUnhandled(g).Records }

// describeBacklog describes the unsettled records of a busy group, and what to do if the cause is known.
func (t *topicState) describeBacklog(g *group) string {
	text := t.describeUnsettled(g)
	switch {
	case !t.replicated.advisesOnBacklogs():
	case g.isPaused():
		text += "; resume it"
	case len(g.byName) == 0:
		text += "; it has no members, so start its worker"
	case g.backsOff():
		text += "; pending shows why records fail, and retry_now ends their back-offs"
	}
	return text
}

func (t *topicState) describeUnsettled(g *group) string {
	text := fmt.Sprintf("group %q has not settled all records of topic %q: %d left", g.name, t.name, t.lag(g))
	if t.delays != nil {
		text += fmt.Sprintf(", %d of them delayed", t.delays.count)
	}
	if g.isPaused() {
		return text + ", and the group is paused"
	}
	for i, p := range t.describePartitions(g) {
		onDisk := g.deliveries.deadOnDisk
		if p.Lag == 0 || (onDisk != nil && t.replicated.isFirstDamaged(onDisk.Offered[i])) {
			continue
		}
		first := base.ConsumerRecord{Offset: p.Committed, Attempt: p.Attempts + 1}
		if g.keys == nil && g.deliveries.toRedeliver&base.Bit(i) != 0 {
			t.partitions[i].readNext(&first, g, true)
		}
		return text + fmt.Sprintf(", the first in partition %d at offset %d, attempt %d",
			i, first.Offset, first.Attempt)
	}
	return text
}
