package event

import (
	"fmt"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// A room says how many records a sender may add to a topic (EX-33, EX-34). Single records need
// it only while a batch waits; otherwise [topicState.hasRoom] is enough.
type room struct {
	places [MaxPartitions]int
	all    int64 // the sum of places, less the reserved ones that may be in any partition; can be negative
	isFull bool  // the budget is full, so only exempt partitions have places
}

// freeRoom returns the room of the topic as if no batch waited.
func (t *topicState) freeRoom() (r room) {
	r.isFull = t.budget != nil && t.budget.stored.all >= t.budget.max
	for i := range t.partitions {
		if !r.isFull || t.isExempt(i) {
			r.places[i] = t.capacity - t.retained(i)
			r.all += int64(r.places[i])
		}
	}
	return r
}

// roomFor returns the room that the batches before a waiting sender leave. For nil, it returns what all batches leave.
func (t *topicState) roomFor(s *Sender) room {
	r := t.freeRoom()
	if !t.hasBatches {
		return r
	}
	for e := t.senders[manyPartitions].Front(); e != nil && r.all > 0; e = e.Next() {
		if other := e.Value.(*Sender); s == nil || other.number < s.number {
			r.reserve(other.batch)
		} else {
			break
		}
	}
	return r
}

// fits reports whether there is room for the sender's record, or for all records of its batch.
func (r *room) fits(s *Sender) bool {
	if s.batch == nil {
		return r.fitsOne(s.partition)
	}
	return r.lacking(s.batch) == nil && int64(len(s.batch.records)) <= max(r.all, 0)
}

// lacking returns the first share of the batch that has no room, or nil.
func (r *room) lacking(b *sendBatch) *share {
	for i, s := range b.shares {
		if s.records > r.places[s.partition] {
			return &b.shares[i]
		}
	}
	return nil
}

// place publishes the sender's record or batch, which fits the room. It uses up r.
func (t *topicState) place(s *Sender, r *room) {
	b := s.batch
	if b == nil {
		s.position = t.placeOne(s.record, s.partition, r)
		return
	}
	for _, s := range b.shares { // first, so that records without a key leave this room
		r.places[s.partition] -= s.records
	}
	b.positions = make([]Position, len(b.records))
	for i, record := range b.records {
		b.positions[i] = t.placeOne(record, b.partitions[i], r)
	}
	b.records, b.partitions = nil, nil
}

func (t *topicState) placeOne(record entry, partition int, r *room) Position {
	if partition == anyPartition {
		for partition = t.turn % len(t.partitions); r.places[partition] == 0; {
			partition = (partition + 1) % len(t.partitions)
		}
		r.places[partition]--
		t.turn = partition + 1
	}
	t.count(record.size())
	return Position{partition, t.store(partition, record)}
}

// fullError says why the sender has found no room.
func (s *Sender) fullError() error {
	t := s.state
	if batch := t.firstInTheWay(s); batch != nil {
		why := strings.TrimPrefix(batch.fullError().Error(), broker.ErrFull.Error()+": ")
		return fmt.Errorf("%w: topic %q keeps its room for an earlier batch that waits: %s", broker.ErrFull, t.name, why)
	}
	if s.batch == nil {
		return t.fullError(s.partition, partitionName(s.partition))
	}
	r := t.freeRoom()
	if lacks := r.lacking(s.batch); lacks != nil {
		return t.fullError(lacks.partition, fmt.Sprintf("room for %d of %d records in partition %d", r.places[lacks.partition], lacks.records, lacks.partition))
	}
	fullest := slices.Index(r.places[:], slices.Min(r.places[:len(t.partitions)]))
	return t.fullError(fullest, fmt.Sprintf("room for %d of %d records in the partitions", r.all, len(s.batch.records)))
}
