package core

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// SetPaused pauses or resumes the group, and reports whether that is a change (EX-42).
func (b *Broker) SetPaused(topic, group string, paused bool) (bool, error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	switch {
	case paused == g.isPaused():
		return false, nil
	case paused:
		g.pausedSince = max(b.callTime(), 1)
		g.endIdleWait(true) // a drain must learn of it
	default:
		g.pausedSince = 0
		g.wakeTakers()
	}
	return true, nil
}

// IsPaused reports whether the group is paused.
func (b *Broker) IsPaused(topic, group string) (bool, error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	return g.isPaused(), nil
}

func (g *group) isPaused() bool { return g.pausedSince != 0 }

// RetryNow ends the back-offs of the group, and returns their number (EX-43). If only is not nil, just the record
// at that position is retried.
func (b *Broker) RetryNow(topic, group string, only *base.Position) (ended int, err error) {
	t, g, err := b.lockKnownGroup(topic, group)
	if err != nil {
		return 0, err
	}
	defer t.mu.Unlock()
	if only != nil {
		if err := t.checkPosition(only.Partition, only.Offset); err != nil {
			return 0, err
		}
	}
	ended = t.endBackoffs(g, only)
	if ended > 0 {
		g.wakeTakers()
	}
	return ended, nil
}

// wakeTakers follows a call that has made records available, and has ended no delivery.
func (g *group) wakeTakers() {
	if g.keys != nil {
		g.wake(0) // each member that waits watches all partitions
	} else {
		g.wakeHolders(0)
	}
}
