package core

import (
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// StartSendMany publishes all records at once if they have room. Otherwise the sender that it returns waits in the
// queue. If the timeout is 0, the call fails instead, because other calls would miss the batch's room for a moment.
func (t *Topic) StartSendMany(records []base.ProducerRecord, timeout time.Duration) (*Sender, error) {
	if _, err := t.current(); err != nil {
		return nil, err
	}
	if err := base.CheckSendMany(len(records), timeout); err != nil {
		return nil, err
	}
	batch, err := t.broker.newSendBatch(records)
	if err != nil {
		return nil, err
	}
	s := &Sender{topic: *t, partition: manyPartitions, batch: batch}
	if err := s.lock(func(state *topicState) error { return batch.choosePartitions(state, records) }); err != nil {
		return nil, err
	}
	defer s.state.mu.Unlock()
	switch r := s.state.roomFor(nil); {
	case r.fits(s):
		s.state.publishInto(s, &r)
	case timeout == 0:
		return nil, s.fullError()
	default:
		s.state.enqueue(s)
	}
	return s, nil
}

// A sendBatch has the records of a sender of StartSendMany.
type sendBatch struct {
	records    []stored.Record // nil once they are published
	partitions []int           // by record: the partition in which it must be, or anyPartition; nil once published
	positions  []base.Position // by record, once they are published

	shares   []share // of the partitions that records must be in
	anywhere int     // number of records for anyPartition

	needsLease bool // on a cluster: it reserves room only while its client has a lease
	isPaused   bool // that lease has ended
}

// A share is the number of records of a batch that must be in a partition.
type share struct{ partition, records int }

// newSendBatch validates everything except the partitions, which depend on the topic.
func (b *Broker) newSendBatch(records []base.ProducerRecord) (*sendBatch, error) {
	batch := &sendBatch{records: make([]stored.Record, len(records)), partitions: make([]int, len(records))}
	var now time.Time // read only if a record needs it, because a replicated broker must read no clock
	var bytes int64
	for i := range records {
		if b.budget != nil && bytes >= b.budget.max {
			return nil, neverFits("the first %d of %d count as %d bytes, but the option max_bytes is %d",
				i, len(records), bytes, b.budget.max)
		}
		o := base.SendOptions{Key: records[i].Key, Headers: records[i].Headers, Time: records[i].Time}
		if o.Time.IsZero() {
			if now.IsZero() {
				now = time.Now()
			}
			o.Time = now
		}
		record, err := b.newRecord(records[i].Payload, &o)
		if err != nil {
			return nil, base.InvalidItem(err, "records", "record", i)
		}
		batch.records[i] = record
		bytes += int64(record.Size())
	}
	return batch, nil
}

// choosePartitions sets the partitions, and fails if even the empty topic has no room for the batch.
func (b *sendBatch) choosePartitions(t *topicState, records []base.ProducerRecord) error {
	for i := range records {
		partition, err := t.choosePartition(records[i].Partition, records[i].Key)
		if err != nil {
			return base.InvalidItem(err, "records", "record", i)
		}
		b.partitions[i] = partition
	}
	b.countShares()
	for _, s := range b.shares {
		if s.records > t.capacity {
			return neverFits("%d are for partition %d, but capacity_per_partition is %d",
				s.records, s.partition, t.capacity)
		}
	}
	if most := int64(len(t.partitions)) * int64(t.capacity); int64(len(records)) > most {
		return neverFits("they are %d, but all partitions of topic %q together hold %d", len(records), t.name, most)
	}
	return nil
}

func neverFits(format string, args ...any) error {
	return base.Invalid("records", "can never fit: %s", fmt.Sprintf(format, args...))
}

// countShares derives shares and anywhere from the partitions.
func (b *sendBatch) countShares() {
	var counts [base.MaxPartitions]int
	b.shares = nil
	b.anywhere = 0
	for _, partition := range b.partitions {
		if partition == anyPartition {
			b.anywhere++
		} else {
			counts[partition]++
		}
	}
	for partition, n := range counts {
		if n > 0 {
			b.shares = append(b.shares, share{partition, n})
		}
	}
}
