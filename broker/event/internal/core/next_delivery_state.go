package core

import (
	"math"
	"sort"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// A deliveryState is the part of a group's state that only Next needs. A group that only polls and acknowledges
// has none. A redelivery is a dead letter that Redeliver has put before the other records of its partition.
type deliveryState struct {
	markedIn int64 // the last round of [marks] that has the group

	progress []partitionProgress // by partition

	dead       deadLetterList           // the dead letters in memory
	deadOnDisk *stored.DeadLetterBlocks // the older dead letters and redeliveries of a file, or nil

	redeliveredIDs redeliveredIDs
	outdated       map[int64]bool // set of the deliveries of the outdated dead letters; may be nil
	unlogged       base.Unlogged  // see crash_unlogged.go

	// Sets of partitions.
	numbered            uint64 // the record in flight has a delivery number, because Next returned it
	redelivering        uint64 // the record in flight is a redelivery
	toRedeliver         uint64 // the partition has redeliveries
	backingOff          uint64 // the partition has a back-off; backoffEnd says whether it is over
	inHandOver          uint64 // the record in flight is being handed over
	suspects            uint64 // the record at the committed offset is a suspect (CL-05)
	suspectRedeliveries uint64 // the first redelivery is a suspect

	served bool // a service or loop of this process has been a member; it is not stored
}

// A partitionProgress is the delivery state of one partition.
type partitionProgress struct {
	failures     int                   // failed attempts of the record at the committed offset
	delivery     int64                 // number of the last delivery by Next
	since        int64                 // when that delivery began
	backoffEnd   int64                 // when the back-off ends
	deadLetters  int                   // number of dead letters, including the redeliveries
	redeliveries []base.ConsumerRecord // in their order; their Attempt is the number of failed attempts
	holder       *member               // that hands over the delivery, or nil

	retries, redeliveryRetries stored.Retries // of the record at the committed offset, and of the first redelivery
}

// ensureDeliveries returns the group's delivery state, which it creates if necessary.
func (g *group) ensureDeliveries() *deliveryState {
	if g.deliveries == nil {
		g.deliveries = &deliveryState{progress: make([]partitionProgress, len(g.committed))}
	}
	return g.deliveries
}

// failuresOf returns the count of failed attempts of the first redelivery, or of the record at the committed offset.
func (p *partitionProgress) failuresOf(isRedelivery bool) *int {
	if isRedelivery {
		return &p.redeliveries[0].Attempt
	}
	return &p.failures
}

// retriesOf is failuresOf for the rest that is known of these attempts.
func (p *partitionProgress) retriesOf(isRedelivery bool) *stored.Retries {
	if isRedelivery {
		return &p.redeliveryRetries
	}
	return &p.retries
}

// failAttempt counts a failed attempt. The count stops before Attempt exceeds the largest int32 (EX-05).
func failAttempt(failures *int) {
	*failures = min(*failures+1, math.MaxInt32-1)
}

// attempt returns the attempt of the partition's record in flight.
func (d *deliveryState) attempt(partition int) attempt {
	p := &d.progress[partition]
	isRedelivery := d.redelivering&base.Bit(partition) != 0
	return attempt{*p.failuresOf(isRedelivery) + 1, p.since, isRedelivery, p.retriesOf(isRedelivery)}
}

// forgetAttempts follows a move of the committed offset.
func (d *deliveryState) forgetAttempts(partition int) {
	d.progress[partition].failures = 0
	d.progress[partition].retries = stored.Retries{}
	d.suspects &^= base.Bit(partition)
}

// setBackoff starts a back-off of this many milliseconds, or ends the back-off if that is 0.
func (d *deliveryState) setBackoff(partition int, now, backoff int64) {
	d.progress[partition].backoffEnd = now + backoff
	d.backingOff &^= base.Bit(partition)
	if backoff > 0 {
		d.backingOff |= base.Bit(partition)
	}
}

// firstRedelivery returns the partition's first redelivery.
func (d *deliveryState) firstRedelivery(p *partition) base.ConsumerRecord {
	first := d.progress[p.index].redeliveries[0]
	if d.deadOnDisk.Redeliveries(p.index) == 0 {
		return first
	}
	onDisk := d.deadOnDisk.Redelivery(p.useBlocks(0), p.index, 0)
	onDisk.Attempt = first.Attempt // first is only a placeholder
	return onDisk
}

// findRedelivery returns the partition's redelivery with this offset. Records fail roughly in the order of their
// offsets, so it searches outwards from the place that a binary search finds.
func (d *deliveryState) findRedelivery(p *partition, offset int64) (base.ConsumerRecord, bool) {
	onDisk := d.deadOnDisk.Redeliveries(p.index)
	inMemory := d.progress[p.index].redeliveries[min(onDisk, 1):] // skips the placeholder
	at := func(i int) base.ConsumerRecord {
		if i < onDisk {
			return d.deadOnDisk.Redelivery(p.useBlocks(0), p.index, i)
		}
		return inMemory[i-onDisk]
	}
	count := onDisk + len(inMemory)
	guess := sort.Search(count, func(i int) bool { return at(i).Offset >= offset })
	for distance := range max(guess, count-guess) {
		for _, i := range [...]int{guess + distance, guess - distance - 1} {
			if i < 0 || i >= count {
				continue
			}
			if r := at(i); r.Offset == offset {
				return r, true
			}
		}
	}
	return base.ConsumerRecord{}, false
}

// settleRedelivery removes the partition's first redelivery for good.
func (t *topicState) settleRedelivery(g *group, partition int) {
	offset, size := g.deliveries.dropRedelivery(&t.partitions[partition])
	t.account.countDeadLetters(-size)
	g.releaseID(partition, offset)
}

// dropRedelivery removes the partition's first redelivery, and returns its offset and the bytes that the budget counts
// for it.
func (d *deliveryState) dropRedelivery(from *partition) (offset int64, size int) {
	partition := from.index
	first := d.firstRedelivery(from)
	size = base.BudgetSize(&first)
	p := &d.progress[partition]
	p.redeliveries[0] = base.ConsumerRecord{} // frees the payload, or is the placeholder of the next redelivery
	if d.deadOnDisk.Redeliveries(partition) > 0 && from.topic.replicated.countsFreedBytes() {
		d.deadOnDisk.FreeRedelivery(from.useBlocks(0), partition)
	}
	if !d.deadOnDisk.DropRedelivery(partition, size) {
		p.redeliveries = p.redeliveries[1:]
	}
	p.deadLetters--
	p.redeliveryRetries = stored.Retries{}
	d.suspectRedeliveries &^= base.Bit(partition)
	if len(p.redeliveries) == 0 {
		d.toRedeliver &^= base.Bit(partition)
	}
	return first.Offset, size
}
