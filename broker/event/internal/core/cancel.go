package core

import (
	"cmp"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Cancel removes the delayed record with this id, and reports whether there was one (EX-39).
func (b *Broker) Cancel(topic, id string) (bool, error) {
	if err := cmp.Or(b.CheckOpen(), base.CheckNamedID(id)); err != nil {
		return false, err
	}
	t, err := b.topics.find(topic)
	if err != nil {
		return false, err
	}
	hash := stored.HashID(id)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.delays == nil || t.ids == nil {
		return false, nil
	}
	_, record := t.findID(hash)
	if record == nil {
		return false, nil
	}
	t.cancelAll([]*delayedRecord{record})
	t.sendWaiting()
	return true, nil
}

// cancelAll removes delayed records. The caller must hand the bytes that this frees to the waiting senders.
func (t *topicState) cancelAll(records []*delayedRecord) {
	for _, record := range records {
		if wasFirst := t.removeDelayed(record); wasFirst {
			t.wakeGroups(record.partition)
		}
	}
}
