package core

import (
	"iter"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// Delayed yields the delayed records of all partitions that come after this place, in their order (EX-41).
func (v View) Delayed(afterDue, afterSequence int64) iter.Seq[base.DelayedRecord] {
	return func(yield func(base.DelayedRecord) bool) {
		t := v.topic
		if t.delays == nil {
			return
		}
		m := delayMerge{topic: t, from: stored.DueTime{Due: afterDue, Number: min(afterSequence, base.Never-1) + 1}}
		for i := range t.delays.partitions {
			m.addHeap(i, 0)
			for _, run := range t.delays.partitions[i].runs {
				m.addRun(i, run, run.Search(t.replicated.blocks, m.from))
			}
		}
		for len(m.next) > 0 {
			d := m.next.RemoveFirst()
			record := t.consumerRecord(d.partition, base.Delayed, d.Record)
			if !yield(base.DelayedRecord{Record: record, Due: time.UnixMilli(d.Time.Due), Sequence: d.Time.Number}) {
				return
			}
			if d.run != nil {
				m.addRun(d.partition, d.run, d.index+1)
			} else {
				m.addChildren(d)
			}
		}
	}
}

// A delayMerge merges the heaps and the runs of a topic, and changes none of them.
type delayMerge struct {
	topic *topicState
	from  stored.DueTime
	next  pqueue.Queue[*delayedRecord] // each record that is left is in it, or follows one of these in its heap or run
}

// Before implements [pqueue.Element].
func (d *delayedRecord) Before(other *delayedRecord) bool { return d.Time.Compare(other.Time) < 0 }

// addHeap adds the record at this index of the partition's heap, or its children if it is too early.
func (m *delayMerge) addHeap(partition int, index int64) {
	switch h := m.topic.delays.partitions[partition].inMemory; {
	case index >= int64(len(h)):
	case h[index].Time.Compare(m.from) < 0:
		m.addChildren(h[index])
	default:
		m.next.Add(h[index])
	}
}

func (m *delayMerge) addChildren(d *delayedRecord) {
	m.addHeap(d.partition, 2*d.index+1)
	m.addHeap(d.partition, 2*d.index+2)
}

// addRun adds the run's first record from this number on.
func (m *delayMerge) addRun(partition int, run *stored.Run, number int64) {
	if number = run.SkipCancelled(number); number < run.Records.End {
		m.next.Add(readDelayed(m.topic.replicated.blocks, partition, run, number))
	}
}
