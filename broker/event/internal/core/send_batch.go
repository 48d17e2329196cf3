package core

import (
	"fmt"
	"sync"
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
	if t.broker.replicated == nil { // otherwise the client has checked it
		if err := base.CheckRecordBytes(&t.broker.limits, records); err != nil {
			return nil, err
		}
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
	hasIDs := batch.ids != nil
	if err := s.sendBatch(timeout != 0); err != nil {
		return nil, err
	}
	if hasIDs { // it may have freed room
		s.state.sendWaiting()
	}
	return s, nil
}

// sendBatch publishes the sender's batch, or makes the sender wait.
func (s *Sender) sendBatch(mayWait bool) error {
	t := s.state
	old := s.findDuplicates()
	if s.batch.timings != nil {
		return s.sendTimed(&old)
	}
	switch r := t.roomFor(nil); {
	case r.fits(s):
		t.publishBatch(s.batch, &r, nil)
	case !mayWait:
		return s.fullError()
	default:
		s.enqueue()
	}
	return nil
}

// A sendBatch has the records of a sender of StartSendMany. Its lists are by record. Only the receipts outlast the
// publication.
type sendBatch struct {
	records    []stored.Record
	partitions []int           // the partition in which the record must be, anyPartition, or a mark of a duplicate
	ids        []stored.IDHash // nil if no record has an id
	timings    []timing        // nil if no record is delayed or has the option Latest
	receipts   []base.Receipt  // nil until the first is known

	need need // of the records that enter the log

	needsLease bool // on a cluster: it reserves room only while its client has a lease
	isPaused   bool // that lease has ended
}

// Marks of duplicates in sendBatch.partitions. Files and clusters store them.
const (
	knownDuplicate = -3 // the record has its receipt
	firstRepeat    = -4 // less i: the record has the id of record i of the batch
)

func (b *sendBatch) isDuplicate(i int) bool { return b.partitions[i] <= knownDuplicate }

func (b *sendBatch) isDelayed(i int) bool { return b.timings != nil && b.timings[i].due != 0 }

func (b *sendBatch) id(i int) stored.IDHash {
	if b.ids == nil {
		return stored.IDHash{}
	}
	return b.ids[i]
}

func (b *sendBatch) timing(i int) timing {
	if b.timings == nil {
		return timing{}
	}
	return b.timings[i]
}

// setAt sets an element of a list that is nil as long as all its n elements are zero.
func setAt[T comparable](list *[]T, n, i int, value T) {
	if *list == nil && value != *new(T) {
		*list = make([]T, n)
	}
	if *list != nil {
		(*list)[i] = value
	}
}

// newSendBatch validates everything except the partitions, which depend on the topic.
func (b *Broker) newSendBatch(records []base.ProducerRecord) (*sendBatch, error) {
	batch := &sendBatch{records: make([]stored.Record, len(records)), partitions: make([]int, len(records))}
	var now time.Time // in memory, it is read only if a record needs it
	if b.replicated != nil {
		now = b.replicated.call.Time
	}
	var callTime func() int64
	var bytes int64
	var o base.SendOptions
	for i := range records {
		// The check precedes the record, because the last record may exceed max_bytes, as a single record may.
		if b.budget != nil && bytes >= b.budget.max {
			return nil, neverFits("the first %d of %d count as %d bytes, but the option max_bytes is %d",
				i, len(records), bytes, b.budget.max)
		}
		r := &records[i]
		o.Key, o.Headers, o.Time, o.ID = r.Key, r.Headers, r.Time, r.ID
		o.Delay, o.NotBefore, o.Replace, o.Latest = r.Delay, r.NotBefore, r.Replace, r.Latest
		if o.Time.IsZero() {
			if now.IsZero() {
				now = time.Now()
			}
			o.Time = now
		}
		record, err := b.newRecord(r.Payload, &o)
		if err == nil && !isPlain(&o) {
			if callTime == nil {
				callTime = sync.OnceValue(b.callTime) // equal delays end together
			}
			var when timing
			when, err = timingOf(&o, callTime)
			setAt(&batch.timings, len(records), i, when)
			setAt(&batch.ids, len(records), i, stored.HashID(o.ID))
		}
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
	b.need = b.needOf(false)
	if err := t.checkCanFit(b.need, ""); err != nil {
		return err
	}
	if b.timings != nil {
		if err := t.checkCanFit(b.needOf(true), " delayed records"); err != nil {
			return err
		}
	}
	return b.markRepeats()
}

// checkCanFit needs no lock. what follows the number in the error.
func (t *topicState) checkCanFit(d need, what string) error {
	for _, s := range d.shares {
		if s.records > t.capacity {
			return neverFits("%d%s are for partition %d, but capacity_per_partition is %d",
				s.records, what, s.partition, t.capacity)
		}
	}
	if most := int64(len(t.partitions)) * int64(t.capacity); int64(d.records) > most {
		return neverFits("they are %d%s, but all partitions of topic %q together hold %d",
			d.records, what, t.name, most)
	}
	return nil
}

func neverFits(format string, args ...any) error {
	return base.Invalid("records", "can never fit: %s", fmt.Sprintf(format, args...))
}

// markRepeats marks the records whose id an earlier record of the batch has (EX-40).
func (b *sendBatch) markRepeats() error {
	if b.ids == nil {
		return nil
	}
	firsts := make(map[stored.IDHash]int, len(b.ids))
	for i, id := range b.ids {
		first, isRepeat := firsts[id]
		switch {
		case id.IsZero():
		case !isRepeat:
			firsts[id] = i
		case b.timing(i).replaces:
			return base.Invalid("records", "%s of record %d: record %d has the same id", b.timing(i).option(), i, first)
		default:
			b.partitions[i] = firstRepeat - first
		}
	}
	return nil
}

// findDuplicates marks the records whose id the topic remembers, and returns what the batch replaces.
func (s *Sender) findDuplicates() (old replacement) {
	t := s.state
	b := s.batch
	if b.ids == nil {
		return old
	}
	for i, id := range s.newIDs {
		if receipt := t.ids.findDuplicate(id, t.delays, b.timing(i), &old); receipt.Duplicate {
			b.markDuplicate(i, receipt)
		} else if b.timing(i).isLatest {
			old.latest = append(old.latest, b.records[i])
		}
	}
	b.need = b.needOf(false)
	return old
}

func (b *sendBatch) markDuplicate(i int, receipt base.Receipt) {
	setAt(&b.receipts, len(b.records), i, receipt)
	b.partitions[i] = knownDuplicate
}

// needOf returns the room that the delayed records need, or that the others need.
func (b *sendBatch) needOf(delayed bool) (d need) {
	var counts [base.MaxPartitions]int
	for i, partition := range b.partitions {
		if b.isDuplicate(i) || b.isDelayed(i) != delayed {
			continue
		}
		d.records++
		if partition == anyPartition {
			d.anywhere++
		} else {
			counts[partition]++
		}
	}
	for partition, n := range counts {
		if n > 0 {
			d.shares = append(d.shares, share{partition, n})
		}
	}
	return d
}

// publishBatch publishes a batch that fits the rooms, and uses them up. inDelays is only for a batch with timings,
// and the shares of its delayed records must be set aside in it.
func (t *topicState) publishBatch(b *sendBatch, inLog, inDelays *room) {
	inLog.setAside(&b.need)
	if b.receipts == nil {
		b.receipts = make([]base.Receipt, len(b.records))
	}
	var entered uint64 // the partitions whose logs have got a record of the batch
	for i, record := range b.records {
		switch partition := b.partitions[i]; {
		case partition == knownDuplicate:
			t.ids.countDuplicates(1)
		case partition <= firstRepeat:
			b.receipts[i] = b.receipts[firstRepeat-partition]
			b.receipts[i].Duplicate = true
			t.ids.countDuplicates(1)
		case b.isDelayed(i):
			b.receipts[i] = t.delay(t.takeTurn(partition, inDelays), record, b.id(i), b.timings[i])
		default:
			partition = t.takeTurn(partition, inLog)
			records := b.need.records
			if entered&base.Bit(partition) != 0 {
				records = 0
			}
			entered |= base.Bit(partition)
			b.receipts[i] = t.publishAt(partition, record, b.id(i), records)
		}
	}
	*b = sendBatch{receipts: b.receipts, needsLease: b.needsLease, isPaused: b.isPaused}
}
