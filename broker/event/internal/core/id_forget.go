package core

import (
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Forget makes the topic stop remembering the id, and reports whether it has remembered it (EX-52).
func (b *Broker) Forget(topic, id string) (bool, error) {
	t, hash, err := b.lockID(topic, id)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	if t.ids == nil {
		return false, nil
	}
	receipt, delayed := t.ids.find(hash, t.delays)
	if delayed != nil {
		return false, base.Invalid("id", "belongs to a delayed record; cancel removes that record, and frees its id")
	}
	if !receipt.Duplicate {
		return false, nil
	}
	t.ids.forget(hash)
	t.replicated.estimateID()
	t.sendWaiting()
	return true, nil
}

// forget frees an id that the topic remembers, and that no delayed record has. The caller must hand the bytes that
// this frees to the waiting senders.
//
// It stores a place that hides the older places of the id, until no older run can have the id.
func (ids *idState) forget(id stored.IDHash) {
	ids.forgetHeld(id)
	place, found := ids.findPlace(id)
	if !found || place.Delayed {
		return
	}
	ids.leavePeriod(place.Number)
	forgotten := stored.IDPlace{Gone: true, Hides: len(ids.Runs) > 0}
	ids.recent.put(stored.ID{Hash: id, Place: forgotten}, ids.newFilter)
}

// estimateID counts an id that a call stores without a new record. r may be nil.
func (r *Replicated) estimateID() {
	if r != nil {
		r.Estimate.AddMovedID()
	}
}
