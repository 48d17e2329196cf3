package core

import (
	"container/heap"
	"math/bits"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// delays has the delayed records of a topic (EX-27). No timer publishes them, because a replicated broker reads no
// clock; the calls that take records do.
type delays struct {
	partitions  []delayQueue
	count       int    // number of records; at least 1
	first       int64  // when the earliest record is due
	last        int64  // number of the last record
	series      int64  // see [stored.Delays]
	blocked     uint64 // set of the partitions whose first record has found no room (EX-28)
	quarantined uint64 // set of the partitions whose first record is in a damaged block

	byID   delayIndex   // the records in memory that have an id
	ending *endingQueue // between two steps of EndDelays, or nil
}

// firstDue returns when the earliest record is due, or the zero time if d is nil.
func (d *delays) firstDue() time.Time {
	if d == nil {
		return time.Time{}
	}
	return time.UnixMilli(d.first)
}

// len returns the number of records. d may be nil.
func (d *delays) len() int {
	if d == nil {
		return 0
	}
	return d.count
}

func (d *delays) findFirst() {
	d.first = base.Never
	for i := range d.partitions {
		d.first = min(d.first, d.partitions[i].due())
	}
}

// add adds a record in memory.
func (d *delays) add(record *delayedRecord) {
	q := &d.partitions[record.partition]
	heap.Push(&q.inMemory, record)
	q.count++
	d.count++
	d.first = min(d.first, record.Time.Due)
	d.byID.add(record)
}

func newDelays(partitions int) *delays {
	return &delays{partitions: make([]delayQueue, partitions), first: base.Never, byID: delayIndex{}}
}

// delay adds a delayed record to a partition that has room for it.
func (t *topicState) delay(partition int, record stored.Record, id stored.IDHash, when timing) base.Receipt {
	t.account.budget.giveWay()
	t.addDelayed(partition, record, id, when)
	receipt := base.Receipt{Partition: partition, Offset: base.Delayed}
	if !id.IsZero() {
		t.ensureIDs()
		t.endWaitsFor(id, receipt)
	}
	return receipt
}

// addDelayed gives the record the next sequence number, and puts it into the partition's queue.
func (t *topicState) addDelayed(partition int, record stored.Record, id stored.IDHash, when timing) {
	if t.delays == nil {
		t.delays = newDelays(len(t.partitions))
	}
	d := t.delays
	q := &d.partitions[partition]
	if when.due < q.due() {
		t.groupList.wakeForDelays(partition)
	}
	if len(q.inMemory) == 0 && t.replicated.isFile() {
		t.replicated.Estimate.AddRun(len(t.partitions))
	}
	d.last++
	d.add(&delayedRecord{id: id, partition: partition, Delayed: stored.Delayed{
		Time:     stored.DueTime{Due: when.due, Number: d.last},
		Record:   record,
		Relative: when.isRelative && t.replicated.hasLevel(remote.ClockLevel),
	}})
	t.account.count(record.Size())
}

// removeDelayed removes a record that is published or cancelled, and reports whether it was its partition's first.
func (t *topicState) removeDelayed(record *delayedRecord) (wasFirst bool) {
	d := t.delays
	q := &d.partitions[record.partition]
	wasFirst = q.isFirst(record)
	q.remove(t.replicated.blockReader(), record)
	d.byID.remove(record)
	d.count--
	if d.count == 0 {
		t.delays = nil
	} else if wasFirst {
		d.blocked &^= base.Bit(record.partition) // the next record may not be due
		d.findFirst()
	}
	t.account.count(-record.Record.Size())
	return wasFirst
}

// publishDue publishes the records that are due (EX-28).
func (t *topicState) publishDue(now int64) {
	for i := 0; t.delays != nil && t.delays.first <= now && i < len(t.partitions); i++ {
		d := t.delays
		var published moveCount
		for !published.isEnough() && d.partitions[i].due() <= now && t.mayPublish(i) {
			if t.partitions[i].isAtCapacity() {
				if d.blocked&base.Bit(i) == 0 {
					t.progressCount++
				}
				d.blocked |= base.Bit(i)
				break
			}
			published.add(t.publishFirst(i))
		}
	}
}

// mayPublish reports false if a full disk (FI-06) or a quarantine keeps due records out of the partition.
func (t *topicState) mayPublish(partition int) bool {
	return t.delays.quarantined&base.Bit(partition) == 0 &&
		(t.diskFullUntil <= t.replicated.time() || t.partitions[partition].retained() == 0)
}

// publishBlocked publishes the records that have waited for room, if they have room now.
func (t *topicState) publishBlocked() {
	for blocked := t.delays.blocked; blocked != 0; blocked &= blocked - 1 {
		if i := bits.TrailingZeros64(blocked); !t.partitions[i].isAtCapacity() && t.mayPublish(i) {
			t.publishFirst(i)
			t.groupList.wakeForDelays(i)
		}
	}
}

// publishFirst moves the partition's first delayed record into its log, and returns its size.
func (t *topicState) publishFirst(partition int) int {
	q := &t.delays.partitions[partition]
	var first *delayedRecord
	if _, inRun := q.first(); inRun {
		first = readDelayed(t.partitions[partition].useDelayedBlocks(), partition, q.runs[0], q.runs[0].Records.First)
		first.Record = t.moveFromRun(first)
	} else {
		first = q.inMemory[0]
	}
	t.progressCount++
	t.removeDelayed(first)
	t.trackArrival(partition, first.Time.Due)
	record := first.Record
	if t.replicated.hasLevel(replayLevel) {
		due := first.Time.Due
		if first.Relative {
			due = t.broker.onSystemClock(due)
		}
		record = record.WithDue(due)
	}
	offset := t.partitions[partition].append(record)
	if !first.id.IsZero() {
		t.rememberID(first.id, stored.IDPlace{
			Partition: int32(partition), Offset: offset, WasDelayed: true, Key: t.keyHint(record),
		})
		t.outdateDeadLetters(record, searchRecent)
	}
	return first.Record.Size()
}

// moveFromRun returns the content of a record that was read from a run, and that stays in memory from now on.
func (t *topicState) moveFromRun(d *delayedRecord) stored.Record {
	record := d.Record
	record.Text = strings.Clone(record.Text) // otherwise it would keep its whole block in memory
	t.replicated.Estimate.AddMoved(record, false)
	if !d.id.IsZero() {
		t.replicated.estimateID()
	}
	return record
}

// nextDue returns the time from which publishDue changes one of these partitions, or [base.Never].
func (t *topicState) nextDue(partitions uint64) int64 {
	at := int64(base.Never)
	if t.delays == nil {
		return at
	}
	for i := range t.partitions {
		isBlocked := t.delays.blocked&base.Bit(i) != 0 && t.partitions[i].isAtCapacity()
		if partitions&^t.delays.quarantined&base.Bit(i) == 0 || isBlocked {
			continue
		}
		due := t.delays.partitions[i].due()
		if t.partitions[i].retained() > 0 {
			due = max(due, t.diskFullUntil)
		}
		at = min(at, due)
	}
	return at
}
