package core

import (
	"cmp"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// delays has the delayed records of a topic (EX-27). No timer publishes them, because a replicated broker reads no
// clock; the calls that take records do.
type delays struct {
	partitions  []delayQueue
	count       int    // number of records; at least 1
	first       int64  // when the earliest record is due
	last        int64  // number of the last record
	series      int64  // see [stored.Delays]
	hasQueued   bool   // see [stored.Delays]
	blocked     uint64 // set of the partitions whose first record has found no room (EX-28)
	quarantined uint64 // set of the partitions whose first record is in a damaged block

	byID delayIndex // the records in memory that have an id

	// What it needs of its topic and its broker. These fields never change.
	logs       []partition // which the records enter when they are due
	limits     *topicLimits
	account    *account
	replicated *Replicated // nil in memory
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
	q.inMemory.add(record)
	q.count++
	d.count++
	d.first = min(d.first, record.Time.Due)
	d.byID.add(record)
	d.account.count(record.Record.Size())
}

// addNew adds a record with the next sequence number.
func (d *delays) addNew(partition int, record stored.Record, id stored.IDHash, when timing) {
	if d.partitions[partition].inMemory.count == 0 && d.replicated.isFile() {
		d.replicated.Estimate.AddRun(len(d.partitions))
	}
	d.last++
	d.add(&delayedRecord{id: id, partition: partition, Delayed: stored.Delayed{
		Time:     stored.DueTime{Due: when.due, Number: d.last},
		Record:   record,
		Relative: when.isRelative && d.replicated.movesWaitsWithClock(),
	}})
}

// remove removes a record, and reports whether it was its partition's first.
func (d *delays) remove(record *delayedRecord) (wasFirst bool) {
	q := &d.partitions[record.partition]
	wasFirst = q.isFirst(record)
	if record.run != nil && d.replicated.countsFreedBytes() {
		record.run.Free(record.index, record.Record)
	}
	q.remove(d.replicated.blockReader(), record)
	d.byID.remove(record)
	d.count--
	if wasFirst {
		d.blocked &^= base.Bit(record.partition) // the next record may not be due
		d.findFirst()
	}
	d.account.count(-record.Record.Size())
	return wasFirst
}

// loadFirst returns the partition's first record, with a content that can stay in memory.
func (d *delays) loadFirst(partition int) *delayedRecord {
	q := &d.partitions[partition]
	if _, inRun := q.first(); !inRun {
		return q.inMemory.first()
	}
	first := readDelayed(d.logs[partition].useDelayedBlocks(), partition, q.runs[0], q.runs[0].Records.First)
	first.Record = d.moveFromRun(first)
	return first
}

// mayPublish reports false if a full disk (FI-06) or a quarantine keeps due records out of the partition.
func (d *delays) mayPublish(partition int) bool {
	return d.quarantined&base.Bit(partition) == 0 &&
		(d.limits.diskFullUntil <= d.replicated.time() || d.logs[partition].retained() == 0)
}

// moveFromRun returns the content of a record that was read from a run, and that stays in memory from now on.
func (d *delays) moveFromRun(read *delayedRecord) stored.Record {
	record := read.Record
	record.Text = strings.Clone(record.Text) // otherwise it would keep its whole block in memory
	d.replicated.Estimate.AddMoved(record, false)
	if !read.id.IsZero() {
		d.replicated.estimateID()
	}
	return record
}

// nextDue returns the time from which publishDue changes one of these partitions, or [base.Never]. d may be nil.
func (d *delays) nextDue(partitions uint64) int64 {
	at := int64(base.Never)
	if d == nil {
		return at
	}
	for i := range d.logs {
		isBlocked := d.blocked&base.Bit(i) != 0 && d.logs[i].isAtCapacity()
		if partitions&^d.quarantined&base.Bit(i) == 0 || isBlocked {
			continue
		}
		due := d.partitions[i].due()
		if d.logs[i].retained() > 0 {
			due = max(due, d.limits.diskFullUntil)
		}
		at = min(at, due)
	}
	return at
}

// findInRuns returns the record with this id and time. It returns nil if the record was published or cancelled since
// its place was stored, or if d is nil.
func (d *delays) findInRuns(id stored.IDHash, place stored.IDPlace, at stored.DueTime) *delayedRecord {
	if d == nil {
		return nil
	}
	partition := int(place.Partition)
	var failure error // a damaged block of one run does not matter if another run has the record
	for _, run := range d.partitions[partition].runs {
		if !run.MayHave(at, place.Relative) {
			continue
		}
		number, err := run.Find(d.replicated.blocks, at, id)
		if number >= 0 {
			return readDelayed(d.replicated.blocks, partition, run, number)
		}
		failure = cmp.Or(failure, err)
	}
	return block.Must[*delayedRecord](nil, failure)
}
