package core

import "github.com/eventbroker/eventbroker/broker/event/internal/stored"

// Cancel removes the delayed record with this id, and reports whether there was one (EX-39).
func (b *Broker) Cancel(topic, id string) (bool, error) { return b.cancel(topic, id, false) }

// CancelKeepingID is [Broker.Cancel], but begins the id's window (EX-52).
func (b *Broker) CancelKeepingID(topic, id string) (bool, error) { return b.cancel(topic, id, true) }

func (b *Broker) cancel(topic, id string, keepsID bool) (bool, error) {
	t, hash, err := b.lockID(topic, id)
	if err != nil {
		return false, err
	}
	defer t.mu.Unlock()
	record := t.ids.findDelayed(hash, t.delays)
	if record == nil {
		return false, nil
	}
	t.cancel(record)
	if keepsID {
		t.ids.remember(hash, stored.IDPlace{
			Partition: int32(record.partition), WasDelayed: true, Gone: true, Cancelled: true,
		})
		t.replicated.estimateID()
	}
	t.sendWaiting()
	return true, nil
}

// cancel removes a delayed record. The caller must hand the bytes that this frees to the waiting senders.
func (t *topicState) cancel(record *delayedRecord) {
	if wasFirst := t.removeDelayed(record); wasFirst {
		t.groupIndex.attended().wakeForDelays(record.partition)
	}
}

// A replacement has what a send with the option Replace or Latest removes if it succeeds.
type replacement struct {
	delayed []*delayedRecord
	ids     []stored.IDHash // that the topic remembers for other records
	latest  []stored.Record // the new records with Latest, which outdate dead letters
}

// replace removes the old records and ids. The caller must hand the bytes that this frees to the waiting senders.
func (t *topicState) replace(old *replacement) {
	for _, record := range old.delayed {
		t.cancel(record)
	}
	for _, id := range old.ids {
		t.ids.forget(id)
	}
	for _, record := range old.latest {
		t.ids.outdateDeadLetters(record, searchAll)
	}
}
