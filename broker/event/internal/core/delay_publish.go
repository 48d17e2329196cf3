package core

import (
	"math/bits"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// This file has the steps of a delayed record that also concern the topic's groups, ids and logs.

// ensureDelays returns the topic's delays, which it creates if necessary. The caller must add a record.
func (t *topicState) ensureDelays() *delays {
	if t.delays == nil {
		t.delays = &delays{
			partitions: make([]delayQueue, len(t.partitions)),
			first:      base.Never,
			byID:       delayIndex{},
			logs:       t.partitions,
			limits:     &t.topicLimits,
			account:    &t.account,
			replicated: t.replicated,
		}
	}
	return t.delays
}

// delay adds a delayed record to a partition that has room for it.
func (t *topicState) delay(partition int, record stored.Record, id stored.IDHash, when timing) base.Receipt {
	t.account.budget.evictHistory()
	t.addDelayed(partition, record, id, t.behindQueued(when))
	receipt := base.Receipt{Partition: partition, Offset: base.Delayed}
	if !id.IsZero() {
		t.ensureIDs()
		t.endWaitsFor(id, receipt)
	}
	return receipt
}

// addDelayed adds a record to the delays. If it is due before the partition's other records, waiting calls must learn
// its time.
func (t *topicState) addDelayed(partition int, record stored.Record, id stored.IDHash, when timing) {
	d := t.ensureDelays()
	if when.due < d.partitions[partition].due() {
		t.groupIndex.attended().wakeForDelays(partition)
	}
	d.addNew(partition, record, id, when)
}

// removeDelayed removes a record that is published or cancelled, and reports whether it was its partition's first.
func (t *topicState) removeDelayed(record *delayedRecord) (wasFirst bool) {
	wasFirst = t.delays.remove(record)
	if t.delays.count == 0 {
		t.delays = nil
	}
	return wasFirst
}

// publishDue publishes the records that are due (EX-28).
func (t *topicState) publishDue(now int64) {
	for i := 0; t.delays != nil && t.delays.first <= now && i < len(t.partitions); i++ {
		d := t.delays
		var published moveCount
		for !published.isEnough() && d.partitions[i].due() <= now && d.mayPublish(i) {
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

// publishBlocked publishes the records that have waited for room, if they have room now.
func (t *topicState) publishBlocked() {
	for blocked := t.delays.blocked; blocked != 0; blocked &= blocked - 1 {
		if i := bits.TrailingZeros64(blocked); !t.partitions[i].isAtCapacity() && t.delays.mayPublish(i) {
			t.publishFirst(i)
			t.groupIndex.attended().wakeForDelays(i)
		}
	}
}

// publishFirst moves the partition's first delayed record into its log, and returns its size.
func (t *topicState) publishFirst(partition int) int {
	first := t.delays.loadFirst(partition)
	t.progressCount++
	t.removeDelayed(first)
	t.trackArrival(partition, first.Time.Due)
	record := first.Record
	if t.replicated.storesDueTimes() {
		due := first.Time.Due
		if first.Relative {
			due = t.broker.onSystemClock(due)
		}
		record = record.WithDue(due)
	}
	offset := t.partitions[partition].append(record)
	if !first.id.IsZero() {
		t.ids.remember(first.id, stored.IDPlace{
			Partition: int32(partition), Offset: offset, WasDelayed: true, Key: t.ids.keyHint(record),
		})
		t.ids.outdateDeadLetters(record, searchRecent)
	}
	return first.Record.Size()
}
