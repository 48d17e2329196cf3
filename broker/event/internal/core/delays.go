package core

import (
	"fmt"
	"math/bits"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/pqueue"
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
	blocked     uint64 // set of the partitions whose first record has found no room (EX-28)
	quarantined uint64 // set of the partitions whose first record is in a damaged block of a file
}

// A delayQueue has the delayed records of a partition.
type delayQueue struct {
	inMemory pqueue.Queue[*stored.Delayed]
	runs     pqueue.Queue[*stored.Run] // in a file: the records on the disk
	count    int                       // number of records in both
}

// first returns the time of the first record, and whether a run has that record. The time is [base.Never] if the
// queue is empty.
func (q *delayQueue) first() (first stored.DueTime, inRun bool) {
	first.Due = base.Never
	if len(q.inMemory) > 0 {
		first = q.inMemory[0].Time
	}
	if len(q.runs) > 0 && q.runs[0].Next.Compare(first) < 0 {
		return q.runs[0].Next, true
	}
	return first, false
}

func (q *delayQueue) due() int64 {
	first, _ := q.first()
	return first.Due
}

// popRun removes the first record of the runs.
func (q *delayQueue) popRun(from remote.BlockReader) stored.Record {
	run := q.runs.RemoveFirst()
	first := run.Read(from, run.Records.First)
	run.Records.DropBefore(run.Records.First + 1)
	if run.Records.Len() > 0 {
		run.Next = run.Read(from, run.Records.First).Time
		q.runs.Add(run)
	}
	return first.Record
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

// dueAt returns when a record with these options is due, or 0 if it is not delayed.
func (b *Broker) dueAt(o *base.SendOptions) (int64, error) {
	switch {
	case o.Delay < 0 || o.Delay > base.MaxDelay:
		return 0, base.Invalid("delay", "%v is outside 0 through 3,650 days", o.Delay)
	case o.NotBefore.IsZero() || o.NotBefore.Equal(time.UnixMilli(0)):
		if o.Delay == 0 {
			return 0, nil
		}
		return b.callTime() + 1 + base.Milliseconds(o.Delay), nil // callTime is rounded down
	case o.Delay != 0:
		return 0, base.Invalid("delay", "cannot be combined with not_before")
	}
	if err := base.CheckTime("not_before", o.NotBefore); err != nil {
		return 0, err
	}
	due := o.NotBefore.UnixMilli()
	if o.NotBefore.After(time.UnixMilli(due)) {
		due++
	}
	return due, nil
}

// delay adds a delayed record to the wanted partition, which may be anyPartition.
func (t *topicState) delay(wanted int, record stored.Record, due int64, isRelative bool) (base.Position, error) {
	if t.budget.isFull() {
		return base.Position{}, t.budget.fullError()
	}
	d := t.delays
	if d == nil {
		d = &delays{partitions: make([]delayQueue, len(t.partitions)), first: base.Never}
	}
	partition, err := t.findDelayRoom(d, wanted)
	if err != nil {
		return base.Position{}, err
	}
	if wanted == anyPartition {
		t.turn = partition + 1
	}
	q := &d.partitions[partition]
	if due < q.due() {
		t.wakeGroups(partition)
	}
	t.delays = d
	d.first = min(d.first, due)
	d.last++
	d.count++
	q.count++
	if len(q.inMemory) == 0 && t.replicated.isFile() {
		t.replicated.Estimate.AddRun(len(t.partitions))
	}
	q.inMemory.Add(&stored.Delayed{
		Time:     stored.DueTime{Due: due, Number: d.last},
		Record:   record,
		Relative: isRelative && t.replicated.hasLevel(remote.ClockLevel),
	})
	t.count(record.Size())
	return base.Position{Partition: partition, Offset: base.Delayed}, nil
}

func (t *topicState) findDelayRoom(d *delays, wanted int) (int, error) {
	from := wanted
	tries := 1
	if wanted == anyPartition {
		from = t.turn
		tries = len(t.partitions)
	}
	for i := range tries {
		if partition := (from + i) % len(t.partitions); d.partitions[partition].count < t.capacity {
			return partition, nil
		}
	}
	return 0, fmt.Errorf("%w: %s of topic %q has %d delayed records, as many as capacity_per_partition allows",
		broker.ErrFull, partitionName(wanted), t.name, t.capacity)
}

// wakeGroups wakes the calls that wait for the partition or for an idle group, because the partition's first
// delayed record has changed.
func (t *topicState) wakeGroups(partition int) {
	for _, g := range t.groups {
		if owner := g.owner(partition); owner != nil {
			owner.wake()
			g.watched &^= owner.owned
		}
		g.wake(partition)
		g.endIdleWait(true)
	}
}

// publishDue publishes the records that are due (EX-28).
func (t *topicState) publishDue(now int64) {
	for i := 0; t.delays != nil && t.delays.first <= now && i < len(t.partitions); i++ {
		d := t.delays
		var published moveCount
		for !published.isEnough() && d.partitions[i].due() <= now && t.mayPublish(i) {
			if t.retained(i) >= t.capacity {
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
		(t.diskFullUntil <= t.replicated.time() || t.retained(partition) == 0)
}

// publishBlocked publishes the records that have waited for room, if they have room now.
func (t *topicState) publishBlocked() {
	for blocked := t.delays.blocked; blocked != 0; blocked &= blocked - 1 {
		if i := bits.TrailingZeros64(blocked); t.retained(i) < t.capacity && t.mayPublish(i) {
			t.publishFirst(i)
			t.wakeGroups(i)
		}
	}
}

// publishFirst moves the partition's first delayed record into its log, and returns its size.
func (t *topicState) publishFirst(partition int) int {
	d := t.delays
	q := &d.partitions[partition]
	var record stored.Record
	first, inRun := q.first()
	if inRun {
		record = q.popRun(t.useDelayedBlocks(partition))
		record.Text = strings.Clone(record.Text) // otherwise it would keep its whole block in memory
		t.replicated.Estimate.AddMoved(record, false)
	} else {
		record = q.inMemory.RemoveFirst().Record
	}
	t.progressCount++
	q.count--
	d.count--
	d.blocked &^= base.Bit(partition)
	if d.count == 0 {
		t.delays = nil
	} else if first.Due == d.first {
		d.findFirst()
	}
	t.count(-record.Size()) // append counts it again
	t.noteArrival(partition, first.Due)
	t.append(partition, record)
	return record.Size()
}

// nextDue returns the time from which publishDue changes one of these partitions, or [base.Never].
func (t *topicState) nextDue(partitions uint64) int64 {
	at := int64(base.Never)
	if t.delays == nil {
		return at
	}
	for i := range t.partitions {
		retained := t.retained(i)
		isBlocked := t.delays.blocked&base.Bit(i) != 0 && retained >= t.capacity
		if partitions&^t.delays.quarantined&base.Bit(i) == 0 || isBlocked {
			continue
		}
		due := t.delays.partitions[i].due()
		if retained > 0 {
			due = max(due, t.diskFullUntil)
		}
		at = min(at, due)
	}
	return at
}
