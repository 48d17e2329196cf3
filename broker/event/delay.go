package event

import (
	"cmp"
	"fmt"
	"math/bits"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// Delayed is the offset that [Broker.Send] returns for a delayed record.
const Delayed = -2

// MaxDelay is the longest SendOptions.Delay, about ten years.
const MaxDelay = 3650 * 24 * time.Hour

// delays has the delayed records of a topic (EX-27). No timer publishes them, because a machine reads no
// clock; the calls that take records do.
type delays struct {
	partitions []delayQueue
	count      int
	first      int64  // when the earliest record is due
	last       int64  // number of the last record
	blocked    uint64 // set of the partitions whose first record has found no room (EX-28)
}

// A delayQueue has the delayed records of a partition.
type delayQueue struct {
	recent queue[*delayedRecord]
	runs   queue[*run] // in a file: the records in blocks
	count  int
}

type delayedRecord struct {
	dueTime
	record entry
}

// A dueTime is the place of a delayed record in its queue.
type dueTime struct {
	Due    int64 // in milliseconds since 1970
	Number int64 // tells which record was sent first
}

func (a dueTime) compare(b dueTime) int {
	return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Number, b.Number))
}

func (r *delayedRecord) Before(other *delayedRecord) bool { return r.compare(other.dueTime) < 0 }

// first returns the time of the first record, which is never if the queue is empty, and whether a run has it.
func (q *delayQueue) first() (first dueTime, inRun bool) {
	if first.Due = never; len(q.recent) > 0 {
		first = q.recent[0].dueTime
	}
	if len(q.runs) > 0 && q.runs[0].Next.compare(first) < 0 {
		return q.runs[0].Next, true
	}
	return first, false
}

func (q *delayQueue) due() int64 {
	first, _ := q.first()
	return first.Due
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

// dueAt returns when a record with these options is due, or 0 if it is not delayed.
func (b *Broker) dueAt(o *SendOptions) (int64, error) {
	switch {
	case o.Delay < 0 || o.Delay > MaxDelay:
		return 0, &broker.ArgumentError{Argument: "delay", Reason: o.Delay.String() + " is outside 0 through 3,650 days"}
	case o.NotBefore.IsZero() || o.NotBefore.Equal(time.UnixMilli(0)):
		if o.Delay == 0 {
			return 0, nil
		}
		return b.currentTime() + 1 + milliseconds(o.Delay), nil
	case o.Delay != 0:
		return 0, &broker.ArgumentError{Argument: "delay", Reason: "cannot be combined with not_before"}
	}
	due, err := b.timeOf("not_before", o.NotBefore)
	if o.NotBefore.After(time.UnixMilli(due)) {
		due++
	}
	return due, err
}

// delay adds a delayed record to the partition, which may be anyPartition.
func (t *topicState) delay(wanted int, record entry, due int64) (Position, error) {
	if b := t.budget; b != nil && b.stored.all >= b.max {
		return Position{}, b.fullError()
	}
	d := t.delays
	if d == nil {
		d = &delays{partitions: make([]delayQueue, len(t.partitions)), first: never}
	}
	partition, err := t.findDelayRoom(d, wanted)
	if err != nil {
		return Position{}, err
	}
	if wanted == anyPartition {
		t.turn = partition + 1
	}
	q := &d.partitions[partition]
	if due < q.due() {
		t.wakeGroups(partition)
	}
	t.delays, d.first = d, min(d.first, due)
	d.last, d.count, q.count = d.last+1, d.count+1, q.count+1
	q.recent.add(&delayedRecord{dueTime{due, d.last}, record})
	t.count(record.size())
	return Position{partition, Delayed}, nil
}

func (t *topicState) findDelayRoom(d *delays, wanted int) (int, error) {
	from, tries := wanted, 1
	if wanted == anyPartition {
		from, tries = t.turn, len(t.partitions)
	}
	for i := range tries {
		if partition := (from + i) % len(t.partitions); d.partitions[partition].count < t.capacity {
			return partition, nil
		}
	}
	return 0, fmt.Errorf("%w: %s of topic %q has %d delayed records, as many as capacity_per_partition allows", broker.ErrFull, partitionName(wanted), t.name, t.capacity)
}

// wakeGroups makes the calls that wait for the partition, or for an idle group, look again, because its first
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

// publishDue publishes the records that are due (EX-28). The topic must have delayed records.
func (t *topicState) publishDue(now int64) {
	for i := 0; t.delays != nil && t.delays.first <= now && i < len(t.partitions); i++ {
		d := t.delays
		for published := (moved{}); !published.isEnough() && d.partitions[i].due() <= now && t.mayPublish(i); {
			if t.retained(i) >= t.capacity {
				if d.blocked&bit(i) == 0 {
					t.moves++
				}
				d.blocked |= bit(i)
				break
			}
			published.add(t.publishFirst(i))
		}
	}
}

// mayPublish reports false if a full disk keeps due records out of the partition (FI-06).
func (t *topicState) mayPublish(partition int) bool {
	return t.crampedUntil <= t.machine.time() || t.retained(partition) == 0
}

// publishBlocked publishes the records that have waited for room, if they have some now.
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
	var record entry
	first, inRun := q.first()
	if !inRun {
		record = q.recent.removeFirst().record
	} else {
		record = q.popRun(t.machine.shelf)
		record.text = strings.Clone(record.text)
		t.machine.countCopy(&record, false)
	}
	t.moves++
	q.count, d.count, d.blocked = q.count-1, d.count-1, d.blocked&^bit(partition)
	if d.count == 0 {
		t.delays = nil
	} else if first.Due == d.first {
		d.findFirst()
	}
	t.store(partition, record)
	return record.size()
}

func (d *delays) findFirst() {
	d.first = never
	for i := range d.partitions {
		d.first = min(d.first, d.partitions[i].due())
	}
}

// nextDue returns the time from which publishDue changes one of these partitions, or never.
func (t *topicState) nextDue(partitions uint64) int64 {
	at := int64(never)
	for i := 0; t.delays != nil && i < len(t.partitions); i++ {
		n := t.retained(i)
		if partitions&bit(i) == 0 || t.delays.blocked&bit(i) != 0 && n >= t.capacity {
			continue
		}
		due := t.delays.partitions[i].due()
		if n > 0 {
			due = max(due, t.crampedUntil)
		}
		at = min(at, due)
	}
	return at
}
