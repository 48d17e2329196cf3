package core

import (
	"iter"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Delays returns the number of delayed records, and when the earliest is due, or else the zero time.
func (v View) Delays() (count int, nextDue time.Time) {
	return v.topic.delays.len(), v.topic.delays.firstDue()
}

// Delayed yields at most limit delayed records of all partitions that come after this place, in their order (EX-41).
func (v View) Delayed(afterDue, afterSequence int64, limit int) iter.Seq[base.DelayedRecord] {
	return func(yield func(base.DelayedRecord) bool) {
		from := stored.DueTime{Due: afterDue, Number: min(afterSequence, base.Never-1) + 1}
		for d := range v.topic.delays.recordsFrom(from, limit) {
			record := v.topic.partitions[d.partition].consumerRecord(base.Delayed, d.Record)
			if !yield(base.DelayedRecord{Record: record, Due: time.UnixMilli(d.Time.Due), Sequence: d.Time.Number}) {
				return
			}
		}
	}
}

// recordsFrom yields at most limit delayed records from this time on, in their order. They must not change meanwhile.
// d may be nil.
func (d *delays) recordsFrom(from stored.DueTime, limit int) iter.Seq[*delayedRecord] {
	return func(yield func(*delayedRecord) bool) {
		if d == nil {
			return
		}
		var next pqueue.Queue[*delayedRecord] // the next record of each run, and of each list in memory
		addFromMemory := func(record *delayedRecord) {
			if record != nil {
				next.Add(record)
			}
		}
		// A record of a run waits with only its time, so that a damaged block behind the page is not read.
		addFromRun := func(partition int, run *stored.Run, number int64) {
			if number = run.SkipCancelled(number); number < run.Records.End {
				unread := stored.Delayed{Time: run.TimeOf(d.replicated.blocks, number)}
				next.Add(&delayedRecord{Delayed: unread, partition: partition, run: run, index: number})
			}
		}
		for i := range d.partitions {
			addFromMemory(d.partitions[i].inMemory.firstFrom(from))
			for _, run := range d.partitions[i].runs {
				addFromRun(i, run, run.SearchOnce(d.replicated.blocks, from))
			}
		}
		for left := limit; left > 0 && len(next) > 0; left-- {
			record := next.RemoveFirst()
			if record.run != nil {
				record = readDelayed(d.replicated.blocks, record.partition, record.run, record.index)
			}
			if !yield(record) {
				return
			}
			if record.run == nil {
				addFromMemory(d.partitions[record.partition].inMemory.after(record))
			} else if left > 1 {
				addFromRun(record.partition, record.run, record.index+1)
			}
		}
	}
}
