package core

import (
	"slices"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A delayQueue has the delayed records of a partition.
type delayQueue struct {
	inMemory delayList
	runs     pqueue.Queue[*stored.Run] // in a file: the records on the disk
	count    int                       // number of records in both
}

// A delayedRecord is a delayed record with its place: in memory, or in a run from which it was just read.
type delayedRecord struct {
	stored.Delayed
	id        stored.IDHash
	partition int
	run       *stored.Run // nil if the record is in memory
	index     int64       // in the run

	sameID *delayedRecord // see [delayIndex]
}

// Before implements [pqueue.Element].
func (d *delayedRecord) Before(other *delayedRecord) bool { return d.Time.Compare(other.Time) < 0 }

// A delayIndex finds delayed records by their id. After a salvage, several records may have one id. They form a list
// that begins with the last that was sent, so that a broker which is restored from a snapshot finds the same one.
type delayIndex map[stored.IDHash]*delayedRecord

func (x delayIndex) add(d *delayedRecord) {
	if d.id.IsZero() {
		return
	}
	head := x[d.id]
	link := &head
	for *link != nil && (*link).Time.Number > d.Time.Number {
		link = &(*link).sameID
	}
	d.sameID = *link
	*link = d
	x[d.id] = head
}

func (x delayIndex) remove(d *delayedRecord) {
	if d.id.IsZero() || d.run != nil {
		return
	}
	head := x[d.id]
	link := &head
	for *link != d {
		link = &(*link).sameID
	}
	*link = d.sameID
	if head == nil {
		delete(x, d.id)
	} else {
		x[d.id] = head
	}
}

// first returns the time of the first record, and whether a run has that record. The time is [base.Never] if the
// queue is empty.
func (q *delayQueue) first() (first stored.DueTime, inRun bool) {
	first.Due = base.Never
	if d := q.inMemory.first(); d != nil {
		first = d.Time
	}
	if len(q.runs) > 0 && q.runs[0].Next.Compare(first) < 0 {
		return q.runs[0].Next, true
	}
	return first, false
}

// isFirst compares places, because the time of a run is not exact after the clock was set back to 1970.
func (q *delayQueue) isFirst(d *delayedRecord) bool {
	if _, inRun := q.first(); inRun {
		return d.run == q.runs[0] && d.index == d.run.Records.First
	}
	return d == q.inMemory.first()
}

func (q *delayQueue) due() int64 {
	first, _ := q.first()
	return first.Due
}

// readDelayed returns the record with this number in a run of the partition.
func readDelayed(from remote.BlockReader, partition int, run *stored.Run, number int64) *delayedRecord {
	d := &delayedRecord{Delayed: run.Read(from, number), partition: partition, run: run, index: number}
	d.id = d.Record.IDHash()
	return d
}

// remove removes a record of the queue.
func (q *delayQueue) remove(from remote.BlockReader, d *delayedRecord) {
	q.count--
	if d.run == nil {
		q.inMemory.remove(d)
		return
	}
	d.run.Remove(from, d.index)
	if d.run != q.runs[0] {
		q.runs = slices.DeleteFunc(q.runs, func(r *stored.Run) bool { return r.Len() == 0 })
		q.runs.Reorder()
		return
	}
	q.runs.RemoveFirst()
	if d.run.Len() > 0 {
		q.runs.Add(d.run)
	}
}
