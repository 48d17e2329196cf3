package event

import (
	"context"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// A ProducerRecord is one record of [Broker.SendMany]. Key, Headers, Time and Partition have the meaning
// and the defaults that they have in [SendOptions]. A record of a batch cannot be delayed.
type ProducerRecord struct {
	Payload   string
	Key       string
	Headers   []Header
	Time      time.Time
	Partition *int
}

// SendManyOptions are the options of [Broker.SendMany]. The zero value has the defaults.
type SendManyOptions struct {
	// Timeout is how long to wait for room, at most [MaxWait], or [Forever] to wait until the
	// context ends. By default SendMany does not wait.
	Timeout time.Duration
}

// SendMany publishes up to [MaxBatch] records at one instant, and returns their positions. It publishes
// all records or none. In a file or on a cluster, the batch is one call.
//
// SendMany waits like [Broker.Send] until there is room for all records. Meanwhile, later calls of Send,
// SendMany and Publish do not get the room that the batch needs.
//
// SendMany fails like Send. It also fails with [broker.ErrInvalidArgument] if the batch can never fit,
// because it exceeds the capacity of a partition or of the topic, or Options.MaxBytes.
func (b *Broker) SendMany(ctx context.Context, topic string, records []ProducerRecord, o SendManyOptions) ([]Position, error) {
	found, err := b.topics.find(topic)
	if err != nil {
		return nil, err
	}
	t := Topic{b, found}
	return t.SendMany(ctx, records, o)
}

// SendMany publishes all records or none, like [Broker.SendMany].
func (t *Topic) SendMany(ctx context.Context, records []ProducerRecord, o SendManyOptions) (positions []Position, err error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	s, err := t.startSendMany(ctx, records, o.Timeout)
	if err == nil {
		s.waitAtMost(ctx, o.Timeout)
		positions, err = s.StopMany()
	}
	if err != nil {
		return nil, withEnd(ctx, err)
	}
	return positions, nil
}

// StartSendMany does the same as [Topic.SendMany], but does not wait: if there is no room, the batch
// waits in a queue until you call [Sender.StopMany], which returns the result.
func (t *Topic) StartSendMany(records []ProducerRecord) (*Sender, error) {
	return t.startSendMany(context.Background(), records, Forever)
}

// startSendMany fails if there is no room and the timeout is 0. Such a batch must not enter the queue,
// because other calls would miss its room for a moment.
func (t *Topic) startSendMany(ctx context.Context, records []ProducerRecord, timeout time.Duration) (*Sender, error) {
	if _, err := t.current(); err != nil {
		return nil, err
	}
	if err := broker.CheckCount("records", len(records), MaxBatch); err != nil {
		return nil, err
	}
	if err := checkTimeout(timeout); err != nil {
		return nil, err
	}
	if t.broker.remote != nil {
		return t.broker.remote.startSendMany(ctx, t.Name(), records, timeout != 0)
	}
	batch, err := t.broker.newSendBatch(records)
	if err != nil {
		return nil, err
	}
	s := &Sender{topic: *t, partition: manyPartitions, batch: batch}
	if err := s.lock(func(state *topicState) error { return batch.choose(state, records) }); err != nil {
		return nil, err
	}
	defer s.state.mu.Unlock()
	switch r := s.state.roomFor(nil); {
	case r.fits(s):
		s.state.place(s, &r)
	case timeout == 0:
		return nil, s.fullError()
	default:
		s.state.enqueue(s)
	}
	return s, nil
}

// manyPartitions is the partition of a sender with a batch.
const manyPartitions = -2

// A sendBatch has the records of a [Sender] from [Topic.StartSendMany].
type sendBatch struct {
	records    []entry    // nil when they are published
	partitions []int      // in which each record must be, or anyPartition; likewise
	positions  []Position // of the records, once they are published

	shares []share // of the partitions that records must be in
	loose  int     // records for anyPartition
}

// A share is the number of records of a batch that must be in a partition.
type share struct{ partition, records int }

func (r *ProducerRecord) options() SendOptions {
	return SendOptions{Key: r.Key, Headers: r.Headers, Time: r.Time, Partition: r.Partition}
}

// newSendBatch validates everything except the partitions, which depend on the topic.
func (b *Broker) newSendBatch(records []ProducerRecord) (*sendBatch, error) {
	batch := &sendBatch{records: make([]entry, len(records)), partitions: make([]int, len(records))}
	var now time.Time
	var bytes int64
	for i := range records {
		if b.budget != nil && bytes >= b.budget.max {
			return nil, neverFits("the first %d of %d count as %d bytes, but the option max_bytes is %d", i, len(records), bytes, b.budget.max)
		}
		o := records[i].options()
		if o.Time.IsZero() {
			if now.IsZero() {
				now = time.Now()
			}
			o.Time = now
		}
		var err error
		if batch.records[i], err = b.newRecord(records[i].Payload, &o); err != nil {
			return nil, batchError(err, "records", "record", i)
		}
		bytes += int64(batch.records[i].size())
	}
	return batch, nil
}

// choose sets the partitions, and fails if even the empty topic has no room for the batch.
func (b *sendBatch) choose(t *topicState, records []ProducerRecord) (err error) {
	for i := range records {
		o := records[i].options()
		if b.partitions[i], err = o.partition(t); err != nil {
			return batchError(err, "records", "record", i)
		}
	}
	b.countShares()
	for _, s := range b.shares {
		if s.records > t.capacity {
			return neverFits("%d are for partition %d, but capacity_per_partition is %d", s.records, s.partition, t.capacity)
		}
	}
	if most := int64(len(t.partitions)) * int64(t.capacity); int64(len(records)) > most {
		return neverFits("they are %d, but all partitions of topic %q together hold %d", len(records), t.name, most)
	}
	return nil
}

func neverFits(format string, args ...any) error {
	return &broker.ArgumentError{Argument: "records", Reason: "can never fit: " + fmt.Sprintf(format, args...)}
}

// countShares derives shares and loose from the partitions.
func (b *sendBatch) countShares() {
	var counts [MaxPartitions]int
	b.shares, b.loose = nil, 0
	for _, partition := range b.partitions {
		if partition == anyPartition {
			b.loose++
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
