package event

import (
	"cmp"
	"slices"
)

// reserve takes away the room that a waiting batch needs (EX-34). Nothing stores a reservation: it
// follows from the queue. Single records that wait reserve nothing, because they take the first room at once.
func (r *room) reserve(b *sendBatch) {
	if r.isFull { // one record would end the exemption of a partition, and so take all its places
		r.all = 0
		return
	}
	r.all -= int64(b.loose)
	for _, s := range b.shares {
		n := min(s.records, r.places[s.partition])
		r.places[s.partition] -= n
		r.all -= int64(n)
	}
}

// fitsOne reports whether there is room for a record in the partition, which may be anyPartition.
func (r *room) fitsOne(partition int) bool {
	return r.all > 0 && (partition == anyPartition || r.places[partition] > 0)
}

// isUnreserved reports whether the waiting batches leave room in the partition for a new record.
func (t *topicState) isUnreserved(partition int) bool {
	r := t.roomFor(nil)
	return r.fitsOne(partition)
}

// firstInTheWay returns the batch whose reservation keeps the sender from free room, or nil. If that batch waits
// only for another reservation, it returns the batch at the start of this chain.
func (t *topicState) firstInTheWay(s *Sender) (first *Sender) {
	if !t.hasBatches {
		return nil
	}
	free := t.freeRoom()
	for r, e := free, t.senders[manyPartitions].Front(); free.fits(s) && e != nil && e != s.place; {
		other := e.Value.(*Sender)
		if r.reserve(other.batch); r.fits(s) {
			e = e.Next()
		} else {
			first, s = other, other
			r, e = free, t.senders[manyPartitions].Front()
		}
	}
	return first
}

// nextAmongBatches is nextSender for a topic in which batches wait.
func (t *topicState) nextAmongBatches() *Sender {
	singles := make([]*Sender, 0, MaxPartitions+1) // the first of each queue
	for partition, queue := range t.senders {
		if partition != manyPartitions {
			singles = append(singles, queue.Front().Value.(*Sender))
		}
	}
	slices.SortFunc(singles, func(a, b *Sender) int { return cmp.Compare(a.number, b.number) })
	r, batches := t.freeRoom(), t.senders[manyPartitions].Front()
	for r.all > 0 && (batches != nil || len(singles) > 0) {
		var s *Sender
		if batches == nil || len(singles) > 0 && singles[0].number < batches.Value.(*Sender).number {
			s, singles = singles[0], singles[1:]
		} else {
			s, batches = batches.Value.(*Sender), batches.Next()
		}
		if r.fits(s) {
			return s
		}
		if s.batch != nil {
			r.reserve(s.batch)
		}
	}
	return nil
}
