package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A waiting sender is told when another call uses one of its ids (EX-35). So the call that makes room for it need not
// search the ids again, which may be on a disk.

// An awaitedID is a record with an id that waits for room.
type awaitedID struct {
	sender *Sender
	index  int // in its batch
}

// newIDs yields the index and the id of each record of the sender that has an id, and is no duplicate.
func (s *Sender) newIDs(yield func(int, stored.IDHash) bool) {
	if s.batch == nil {
		if !s.id.IsZero() {
			yield(0, s.id)
		}
		return
	}
	for i, id := range s.batch.ids {
		if !id.IsZero() && !s.batch.isDuplicate(i) && !yield(i, id) {
			return
		}
	}
}

// awaitIDs lists the ids of a sender that begins to wait.
func (t *topicState) awaitIDs(s *Sender) {
	for i, id := range s.newIDs {
		if t.ids == nil { // a file must store even a call that is then refused, because the new state stays
			t.progressCount++
		}
		t.ensureIDs()
		t.ids.awaited[id] = append(t.ids.awaited[id], awaitedID{s, i})
	}
}

// unawait undoes awaitIDs. ids may be nil.
func (ids *idState) unawait(s *Sender) {
	for _, id := range s.newIDs {
		ids.awaited[id] = slices.DeleteFunc(ids.awaited[id], func(a awaitedID) bool { return a.sender == s })
		if len(ids.awaited[id]) == 0 {
			delete(ids.awaited, id)
		}
	}
}

// endWaitsFor makes the waiting records with this id duplicates of the record that has got this receipt. The caller
// must hand the room that they have reserved to the waiting senders.
func (t *topicState) endWaitsFor(id stored.IDHash, receipt base.Receipt) {
	if len(t.ids.awaited) == 0 {
		return
	}
	waiting := t.ids.awaited[id]
	delete(t.ids.awaited, id)
	receipt.Duplicate = true
	for _, a := range waiting {
		s := a.sender
		if b := s.batch; b == nil {
			s.receipt[0] = receipt
			t.ids.countDuplicates(1)
		} else {
			b.markDuplicate(a.index, receipt)
			if b.need = b.needOf(false); b.need.records > 0 {
				continue
			}
			t.publishBatch(b, &room{}, nil) // it has only duplicates
		}
		s.published = true
		s.dequeue()
	}
}
