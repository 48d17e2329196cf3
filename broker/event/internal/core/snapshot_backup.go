package core

import (
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Capacity returns the number of records that a partition can hold.
func (b *Broker) Capacity() int { return b.capacity }

// Snapshot returns a copy of the state of one instant, with the times of the system's clock. The broker must be in
// memory and have the option MaxBytes, so that all topics share one lock. The copy shares the payloads, so other calls
// wait only while the lists are copied.
func (b *Broker) Snapshot() (*stored.State, error) {
	state, err := b.copyTopics()
	step := b.onSystemClock(0)
	if err != nil || step == 0 {
		return state, err
	}
	// The system's clock was set, or the machine has slept. Each wait must keep the time that it has left.
	r, _ := NewReplicated(b.capacity, broker.Options(b.limits), nil) // Init has accepted these settings
	r.Restore(state)
	r.MoveWaits(time.Duration(step) * time.Millisecond)
	return r.Snapshot(), nil
}

// copyTopics locks the whole broker, and calls snapshotTopics.
func (b *Broker) copyTopics() (*stored.State, error) {
	b.topics.writers.Lock()
	defer b.topics.writers.Unlock()
	if err := b.CheckOpen(); err != nil {
		return nil, err
	}
	b.budget.mu.Lock()
	defer b.budget.mu.Unlock()
	return b.snapshotTopics(), nil
}
