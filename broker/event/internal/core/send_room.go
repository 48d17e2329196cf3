package core

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// A room says how many records a sender may add to a topic (EX-33, EX-34). Single records need
// it only while a batch waits; otherwise hasRoom is enough.
type room struct {
	free   [base.MaxPartitions]int // by partition: the number of records
	all    int64                   // the sum of free, less what is reserved for any partition; can be negative
	isFull bool                    // the budget is full, so only exempt partitions have room
}

// A need is the room that records need.
type need struct {
	shares   []share // of the partitions that records must be in
	anywhere int     // number of records for anyPartition
	records  int     // number of all records
}

// A share is the number of records of a batch that must be in a partition.
type share struct{ partition, records int }

// freeRoom returns the room of the topic as if no batch waited.
func (t *topicState) freeRoom() (r room) {
	r.isFull = t.account.budget.isFull()
	relieved := t.history.relieved()
	for i := range t.partitions {
		if !r.isFull || t.isExempt(i) {
			r.free[i] = max(t.capacity-t.partitions[i].used(relieved), 0) // a salvage, replay or stop may exceed it
			r.all += int64(r.free[i])
		}
	}
	return r
}

// roomFor returns the room that the batches before a waiting sender leave. For nil, it returns the room that all
// batches leave.
func (t *topicState) roomFor(s *Sender) room {
	r := t.freeRoom()
	if !t.senders.hasBatches() {
		return r
	}
	for e := t.senders.batches.Front(); e != nil && r.all > 0; e = e.Next() {
		other := e.Value.(*Sender)
		if s != nil && other.number >= s.number {
			break
		}
		r.reserve(other.batch)
	}
	return r
}

// reserve takes away the room that a waiting batch needs (EX-34). Nothing stores a reservation: it
// follows from the queue. Single records that wait reserve nothing, because they take the first room at once.
func (r *room) reserve(b *sendBatch) {
	if b.isPaused {
		return
	}
	if r.isFull { // one record would end the exemption of a partition, and so take all its room
		r.all = 0
		return
	}
	r.all -= int64(b.need.anywhere)
	for _, s := range b.need.shares {
		n := min(s.records, r.free[s.partition])
		r.free[s.partition] -= n
		r.all -= int64(n)
	}
}

// fits reports whether there is room for the sender's record, or for all records of its batch.
func (r *room) fits(s *Sender) bool {
	if s.batch == nil {
		return r.fitsOne(s.partition)
	}
	return r.holds(&s.batch.need)
}

func (r *room) holds(d *need) bool { return r.lacking(d) == nil && int64(d.records) <= max(r.all, 0) }

// fitsOne reports whether there is room for a record in the partition, which may be anyPartition.
func (r *room) fitsOne(partition int) bool {
	return r.all > 0 && (partition == anyPartition || r.free[partition] > 0)
}

// lacking returns the first share that has no room, or nil.
func (r *room) lacking(d *need) *share {
	for i, s := range d.shares {
		if s.records > r.free[s.partition] {
			return &d.shares[i]
		}
	}
	return nil
}

// isUnreserved reports whether the waiting batches leave room in the partition for a new record.
func (t *topicState) isUnreserved(partition int) bool {
	r := t.roomFor(nil)
	return r.fitsOne(partition)
}

// setAside takes away the room of the shares, so that the records which take turns leave it.
func (r *room) setAside(d *need) {
	for _, s := range d.shares {
		r.free[s.partition] -= s.records
	}
}

// takeTurn returns the partition. For anyPartition, it chooses the next one with room, and uses that up.
func (t *topicState) takeTurn(partition int, r *room) int {
	if partition != anyPartition {
		return partition
	}
	partition = t.turn % len(t.partitions)
	for r.free[partition] == 0 {
		partition = (partition + 1) % len(t.partitions)
	}
	r.free[partition]--
	t.turn = partition + 1
	return partition
}
